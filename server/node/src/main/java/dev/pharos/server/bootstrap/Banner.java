package dev.pharos.server.bootstrap;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.HostAddressDetector;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.bootstrap.process.ProductVersion;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.Readiness;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The message that a node prints at startup, with its version, addresses and folders.
 *
 * @param peer the node's identity in the cluster, or empty if it is standalone
 */
record Banner(
        Settings settings,
        AdvertisedEndpoints endpoints,
        Optional<Handshake> peer,
        Folders folders,
        Optional<String> database,
        Readiness readiness,
        boolean hasConsole) {
    private static final Phrase OPEN =
            new Phrase(
                            "  access  applications in the trusted networks can read"
                                    + " and change configurations;"
                                    + " to require a login, set {key}=true\n")
                    .with("key", SettingKeys.AUTH_CLIENTS);

    private static final Phrase DATABASE =
            new Phrase("  store   configurations are in the database {place}\n");
    private static final Phrase DATABASES =
            new Phrase("  store   configurations are in one of the databases {place}\n");
    private static final Phrase ALSO = new Phrase("   (and every other address of this machine)");
    private static final Phrase NO_CONSOLE =
            new Phrase(
                    "none: this build has no web console. To add it, run"
                            + " console/build.sh in the sources, and build again");

    private static final Phrase TEXT =
            new Phrase(
                    """
            Pharos {version}   {mode}
              console {console}
              http    {http}{also}
              grpc    {grpc}
            {peers}{access}{database}  data    {data}
              logs    {logs}
              pid     {pid}
            {limitation}""");

    record Folders(Path data, Path logs) {}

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
        return endpoints.url(
                settings,
                HostAddressDetector.listenAddress(settings)
                        .orElseGet(HostAddressDetector::loopback));
    }

    /** Returns the line that follows the banner. The start scripts wait for its English text. */
    static Phrase ready(long startMillis) {
        return new Phrase("ready after {millis} ms").with("millis", startMillis);
    }

    /** Returns the text for the terminal. */
    Phrase text() {
        Phrase mode =
                peer.isEmpty() ? new Phrase("standalone") : Phrase.inContext("mode", "cluster");
        String scheme = new TlsPorts(settings).scheme();
        return TEXT.with("version", ProductVersion.current())
                .with("mode", mode)
                .with("console", hasConsole ? Phrase.of(localUrl() + "/") : NO_CONSOLE)
                .with("http", scheme + endpoints.http() + endpoints.context())
                .with(
                        "also",
                        settings.of(SettingKeys.LISTEN_ADDRESS).isEmpty() ? ALSO : Phrase.EMPTY)
                .with("grpc", endpoints.grpc())
                .with("peers", peers())
                .with("access", settings.of(SettingKeys.AUTH_CLIENTS) ? Phrase.EMPTY : OPEN)
                .with(
                        "database",
                        database.map(
                                        one ->
                                                (one.contains(",") ? DATABASES : DATABASE)
                                                        .with("place", one))
                                .orElse(Phrase.EMPTY))
                .with("data", folders.data())
                .with("logs", folders.logs())
                .with("pid", ProcessHandle.current().pid())
                .with("limitation", limitation());
    }

    /**
     * Returns a line that says why this node does not serve clients, or an empty string if it does.
     */
    private Phrase limitation() {
        Optional<Fault> removed = readiness.removedReason();
        if (removed.isPresent()) {
            return new Phrase("  serves  no client: {reason}\n")
                    .with("reason", removed.get().phrase());
        }
        Phrase unready = new Phrase("  warning this node is not ready: {reason}\n");
        return readiness
                .unreadyReason()
                .map(fault -> unready.with("reason", fault.phrase()))
                .orElse(Phrase.EMPTY);
    }

    private Phrase peers() {
        Phrase line = new Phrase("  peers   {port}, as node {id}\n");
        return peer.map(self -> line.with("port", self.peerPort()).with("id", self.id()))
                .orElse(Phrase.EMPTY);
    }
}
