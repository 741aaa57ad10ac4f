package dev.pharos.testkit.remedy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeNetwork;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestCertificate;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the printed commands for the findings about other nodes. {@code OperatorLifeIT} runs the
 * commands that form or recover a cluster.
 */
@Tag("all")
final class ClusterRemediesFaultIT {
    private static final String SECRET = "pharos.cluster.secret=";

    @TempDir private Path folder;

    @Test
    @RunsRemedy({FindingKind.PEER_PORT_OPEN, FindingKind.WRONG_SECRET})
    @ResourceLock("cut cables")
    void givesAllNodesTheSameSecret() {
        // On loopback, the peer port is not open to other machines.
        Assumptions.assumeTrue(NodeNetwork.possible(), "no right to create network namespaces");
        try (NodeNetwork network = NodeNetwork.of(3);
                NodeCluster cluster = NodeCluster.start(folder, network)) {
            NodeProcess first = cluster.nodes().getFirst();
            String server = "--server=" + first.address();
            PrintedRemedy open = PrintedRemedy.await(FindingKind.PEER_PORT_OPEN, server);
            String line = secretIn(open.attemptAt(data(first), "cluster token").text());
            cluster.nodes().forEach(NodeProcess::stop);
            cluster.nodes().forEach(node -> restartWith(node, line));
            open.awaitEnd();

            NodeProcess last = cluster.nodes().getLast();
            restartWith(last, SECRET + "another-secret-0123456789-0123456789");
            PrintedRemedy wrong = PrintedRemedy.await(FindingKind.WRONG_SECRET, server);
            restartWith(last, secretIn(wrong.attemptAt(data(first), "cluster token").text()));
            wrong.awaitEnd();
            Awaitility.await().untilAsserted(() -> last.curl().assertInClusterOf(3));
        }
    }

    private static String secretIn(String output) {
        return output.lines().filter(line -> line.startsWith(SECRET)).findFirst().orElseThrow();
    }

    /** Restarts a node with one setting in its {@code conf/application.properties}. */
    private static void restartWith(NodeProcess node, String line) {
        Path file = node.folder().resolve("conf/application.properties");
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, line);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        node.stop();
        node.restartWithOptions("--conf=" + file);
    }

    @Test
    @RunsRemedy({
        FindingKind.NODE_DRAINING,
        FindingKind.ENTRY_SILENT,
        FindingKind.NODE_SILENT,
        FindingKind.INSTANCES_OF_MISSING_NODE
    })
    void endsADrainAndResumesAPausedNode() throws Exception {
        try (NodeCluster cluster = NodeCluster.start(folder, 3);
                Providers providers = new Providers()) {
            NodeProcess leader = cluster.awaitLeader();
            NodeProcess other = cluster.otherThan(leader);
            Cli.run("drain", "--data=" + data(other));
            PrintedRemedy drained = PrintedRemedy.await(FindingKind.NODE_DRAINING, other);
            drained.run("drain --undo");
            drained.awaitEnd();

            providers.register(other);
            Awaitility.await()
                    .until(
                            () -> leader.curl().instances("G@@s3"),
                            seen -> seen.contains("127.0.0.23"));
            other.freeze();
            PrintedRemedy instances =
                    PrintedRemedy.await(FindingKind.INSTANCES_OF_MISSING_NODE, leader);
            assertThat(instances.attempt("remove-unconfirmed").text()).contains("removed 3");
            instances.awaitEnd();

            PrintedRemedy silent = PrintedRemedy.await(FindingKind.ENTRY_SILENT, leader);
            assertThat(silent.attemptAt(data(other), "doctor").text())
                    .contains("folder-locked", "pid " + other.pid());
            PrintedRemedy paused = PrintedRemedy.await(FindingKind.NODE_SILENT, other);
            assertThat(shell(paused.command("ps") + " -o stat= -p " + other.pid())).startsWith("T");
            shell(paused.command("kill").replace("PID", Long.toString(other.pid())));
            paused.awaitEnd();
            silent.awaitEnd();
        }
    }

    private static String shell(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    @Test
    @RunsRemedy({FindingKind.ENTRY_FAILED, FindingKind.NOBODY_ADDS})
    void asksTheNodeThatAFindingNames() {
        try (NodeCluster cluster = NodeCluster.start(folder, 3)) {
            NodeProcess first = cluster.nodes().getFirst();
            NodeProcess last = cluster.nodes().getLast();
            TestCertificate certificate = TestCertificate.in(folder.resolve("tls"), "node");
            String tls = "nacos.remote.peer.rpc.tls.";
            restartWith(
                    last,
                    String.join(
                            "\n" + tls,
                            tls + "enableTls=true",
                            "compatibility=false",
                            "certChainFile=" + certificate.chain(),
                            "certPrivateKey=" + certificate.key()));
            PrintedRemedy failed = PrintedRemedy.await(FindingKind.ENTRY_FAILED, first);
            Awaitility.await()
                    .untilAsserted(
                            () ->
                                    assertThat(failed.attemptAt(data(last), "doctor").text())
                                            .contains("TLS"));

            cluster.nodes().get(1).kill();
            last.kill();
            Folders.emptied(data(last));
            restartWith(last, "");
            PrintedRemedy waiting = PrintedRemedy.await(FindingKind.NOBODY_ADDS, last);
            assertThat(waiting.text()).contains(first.address());
            Awaitility.await()
                    .untilAsserted(
                            () ->
                                    assertThat(waiting.attemptAt(data(first), "doctor").text())
                                            .contains("majority"));
        }
    }

    @Test
    @RunsRemedy(FindingKind.PEER_PORT_CLOSED)
    void asksANodeThatListensAtAnotherPeerPort() {
        try (NodeCluster cluster = NodeCluster.start(folder, 3)) {
            NodeProcess last = cluster.nodes().getLast();
            String list =
                    cluster.nodes().stream()
                            .map(NodeProcess::address)
                            .collect(Collectors.joining(","));
            last.stop();
            last.restartWithOptions(
                    "--set=nacos.member.list=" + list + "?raft_port=" + FreePorts.forNode());

            PrintedRemedy remedy =
                    PrintedRemedy.await(FindingKind.PEER_PORT_CLOSED, cluster.nodes().getFirst());
            assertThat(remedy.place()).isEqualTo(last.address());
            Awaitility.await()
                    .untilAsserted(
                            () ->
                                    assertThat(remedy.attemptAt(data(last), "doctor").text())
                                            .contains("peer port"));
        }
    }

    @Test
    @RunsRemedy(FindingKind.VERSION_CANNOT_JOIN)
    void showsTheReleaseOfANodeThatCannotJoin() throws IOException {
        try (NodeCluster cluster = NodeCluster.start(folder, 3)) {
            NodeProcess last = cluster.nodes().getLast();
            last.stop();
            int port = URI.create("http://" + last.address()).getPort() - 1000;
            try (ServerSocket peer = new ServerSocket(port, 10, InetAddress.getLoopbackAddress())) {
                Thread.ofVirtual().start(() -> welcomeWithAnotherVersion(peer));
                PrintedRemedy remedy =
                        PrintedRemedy.await(
                                FindingKind.VERSION_CANNOT_JOIN, cluster.nodes().getFirst());
                assertThat(remedy.run("--version")).containsIgnoringCase("pharos");
            }
        }
    }

    /** Plays a future release, because all releases so far speak one version of the protocol. */
    private static void welcomeWithAnotherVersion(ServerSocket peer) {
        // The length, the kind WELCOME, no topic, no call number, and the version.
        byte[] welcome =
                ByteBuffer.allocate(18)
                        .putInt(14)
                        .put((byte) 2)
                        .put((byte) 0)
                        .putLong(0)
                        .putInt(99)
                        .array();
        while (!peer.isClosed()) {
            try (Socket socket = peer.accept()) {
                socket.getOutputStream().write(welcome);
                socket.getInputStream().readAllBytes();
            } catch (IOException _) {
                // The node has hung up, or the test has ended.
            }
        }
    }

    private static Path data(NodeProcess node) {
        return node.folder().resolve("data");
    }
}
