package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.CommaList;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.remedy.PrintedRemedy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Pharos and the other side of its link, with a line between them and a new namespace.
 *
 * <p>The other side is a second Pharos. {@code -Dlink.other=HOST:PORT} selects a running server
 * instead, or several nodes separated by commas. {@code -Dlink.options=…} adds options to each
 * link.
 */
final class LinkedPair implements AutoCloseable {
    /** The second Pharos stands in for a Nacos 2, which serves everybody by default. */
    static final Map<String, String> LIKE_NACOS_2 =
            Map.of(
                    "nacos.core.auth.admin.enabled",
                    "false",
                    "nacos.core.auth.console.enabled",
                    "false");

    private static final String EXTERNAL = System.getProperty("link.other", "");

    /** The addresses of all nodes of the other side. */
    final List<String> otherNodes;

    final Site here;
    final Site there;
    final Line line;
    private final Path folder;
    private final Map<String, String> settings;
    private final Map<String, String> otherSettings;
    private final int port = FreePorts.forNode();
    private final int otherPort = FreePorts.forNode();
    private EmbeddedNode node;
    private Optional<EmbeddedNode> other = Optional.empty();

    LinkedPair(Path folder) throws IOException, SettingException {
        this(folder, Map.of());
    }

    /** Starts the servers. The further settings apply only to the Pharos that has the link. */
    LinkedPair(Path folder, Map<String, String> further) throws IOException, SettingException {
        this(folder, further, Map.of());
        there.createNamespace();
    }

    /**
     * Starts the servers with further settings for both, and leaves the namespace to the caller.
     */
    LinkedPair(Path folder, Map<String, String> further, Map<String, String> both)
            throws IOException, SettingException {
        this.folder = folder;
        this.otherSettings = new HashMap<>(LIKE_NACOS_2);
        otherSettings.putAll(both);
        this.settings = new HashMap<>(both);
        settings.putAll(further);
        this.node = EmbeddedNode.start(folder.resolve("here"), port, settings);
        if (isOtherPharos()) {
            other =
                    Optional.of(
                            EmbeddedNode.start(folder.resolve("there"), otherPort, otherSettings));
        }
        String namespace = "test-" + Long.toHexString(System.nanoTime());
        this.here = new Site(node.address(), namespace);
        this.otherNodes = CommaList.parse(other.map(EmbeddedNode::address).orElse(EXTERNAL));
        this.there = new Site(otherNodes.getFirst(), namespace);
        this.line = new Line(otherNodes.toArray(String[]::new));
    }

    /** Returns the settings of a node that uses a database. */
    static Map<String, String> settingsOf(MariaDb server) {
        return NacosDatabase.properties(server)
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    static boolean isOtherPharos() {
        return EXTERNAL.isEmpty();
    }

    /** Runs a command with the operator's rights at the Pharos that has the link. */
    Cli.Result pharos(String... words) {
        return Cli.run(Site.concat(words, "--data", folder.resolve("here").toString()));
    }

    /** Waits until the Pharos that has the link reports a finding. */
    PrintedRemedy awaitRemedy(FindingKind kind) {
        return PrintedRemedy.await(kind, folder.resolve("here"));
    }

    /** Like {@link #pharos}, but requires success, and returns the output. */
    String pharosOk(String... words) {
        Cli.Result result = pharos(words);
        assertThat(result.status()).as(result.text()).isZero();
        return result.text();
    }

    /** Runs {@code pharos link add old} for the namespace of the test, and returns the output. */
    String add(String... options) {
        String[] further =
                CommaList.parse(System.getProperty("link.options", "")).toArray(String[]::new);
        String[] words = {
            "link", "add", "old", "--to", line.address(), "--namespaces", here.namespace
        };
        return pharosOk(Site.concat(Site.concat(words, further), options));
    }

    /** Adds the link, and waits until it has copied everything. */
    void link(String... options) {
        add(Site.concat(options, "--apply"));
        await().untilAsserted(
                        () ->
                                assertThat(pharos("link", "status").text())
                                        .containsPattern("old: (not )?in sync"));
    }

    /** Restarts the Pharos that has the link. It loses its ephemeral instances. */
    void restartHere() throws IOException, SettingException {
        node.close();
        node = EmbeddedNode.start(folder.resolve("here"), port, settings);
    }

    /** Restarts the second Pharos. It loses its ephemeral instances. */
    void restartThere() throws IOException, SettingException {
        other.orElseThrow().close();
        other = Optional.of(EmbeddedNode.start(folder.resolve("there"), otherPort, otherSettings));
    }

    /** Restarts the second Pharos with a copy of one data folder in another data folder. */
    void restartThere(String from, String to) throws IOException, SettingException {
        other.orElseThrow().close();
        Path source = folder.resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(to).resolve(source.relativize(file)));
            }
        }
        other = Optional.of(EmbeddedNode.start(folder.resolve(to), otherPort, otherSettings));
    }

    @Override
    public void close() {
        here.close();
        there.close();
        node.close();
        line.close();
        other.ifPresent(EmbeddedNode::close);
    }
}
