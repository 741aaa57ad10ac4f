package dev.pharos.server.service.link;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.link.LinkStatus;
import java.util.List;

/** A link with its status. It never contains the password. */
@JsonTypeName("Link")
public sealed interface LinkReport {
    /** A link whose status is known. */
    @JsonTypeName("RunningLink")
    record RunningLink(@JsonUnwrapped Options options, @JsonUnwrapped LinkStatus status)
            implements LinkReport {}

    /** A link whose status is unknown, because the node that runs the link has not answered. */
    @JsonTypeName("SilentLink")
    record SilentLink(@JsonUnwrapped Options options, Silence state, Phrase failure)
            implements LinkReport {}

    /** The only state of a silent link. */
    enum Silence {
        @JsonProperty("unknown")
        UNKNOWN
    }

    /**
     * The options of a link.
     *
     * @param site the name that the copies on the other side show as their origin
     * @param to the addresses of the other side
     * @param hasTrust whether the link has its own trusted certificates
     * @param instances the direction of copying, as seen from this cluster
     * @param fallback whether a side gets copies of a service only while it has no healthy instance
     *     of that service
     * @param graceSeconds how long copies stay while the other side is unreachable
     * @param configurations the direction of copying, as seen from this cluster
     * @param localUser the user of this cluster as whom the link writes configurations
     * @param sendSecrets whether configurations that this cluster stores encrypted may be sent to
     *     the other side
     */
    record Options(
            String name,
            String site,
            List<String> to,
            String user,
            boolean hasTrust,
            Link.Protocol protocol,
            int grpcOffset,
            boolean grpcTls,
            @JsonUnwrapped Link.Scope scope,
            Link.Direction instances,
            boolean fallback,
            int graceSeconds,
            Link.Direction configurations,
            String localUser,
            boolean sendSecrets,
            String digest) {
        /** Returns the digest for an {@link ExpectedVersion}. It does not cover the password. */
        static String digestOf(Link link) {
            Link.Connection to = link.connection();
            return ExpectedVersion.digestOf(
                    link.site(),
                    to,
                    to.trust(),
                    to.protocol(),
                    to.grpcOffset(),
                    to.grpcTls(),
                    link.scope(),
                    link.instances(),
                    link.configs());
        }

        static Options of(Link link) {
            Link.Connection connection = link.connection();
            return new Options(
                    link.name(),
                    link.site(),
                    connection.addresses(),
                    connection.user(),
                    !connection.trust().isEmpty(),
                    connection.protocol(),
                    connection.grpcOffset(),
                    connection.grpcTls(),
                    link.scope(),
                    link.instances().direction(),
                    link.instances().isFallback(),
                    link.instances().graceSeconds(),
                    link.configs().direction(),
                    link.configs().localUser(),
                    link.configs().sendsSecrets(),
                    digestOf(link));
        }
    }
}
