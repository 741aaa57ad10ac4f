package dev.pharos.core.link;

import dev.pharos.core.access.Wildcard;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import java.util.ArrayList;
import java.util.List;

/**
 * A link to another server, which is called the other side. The link copies instances and
 * configurations between this cluster and the other side.
 *
 * @param id a random id that marks the copies of this link
 * @param site the name that copies on the other side show as their origin
 */
public record Link(
        String name,
        String id,
        String site,
        Connection connection,
        Scope scope,
        Instances instances,
        Configs configs) {
    /**
     * The direction of copying, as seen from this cluster. It is stored by name, so do not rename
     * the constants.
     */
    public enum Direction {
        BOTH,
        /** From the other side to this cluster. */
        FROM,
        /** From this cluster to the other side. */
        TO,
        NONE;

        private Phrase word() {
            return switch (this) {
                case BOTH -> Phrase.inContext("direction of a link", "BOTH");
                case FROM -> Phrase.inContext("direction of a link", "FROM");
                case TO -> Phrase.inContext("direction of a link", "TO");
                case NONE -> Phrase.inContext("direction of a link", "NONE");
            };
        }

        public boolean imports() {
            return this == BOTH || this == FROM;
        }

        public boolean exports() {
            return this == BOTH || this == TO;
        }
    }

    /** The protocols that a link uses. It is stored by name, so do not rename the constants. */
    public enum Protocol {
        /** HTTP, and gRPC if the other side supports it. */
        AUTO,
        /** Only the HTTP API of Nacos 1. */
        HTTP
    }

    /**
     * How to connect to the other side.
     *
     * @param addresses the base URLs of the other side's nodes
     * @param user the user to log in as, or an empty string for no login
     * @param trust the trusted certificates in PEM format, or an empty string for the JDK's
     *     certificate authorities
     * @param grpcOffset the gRPC port minus the HTTP port
     */
    public record Connection(
            List<String> addresses,
            String user,
            String password,
            String trust,
            Protocol protocol,
            int grpcOffset,
            boolean grpcTls) {
        public Connection {
            addresses = List.copyOf(addresses);
        }

        /** Leaves out the password. */
        @Override
        public String toString() {
            return "to=" + String.join(",", addresses) + (user.isEmpty() ? "" : " login=" + user);
        }
    }

    /**
     * The namespaces and services that a link copies. An empty list selects everything.
     *
     * @param services patterns for {@code name} or {@code group@@name}, in which {@code *} matches
     *     any text
     */
    public record Scope(List<Namespace> namespaces, List<String> services) {
        public Scope {
            namespaces = namespaces.stream().distinct().sorted().toList();
            services = List.copyOf(services);
        }

        public boolean includes(Namespace namespace) {
            return namespaces.isEmpty() || namespaces.contains(namespace);
        }

        public boolean includes(ServiceName service) {
            return includes(service.namespace())
                    && (services.isEmpty()
                            || services.stream().anyMatch(one -> matches(one, service)));
        }

        /** Returns whether both scopes have a namespace in common. */
        public boolean overlaps(Scope other) {
            return namespaces.isEmpty() || namespaces.stream().anyMatch(other::includes);
        }

        private static boolean matches(String pattern, ServiceName service) {
            return Wildcard.matches(
                    pattern,
                    pattern.contains(ServiceName.SEPARATOR) ? service.grouped() : service.name());
        }
    }

    /**
     * How a link copies instances.
     *
     * @param isFallback whether a side gets copies of a service only while it has no healthy
     *     instance of that service itself
     * @param graceSeconds how long copies stay while the other side is unreachable or returns empty
     *     lists
     */
    public record Instances(Direction direction, boolean isFallback, int graceSeconds) {}

    /**
     * How a link copies configurations.
     *
     * @param localUser the user whose rights apply when the link writes to this cluster, or an
     *     empty string for none
     * @param sendsSecrets whether configurations that this cluster stores encrypted may be sent to
     *     the other side
     */
    public record Configs(Direction direction, String localUser, boolean sendsSecrets) {}

    /** Returns the mark of the copies in this cluster. */
    public CopyMark importMark() {
        return new CopyMark(id, name);
    }

    /** Returns the mark of the copies on the other side. */
    public CopyMark exportMark() {
        return new CopyMark(id, site);
    }

    public Link withPassword(String password) {
        Connection old = connection;
        var changed =
                new Connection(
                        old.addresses(),
                        old.user(),
                        password,
                        old.trust(),
                        old.protocol(),
                        old.grpcOffset(),
                        old.grpcTls());
        return new Link(name, id, site, changed, scope, instances, configs);
    }

    /**
     * Returns this link with all copying turned off, so that it removes its copies of instances.
     */
    public Link stopped() {
        return new Link(
                name,
                id,
                site,
                connection,
                scope,
                new Instances(Direction.NONE, instances.isFallback(), instances.graceSeconds()),
                new Configs(Direction.NONE, configs.localUser(), configs.sendsSecrets()));
    }

    /** Describes the link for the log file and the audit trail, without the password. */
    @Override
    public String toString() {
        return describe().english();
    }

    /** Describes the link for the audit trail, without its password. */
    Phrase describe() {
        List<Phrase> options = new ArrayList<>();
        if (!scope.namespaces().isEmpty()) {
            options.add(
                    new Phrase(" namespaces=[{list}]")
                            .with("list", Phrase.list(scope.namespaces())));
        }
        if (!scope.services().isEmpty()) {
            options.add(
                    new Phrase(" services=[{list}]").with("list", Phrase.list(scope.services())));
        }
        if (instances.isFallback()) {
            options.add(new Phrase(" fallback=true"));
        }
        if (!configs.localUser().isEmpty()) {
            options.add(new Phrase(" local-user={user}").with("user", configs.localUser()));
        }
        if (configs.sendsSecrets()) {
            options.add(new Phrase(" send-secrets=true"));
        }
        Phrase login = new Phrase(" login={user}").with("user", connection.user());
        return new Phrase(
                        "name={name} to={addresses}{login} instances={instances}"
                                + " configurations={configs}{options}")
                .with("name", name)
                .with("addresses", String.join(",", connection.addresses()))
                .with("login", connection.user().isEmpty() ? Phrase.EMPTY : login)
                .with("instances", instances.direction().word())
                .with("configs", configs.direction().word())
                .with("options", Phrase.join(options, Phrase.EMPTY));
    }
}
