package dev.pharos.server.bootstrap;

import dev.pharos.core.model.Fault;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.bootstrap.process.Release;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.Readiness;
import java.nio.file.Path;
import java.util.Optional;

/** The message that a node prints at startup, with its version, addresses and folders. */
public final class Banner {
    private static final String OPEN =
            "  access  anybody who reaches these ports can change configurations; to require a"
                    + " login, set "
                    + SettingKeys.AUTH_CLIENTS
                    + "=true\n";

    private final AdvertisedEndpoints endpoints;
    private final Optional<Handshake> peer;
    private final Folders folders;
    private final Readiness readiness;
    private final String also;
    private final String bound;
    private final String access;
    private final String scheme;

    record Folders(Path data, Path logs) {}

    /**
     * Creates the banner. {@code peer} is the node's identity in the cluster, or empty if
     * standalone.
     */
    Banner(
            Settings settings,
            AdvertisedEndpoints endpoints,
            Optional<Handshake> peer,
            Folders folders,
            Readiness readiness) {
        this.readiness = readiness;
        this.endpoints = endpoints;
        this.peer = peer;
        this.folders = folders;
        this.bound = settings.of(SettingKeys.LISTEN_ADDRESS);
        this.also = bound.isEmpty() ? "   (and every other address of this machine)" : "";
        this.scheme = new TlsPorts(settings).isHttpsOnly() ? "https://" : "http://";
        this.access = settings.of(SettingKeys.AUTH_CLIENTS) ? "" : OPEN;
    }

    /** Returns the addresses in one line, for logs. */
    String addresses() {
        return "http " + endpoints.http() + endpoints.context() + ", grpc " + endpoints.grpc();
    }

    /**
     * Returns the URL at which the {@code pharos} command on this machine reaches the node. The URL
     * does not use the address that the node announces to clients, because that address may be
     * unreachable from this machine.
     */
    String localUrl() {
        boolean everywhere = bound.isEmpty() || bound.equals("0.0.0.0") || bound.equals("::");
        String host = everywhere ? "127.0.0.1" : bound;
        boolean isBare = host.contains(":") && !host.startsWith("[");
        String socket = (isBare ? "[" + host + "]" : host) + ":" + endpoints.httpPort();
        return scheme + socket + endpoints.context();
    }

    /**
     * Returns the text for the terminal. The start scripts wait for the words {@code ready after}.
     */
    String text(long startMillis) {
        return """
        Pharos %s   %s
          console %s/
          http    %s%s
          grpc    %s
        %s%s  data    %s
          logs    %s
          pid     %d
        %sready after %d ms
        """
                .formatted(
                        Release.version(),
                        peer.isEmpty() ? "standalone" : "cluster",
                        localUrl(),
                        scheme + endpoints.http() + endpoints.context(),
                        also,
                        endpoints.grpc(),
                        peers(),
                        access,
                        folders.data(),
                        folders.logs(),
                        ProcessHandle.current().pid(),
                        limitation(),
                        startMillis);
    }

    /**
     * Returns a line that says why this node does not serve clients, or an empty string if it does.
     */
    private String limitation() {
        Optional<Fault> removed = readiness.removedReason();
        if (removed.isPresent()) {
            return "  serves  no client (node-removed): " + removed.get().message() + "\n";
        }
        return readiness
                .unreadyReason()
                .map(fault -> "  warning this node is not ready: " + fault.message() + "\n")
                .orElse("");
    }

    private String peers() {
        return peer.map(self -> "  peers   " + self.peerPort() + ", as node " + self.id() + "\n")
                .orElse("");
    }
}
