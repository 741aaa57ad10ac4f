package dev.pharos.server.bootstrap.ports;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.net.TcpListener;
import dev.pharos.server.diagnosis.PortOwner;
import dev.pharos.server.files.SystemError;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;

/**
 * The ports that a node listens on.
 *
 * <p>If the configured port is 0, a free port is chosen before any listener opens. This cannot be
 * left to the listeners, because the node must know its own address early, and because clients
 * expect the gRPC port at a fixed offset from the HTTP port.
 */
public record ListenPorts(String address, int http, int grpc) {
    /**
     * The names of the setting and of the command-line flag that set the HTTP port, for use in
     * error messages.
     */
    public static final Phrase KEY =
            new Phrase("{setting}, or --port").with("setting", SettingKeys.PORT);

    private static final int PORT_MAX = 65_535;
    private static final int ATTEMPTS_MAX = 20;

    public static ListenPorts of(Settings settings) throws SettingException {
        int offset = settings.of(SettingKeys.GRPC_PORT_OFFSET);
        int http = settings.of(SettingKeys.PORT);
        for (int i = 0; http == 0 && i < ATTEMPTS_MAX; i++) {
            int free = free(0);
            int above = free + offset;
            http = above > 0 && above <= PORT_MAX && free(above) == above ? free : 0;
        }
        int grpc = http + offset;
        if (grpc < 1 || grpc > PORT_MAX || offset == 0) {
            throw new SettingException(
                    SettingKeys.GRPC_PORT_OFFSET,
                    new Phrase("{offset} makes the gRPC port {port}")
                            .with("offset", offset)
                            .with("port", grpc),
                    new Phrase("a port other than {http}, in the range 1..{max}")
                            .with("http", http)
                            .with("max", PORT_MAX));
        }
        return new ListenPorts(address(settings, SettingKeys.LISTEN_ADDRESS), http, grpc);
    }

    /**
     * Reads and validates a listen address. It must belong to this machine, or be empty to listen
     * on all addresses.
     */
    static String address(Settings settings, SettingKey<String> key) throws SettingException {
        String address = settings.of(key);
        if (!address.isEmpty() && refusal(new InetSocketAddress(address, 0)).isPresent()) {
            throw new SettingException(
                    key, address, new Phrase("an address or host name of this machine, or empty"));
        }
        return address;
    }

    /**
     * Returns the error for a gRPC port that cannot be opened. If the HTTP port is also in use,
     * reports the HTTP port instead, because that is the port that the operator has configured.
     */
    public IOException portError(IOException cause) {
        Optional<IOException> refusal = refusal(httpSocket());
        if (refusal.isPresent()) {
            return TcpListener.refused(httpSocket(), KEY, refusal.get());
        }
        Phrase key =
                new Phrase("{key}: the gRPC port is this setting plus {offset}")
                        .with("key", KEY)
                        .with("offset", grpc - http);
        return TcpListener.refused(grpcSocket(), key, cause);
    }

    /**
     * Returns a {@link Finding} if another process is listening at an address.
     *
     * @param key the setting that the user can change to get another port
     */
    public static Optional<Finding> taken(InetSocketAddress address, Object key) {
        int port = address.getPort();
        return refusal(address)
                .filter(SystemError.ADDRESS_IN_USE::hasCaused)
                .map(
                        _ ->
                                FindingKind.PORT_TAKEN
                                        .at(new Phrase("port {port}").with("port", port))
                                        .with("port", port)
                                        .with("owner", PortOwner.describe(address))
                                        .with("key", key));
    }

    private static Optional<IOException> refusal(InetSocketAddress address) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(address);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    public InetSocketAddress httpSocket() {
        return socket(address, http);
    }

    public InetSocketAddress grpcSocket() {
        return socket(address, grpc);
    }

    public static InetSocketAddress dnsSocket(Settings settings) throws SettingException {
        String own = address(settings, SettingKeys.DNS_ADDRESS);
        return socket(
                own.isEmpty() ? settings.of(SettingKeys.LISTEN_ADDRESS) : own,
                settings.of(SettingKeys.DNS_PORT));
    }

    /**
     * Returns the given port if it is free, or 0 if it is in use. For port 0, returns any free
     * port.
     */
    private static int free(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.getLocalPort();
        } catch (IOException _) {
            return 0;
        }
    }

    public static InetSocketAddress socket(String address, int port) {
        return address.isEmpty()
                ? new InetSocketAddress(port)
                : new InetSocketAddress(address, port);
    }
}
