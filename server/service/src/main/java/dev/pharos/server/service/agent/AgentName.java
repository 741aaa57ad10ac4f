package dev.pharos.server.service.agent;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.versioned.VersionEndpoints;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * The name of an agent. It derives the names of the agent's configurations and services in the same
 * way as Nacos 3.1 and 3.2.
 *
 * <p>An invalid name or version throws an {@code Invalid} fault.
 */
public record AgentName(Namespace namespace, String name) {
    static final String INDEXES = "agent";
    static final String CARDS = "agent-version";

    /** The prefix that marks a name as encoded. */
    private static final String PREFIX = "____:";

    /** The length of the database column for data ids. */
    private static final int DATA_ID_MAX = 255;

    /**
     * The allowed form of a version. Colons are forbidden, so that {@code NAME::VERSION} is
     * unambiguous.
     */
    private static final Pattern VERSION = Pattern.compile("[A-Za-z0-9._-]+");

    public AgentName {
        if (name.isBlank()) {
            throw FaultException.invalid("agentName", "", new Phrase("a value"));
        }
        // This prefix marks escaped names. Nacos would unescape the name, and get the name of a
        // different agent.
        if (name.startsWith(PREFIX)) {
            throw FaultException.invalid(
                    "agentName",
                    name,
                    new Phrase("a name that does not begin with {prefix}").with("prefix", PREFIX));
        }
    }

    ConfigKey index() {
        return new ConfigKey(namespace, INDEXES, encoded(Character::isLetter));
    }

    /**
     * Returns the key of the configuration that stores a card. Keys can collide: agent {@code a-b}
     * with version {@code 1} has the same key as agent {@code a} with version {@code b-1}.
     */
    ConfigKey card(String version) {
        return card(index(), version);
    }

    static ConfigKey card(ConfigKey index, String version) {
        return new ConfigKey(index.namespace(), CARDS, index.dataId() + "-" + version);
    }

    /**
     * Returns the service that holds the endpoints of a version. Characters that a service name
     * cannot contain, such as Chinese characters, are escaped (see {@link #encoded}).
     */
    ServiceName service(String version) {
        requireFit(version);
        String id = encoded(c -> Character.isLetter(c) && AllowedCharacters.NARROW.allows(c));
        return new ServiceName(namespace, VersionEndpoints.AGENT_GROUP, id + "::" + version);
    }

    /**
     * Returns whether a version string is valid for publishing a card and for registering
     * endpoints. Nacos may have stored versions that fail this check.
     */
    boolean fits(String version) {
        return fault(version).isEmpty();
    }

    void requireFit(String version) {
        FaultException.throwIfPresent(fault(version));
    }

    private Optional<Fault> fault(String version) {
        if (!VERSION.matcher(version).matches()) {
            return Optional.of(
                    new Fault.Invalid(
                            "version",
                            version,
                            new Phrase("only A to Z, a to z, digits, '-', '_' and '.'")));
        }
        int length = card(version).dataId().length();
        Phrase what = new Phrase("length of the agent's encoded name and version");
        return length <= DATA_ID_MAX
                ? Optional.empty()
                : Optional.of(new Fault.TooLarge(what, length, DATA_ID_MAX));
    }

    /**
     * Escapes each disallowed character as an underscore and its decimal code. For example, a space
     * becomes {@code _032}. Digits are escaped too, so that they cannot be confused with the digits
     * of a code.
     */
    private String encoded(IntPredicate isKept) {
        StringBuilder id = new StringBuilder();
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (isKept.test(c) || c == '-' || c == '.' || c == ':') {
                id.append(c);
            } else {
                id.append(String.format(Locale.ROOT, "_%03d", (int) c));
            }
        }
        return id.length() == name.length() ? name : PREFIX + id;
    }
}
