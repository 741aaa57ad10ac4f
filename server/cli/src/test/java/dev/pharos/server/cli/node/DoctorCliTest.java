package dev.pharos.server.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.node.NodeHealth;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.LocalNode;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.cli.CliMain;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.diagnosis.ClusterDiagnosis;
import dev.pharos.server.fixtures.ReservedPorts;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command {@code doctor} for a node that is down, and from a client's side. */
final class DoctorCliTest {
    private final Path folder;
    private final int port = ReservedPorts.one();
    private final int grpcPort = ReservedPorts.one();

    private record Result(int status, String text) {}

    DoctorCliTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @Test
    void findsNothingAndCreatesNothingBeforeAFirstStart() {
        Result result = ofStart();

        assertThat(result.text()).contains("no node runs on ", "no findings");
        assertThat(result.status()).isZero();
        assertThat(ofStart("--json").text()).isEqualTo("{\"running\":false,\"findings\":[]}\n");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void printsTheTimeInAFindingAsLocalTime() {
        Instant expiry = Instant.parse("2027-01-31T20:00:00Z");
        Finding finding = FindingKind.TOKEN_EXPIRES.at("ci").with("time", expiry);
        Phrase line =
                ReportedFinding.of(List.of(finding)).getFirst().lines(Phrase.EMPTY).getFirst();

        assertThat(List.of(line.english(), line.chinese()))
                .allSatisfy(text -> assertThat(text).contains(Words.time(expiry.toEpochMilli())));
    }

    @Test
    void namesTheProcessThatHasAPort() throws IOException {
        try (ServerSocket _ = new ServerSocket(grpcPort, 1, InetAddress.getLoopbackAddress())) {
            long pid = ProcessHandle.current().pid();
            Result result = ofStart();

            assertThat(result.status()).isEqualTo(1);
            assertThat(result.text())
                    .contains(
                            "port-taken",
                            "port " + grpcPort + " is taken by java (pid " + pid + ")");
            assertThat(ofStart("--language", "zh").text())
                    .contains("端口 " + grpcPort + " 已被", "请结束该程序");
            JsonObject finding =
                    Json.parse(ofStart("--json").text()).objects("findings").getFirst();
            assertThat(finding.names()).contains("name", "place", "cause", "remedy", "zh");
        }
        assertThat(ofStart().status()).isZero();
    }

    @Test
    void findsAFolderThatIsLockedOrCannotBeWritten() throws IOException {
        Path data = Files.createFile(folder.resolve("data"));
        assertThat(ofStart().text()).contains("folder-not-writable (" + data + ")");

        Files.delete(data);
        try (DataFolder _ = DataFolder.open(data)) {
            assertThat(ofStart().text())
                    .contains("folder-locked", "pid " + ProcessHandle.current().pid());
        }
        assertThat(ofStart().status()).isZero();
    }

    @Test
    void findsMistakesInTheListOfNodes() {
        String own = "127.0.0.1:" + port + "?raft_port=" + ReservedPorts.one();

        Result right = withList(own + ",127.0.0.1:2,127.0.0.1:3");
        assertThat(right.status()).as(right.text()).isZero();
        assertThat(withList(own + ",127.0.0.1:2").text()).contains("even-members");
        assertThat(withList(own + ",192.0.2.1:2").text()).contains("localhost-listed");
        assertThat(withList("127.0.0.1:1,127.0.0.1:2,127.0.0.1:3").text())
                .contains("node-not-listed");
        assertThat(withList(own + ",127.0.0.1:x").text()).contains("list-unusable", "127.0.0.1:x");
    }

    @Test
    void findsADataFolderThatAStartRefuses() throws IOException {
        Path data = folder.resolve("data");
        try (DataFolder open = DataFolder.open(data)) {
            var _ = open.nodeId(new Random(1));
        }
        assertThat(ofStart().status()).isZero();

        Path restoring = Files.createDirectory(data.resolve(DataFolder.RESTORING));
        assertThat(ofStart().text()).contains("restore-unfinished");
        Files.delete(restoring);
        Path copy = Files.createFile(DataFolder.configCopy(data));
        assertThat(ofStart().text()).contains("store-not-used (db.url.0)");
        Files.delete(copy);
        Files.writeString(data.resolve(DataFolder.CLUSTER_STATE), "torn");
        assertThat(ofStart().text()).contains("folder-damaged");
        Files.writeString(data.resolve("node-id"), "torn");
        assertThat(ofStart().text()).contains("folder-damaged", "contains no node id");
        Files.delete(DataFolder.log(data));
        assertThat(ofStart().text()).contains("folder-damaged", "raft is missing");
    }

    @Test
    void findsAKeyFileThatIsMissingOrInvalid() throws IOException {
        Path keys = folder.resolve("keys");
        String setting = "--set=" + SettingKeys.ENCRYPTION_KEY_FILE + "=" + keys;
        assertThat(ofStart(setting).text())
                .contains("key-file-unusable", keys + ": the file does not exist");

        Files.writeString(keys, "no key");
        assertThat(ofStart(setting).text()).contains("key-file-unusable", "line 1");

        Files.writeString(keys, KeyFile.newKey());
        assertThat(ofStart(setting).status()).isZero();
    }

    @Test
    void goesOnAfterAnError() throws IOException {
        Files.createDirectories(folder.resolve("data").resolve(DataFolder.RESTORING));
        try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(withList("127.0.0.1:x").text())
                    .contains(
                            "restore-unfinished",
                            "port-taken",
                            "update the port in this node's entry")
                    .containsOnlyOnce("list-unusable");
        }
    }

    @Test
    void movesThePortForNodesByTheEntryOfThisNode() throws IOException {
        int peerPort = ReservedPorts.one();
        String entry = "127.0.0.1:" + port + "?raft_port=";
        try (ServerSocket _ = new ServerSocket(peerPort, 1, InetAddress.getLoopbackAddress())) {
            assertThat(withList(entry + peerPort).text()).contains("port-taken", entry + "PORT");
            assertThat(withList(entry + ReservedPorts.one()).status()).isZero();
        }
    }

    @Test
    void saysWhichOfTheTwoPortsFails() throws Exception {
        try (SystemRuntime runtime = new SystemRuntime((_, _) -> {});
                NodeAssembly node =
                        LocalNode.start(
                                runtime, Settings.standard(), InMemoryStorage.components())) {
            assertThat(ofPorts(node.httpPort(), node.grpcPort()))
                    .isEqualTo(new Result(0, "no findings\n"));
            assertThat(ofPorts(node.httpPort(), grpcPort).text())
                    .contains("grpc-unreachable (127.0.0.1:" + grpcPort, "connection refused")
                    .doesNotContain("http-");
            assertThat(ofPorts(port, node.grpcPort()).text())
                    .contains("http-unreachable (127.0.0.1:" + port, "connection refused")
                    .doesNotContain("grpc-");
            assertThat(ofPorts(port, grpcPort).text()).contains("http-").doesNotContain("grpc-");
            assertThat(ofPorts(node.grpcPort(), node.httpPort()).text())
                    .contains("http-unreachable", "https://", "grpc-unreachable")
                    .doesNotContain("start the node");
            assertThat(
                            run(List.of(
                                            "--server=https://127.0.0.1:" + node.httpPort(),
                                            "--grpc-offset=" + (node.grpcPort() - node.httpPort())))
                                    .text())
                    .contains("http-unreachable", "if the node does not use TLS, use http://");
            assertThat(run(List.of("--server=127.0.0.1:" + node.httpPort(), "--json")).text())
                    .startsWith("{\"running\":true,");
        }
    }

    @Test
    void showsTheCauseOfDegradedUnlessAFindingExplainsIt() throws Exception {
        Optional<Fault> none = Optional.empty();
        Optional<Fault> away =
                Optional.of(
                        new Fault.Unavailable(
                                Phrase.of("the database is away"), Phrase.of("wait")));
        Finding other = FindingKind.PEER_PORT_OPEN.at("port 1");
        Finding drain = FindingKind.NODE_DRAINING.at("a:1");
        Optional<Fault> drained =
                Optional.of(new Fault.Unavailable(drain.causeText(), drain.remedyText()));

        assertThat(ofHealth(away, none, other)).containsExactly("node-degraded", other.name());
        assertThat(ofHealth(away, none, FindingKind.DISK_FULL.at("data")))
                .containsExactly("disk-full");
        assertThat(ofHealth(away, none, FindingKind.NETWORK_SLOW.at("a:1, b:1")))
                .containsExactly("network-slow");
        assertThat(ofHealth(away, none, FindingKind.NETWORK_SLOW.at("b:1, c:1")))
                .containsExactly("node-degraded", "network-slow");
        assertThat(ofHealth(none, drained)).containsExactly("node-not-ready");
        assertThat(ofHealth(none, drained, drain)).containsExactly("node-draining");
    }

    @Test
    void waitsForTheFindingThatExplainsDegraded() throws Exception {
        Optional<Fault> early =
                Optional.of(new Fault.NoLeader(Phrase.of("not founded yet"), Phrase.of("wait")));
        Iterator<JsonObject> answers =
                List.of(
                                health(early, Optional.empty()),
                                health(
                                        early,
                                        Optional.empty(),
                                        FindingKind.LIST_INCOMPLETE.at("a").with("reason", "b")))
                        .iterator();

        assertThat(names(DoctorCli.ask(answers::next, "node", Duration.ofMinutes(1))))
                .containsExactly("not-founded");
    }

    private static List<String> ofHealth(
            Optional<Fault> refusal, Optional<Fault> unready, Finding... findings)
            throws Exception {
        return names(
                DoctorCli.ask(() -> health(refusal, unready, findings), "node", Duration.ZERO));
    }

    private static JsonObject health(
            Optional<Fault> refusal, Optional<Fault> unready, Finding... findings) {
        return Json.parse(
                new NodeHealth(
                                () -> refusal,
                                Optional::empty,
                                Optional::empty,
                                () -> unready,
                                () ->
                                        ClusterDiagnosis.of(() -> List.of(findings))
                                                .shownTo(_ -> true),
                                () -> "a:1")
                        .all(true));
    }

    private static List<String> names(List<ReportedFinding> findings) {
        return findings.stream().map(ReportedFinding::name).toList();
    }

    private static Result ofPorts(int http, int grpc) {
        return run(List.of("--server=127.0.0.1:" + http, "--grpc-offset=" + (grpc - http)));
    }

    private Result withList(String list) {
        return ofStart("-m", "cluster", "--set", "nacos.member.list=" + list);
    }

    private Result ofStart(String... more) {
        List<String> words = new ArrayList<>(List.of(more));
        words.addAll(List.of("--data=" + folder.resolve("data"), "--port=" + port));
        words.add("--set=" + SettingKeys.GRPC_PORT_OFFSET + "=" + (grpcPort - port));
        words.add("--set=" + SettingKeys.LISTEN_ADDRESS + "=127.0.0.1");
        return run(words);
    }

    private static Result run(List<String> options) {
        List<String> words = new ArrayList<>(List.of("doctor"));
        words.addAll(options);
        if (!options.contains("--language")) {
            words.add("--language=en");
        }
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        return new Result(
                CliMain.run(Language.ENGLISH, out, out, words.toArray(String[]::new)),
                text.toString());
    }
}
