package dev.pharos.server.service.agent;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.service.versioned.VersionEndpoints;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/**
 * Name of an agent, and the names of its configurations and services.
 *
 * <p>Fails: {@code Invalid}, thrown. Source: Nacos 3.1 and 3.2.
 */
public record AgentName(Namespace namespace, String name) {
    static final String INDEXES = "agent";
    private static final String CARDS = "agent-version";

    /** Marks an encoded name. */
    private static final String PREFIX = "____:";

    /** Length of the column for a data id. */
    private static final int DATA_ID_MAX = 255;

    /** Has no colon, so that {@code NAME::VERSION} can be read in one way only. */
    private static final Pattern VERSION = Pattern.compile("[A-Za-z0-9._-]+");

    public AgentName {
        if (name.isBlank()) {
            throw FaultException.invalid("agentName", "", "a value");
        }
        // Nacos takes such a name for encoded, and so for that of another agent.
        if (name.startsWith(PREFIX)) {
            throw FaultException.invalid(
                    "agentName", name, "a name that does not begin with " + PREFIX);
        }
    }

    ConfigKey index() {
        return new ConfigKey(namespace, INDEXES, encoded(Character::isLetter));
    }

    /** Another agent may have the same key: {@code a-b} in version 1, and {@code a} in b-1. */
    ConfigKey card(String version) {
        return new ConfigKey(namespace, CARDS, index().dataId() + "-" + version);
    }

    /** Encodes ideographs too, which names of services cannot have. */
    ServiceName service(String version) {
        requireFit(version);
        String id = encoded(c -> Character.isLetter(c) && AllowedCharacters.NARROW.allows(c));
        return new ServiceName(namespace, VersionEndpoints.AGENT_GROUP, id + "::" + version);
    }

    /** Returns whether a version can be published and have endpoints. Nacos stores others too. */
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
                            "version", version, "A to Z, a to z, digits, '-', '_' and '.'"));
        }
        int length = card(version).dataId().length();
        return length <= DATA_ID_MAX
                ? Optional.empty()
                : Optional.of(
                        new Fault.TooLarge(
                                "encoded name and version of the agent", length, DATA_ID_MAX));
    }

    /** No two names get the same text: digits are encoded too, so a code may have any length. */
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
