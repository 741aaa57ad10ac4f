package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.HttpServer;
import dev.pharos.server.bootstrap.ports.ListenPorts;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.tls.TlsPort;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the second HTTP port, which Nacos 3 has for web consoles. */
public final class ConsoleListener {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleListener.class);

    private ConsoleListener() {}

    /**
     * Starts a server on the console port. Returns empty if that port is not set or cannot be
     * opened.
     *
     * <p>If the port is in use, the operator is warned but the node still starts. Such conflicts
     * are common, because Nacos' sample settings use port 8080 for every node, and several nodes
     * may share a machine.
     */
    public static Optional<HttpServer> start(
            Settings settings,
            Supplier<HttpServer> servers,
            Optional<TlsPort> tls,
            Findings findings) {
        int port = settings.of(SettingKeys.CONSOLE_PORT);
        if (port == 0) {
            return Optional.empty();
        }
        HttpServer server = servers.get();
        String address = settings.of(SettingKeys.LISTEN_ADDRESS);
        try {
            server.start(
                    ListenPorts.socket(address, port), SettingKeys.CONSOLE_PORT.toString(), tls);
            LOG.info("console API is listening on port={}", port);
            return Optional.of(server);
        } catch (IOException refused) {
            LOG.warn(
                    "cannot open the console port: port={} reason=\"{}\"",
                    port,
                    refused.getMessage());
            findings.report(
                    FindingKind.CONSOLE_PORT
                            .at(SettingKeys.CONSOLE_PORT + "=" + port)
                            .with("reason", Phrase.messageOf(refused)));
            return Optional.empty();
        }
    }
}
