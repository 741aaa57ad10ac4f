package dev.pharos.server.bootstrap.cluster;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.cluster.seed.SeedListReader;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.tls.TlsSettings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The cluster settings of a node.
 *
 * @param previousSecret the secret that is accepted too, or an empty text for "no secret"
 * @param makesSecret whether the cluster generates its secret when it forms
 * @param announced the HTTP address that this node tells other nodes. The node's entry in the node
 *     list can override it.
 * @param bound the listen address, or an empty string for all addresses
 * @param tls the TLS settings for connections between nodes, or empty for plain text
 * @param probe asks the listed nodes whose peer port does not answer
 */
public record MembershipPlan(
        SeedListReader lists,
        Optional<String> secret,
        Optional<String> previousSecret,
        boolean makesSecret,
        int portOffset,
        NodeAddress announced,
        int grpcPort,
        String bound,
        Optional<TlsSettings> tls,
        HttpProbe probe) {
    private static final int PORT_MAX = 65_535;

    /**
     * Reads the settings of a node in cluster mode.
     *
     * @throws SettingException if the settings contradict each other
     */
    public static MembershipPlan of(
            Settings settings, NodeAddress announced, int grpcPort, Optional<TlsSettings> tls)
            throws SettingException {
        int offset = settings.of(SettingKeys.PEER_PORT_OFFSET);
        int port = announced.port() + offset;
        if (settings.of(SettingKeys.PORT) == 0) {
            throw new SettingException(
                    SettingKeys.PORT, 0, new Phrase("the port of this node in the node list"));
        }
        if (port < 1 || port > PORT_MAX || port == announced.port() || port == grpcPort) {
            throw new SettingException(
                    SettingKeys.PEER_PORT_OFFSET,
                    new Phrase("{offset} makes the peer port {port}")
                            .with("offset", offset)
                            .with("port", port),
                    new Phrase("a port other than {http} and {grpc}, in the range 1..{max}")
                            .with("http", announced.port())
                            .with("grpc", grpcPort)
                            .with("max", PORT_MAX));
        }
        String secret = settings.of(SettingKeys.CLUSTER_SECRET);
        boolean makesSecret = secret.equals(SettingKeys.SECRET_MADE);
        String members = settings.of(SettingKeys.MEMBER_LIST);
        SeedListReader.Location location =
                members.isBlank()
                        ? new SeedListReader.InFile(Path.of(settings.of(SettingKeys.CLUSTER_FILE)))
                        : new SeedListReader.InKey(
                                Phrase.of(SettingKeys.MEMBER_LIST.name()), members);
        var size = settings.of(SettingKeys.CLUSTER_SIZE);
        return new MembershipPlan(
                new SeedListReader(
                        location,
                        announced.port(),
                        size,
                        Optional.of(announced.host()),
                        ClusterRuntime::addresses),
                Optional.of(secret).filter(text -> !text.isBlank() && !makesSecret),
                previousSecret(settings),
                makesSecret,
                offset,
                announced,
                grpcPort,
                settings.of(SettingKeys.LISTEN_ADDRESS),
                tls,
                StateProbe.of(settings));
    }

    private static Optional<String> previousSecret(Settings settings) throws SettingException {
        String previous = settings.of(SettingKeys.PREVIOUS_SECRET);
        if (previous.equals(SettingKeys.SECRET_MADE)) {
            throw new SettingException(
                    SettingKeys.PREVIOUS_SECRET,
                    previous,
                    new Phrase("the generated secret itself, which pharos cluster token prints"));
        }
        return Optional.of(previous)
                .filter(text -> !text.isBlank())
                .map(text -> text.equals(SettingKeys.NO_SECRET) ? "" : text);
    }
}
