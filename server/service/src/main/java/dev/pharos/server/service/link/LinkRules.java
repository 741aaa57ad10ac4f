package dev.pharos.server.service.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import java.util.List;

/** The defaults and the limits of a link's options. */
final class LinkRules {
    private static final String WORD = "[A-Za-z0-9][A-Za-z0-9._-]{0,31}";
    private static final Phrase WORD_EXPECTED =
            new Phrase("up to 32 ASCII letters, digits, dots, hyphens and underscores");
    private static final int GRACE_SECONDS = 180;
    private static final int GRPC_OFFSET = 1_000;
    private static final int LIST_MAX = 100;
    private static final int TEXT_MAX = 512;
    private static final int TRUST_MAX = 65_536;

    private LinkRules() {}

    /** Returns a link with the default options, and without an address. */
    static Link standard(String name, String id) {
        return new Link(
                name,
                id,
                "pharos",
                new Link.Connection(List.of(), "", "", "", Link.Protocol.AUTO, GRPC_OFFSET, false),
                new Link.Scope(List.of(), List.of()),
                new Link.Instances(Link.Direction.BOTH, false, GRACE_SECONDS),
                new Link.Configs(Link.Direction.FROM, "", false));
    }

    /** Throws an {@code Invalid} or {@code TooLarge} fault if an option is not valid. */
    static void check(Link link) {
        require(link.name().matches(WORD), "name", link.name(), WORD_EXPECTED);
        require(link.site().matches(WORD), "site", link.site(), WORD_EXPECTED);
        Link.Connection connection = link.connection();
        require(
                !connection.addresses().isEmpty(),
                "to",
                "",
                new Phrase("one or more addresses of the other side, such as 10.0.0.5:8848"));
        require(
                connection.user().isEmpty() == connection.password().isEmpty(),
                "password",
                connection.password().isEmpty() ? Phrase.EMPTY : new Phrase("set"),
                new Phrase(
                        "a password together with a user, or neither of them. After a change of the"
                                + " user or the addresses, give the password again"));
        require(
                link.configs().direction() != Link.Direction.BOTH,
                "configurations",
                "both",
                new Phrase("from, to or none"));
        checkList("to", connection.addresses());
        checkList("namespaces", link.scope().namespaces().stream().map(Namespace::id).toList());
        checkList("services", link.scope().services());
        FaultException.requireAtMost("user", connection.user().length(), TEXT_MAX);
        FaultException.requireAtMost("password", connection.password().length(), TEXT_MAX);
        FaultException.requireAtMost("localUser", link.configs().localUser().length(), TEXT_MAX);
        FaultException.requireAtMost("trust", connection.trust().length(), TRUST_MAX);
    }

    private static void checkList(String field, List<String> values) {
        FaultException.requireAtMost(field, values.size(), LIST_MAX);
        values.forEach(value -> FaultException.requireAtMost(field, value.length(), TEXT_MAX));
    }

    private static void require(boolean isValid, String field, Object value, Phrase expected) {
        if (!isValid) {
            throw FaultException.invalid(field, value, expected);
        }
    }
}
