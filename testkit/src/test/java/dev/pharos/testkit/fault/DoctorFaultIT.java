package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.ShiftedClock;
import dev.pharos.testkit.cluster.TestCertificate;
import dev.pharos.testkit.machine.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plants mistakes that need real processes, and runs the commands that the remedies name. */
@Tag("all")
final class DoctorFaultIT {
    private static final Path HOME = Path.of("target", "doctor").toAbsolutePath();

    @Test
    void findsTheTroubleOfAStandaloneNodesDisk() throws Exception {
        try (SmallDisk disk = SmallDisk.at(HOME.resolve("disk"), 200);
                NodeProcess node =
                        NodeProcess.start(
                                disk.folder().resolve("node"),
                                "--set",
                                "pharos.logs=" + HOME.resolve("logs"))) {
            assertThat(doctor(node)).isEqualTo(new Cli.Result(0, "no findings"));
            disk.leave((15 << 20) / SmallDisk.PAGE_BYTES);
            awaitFinding(node, "disk-nearly-full");
            disk.leave(256);
            awaitFinding(node, "disk-full");
            assertThat(doctor(node).text())
                    .contains("disk-full", "since:")
                    .doesNotContain("writes-refused");
            disk.makeRoom();
            awaitNone(node);

            try (FaultyDisk _ = FaultyDisk.slow(node, Duration.ofMillis(500))) {
                await().untilAsserted(
                                () -> {
                                    assertThat(acceptsWrite(node)).isTrue();
                                    assertThat(health(node)).contains("disk-slow");
                                });
            }
            await().untilAsserted(
                            () -> {
                                assertThat(acceptsWrite(node)).isTrue();
                                assertThat(health(node)).doesNotContain("disk-slow");
                            });

            try (FaultyDisk _ = FaultyDisk.failing(node)) {
                assertThat(acceptsWrite(node)).isFalse();
                awaitFinding(node, "disk-failed");
            }
            node.kill();
            node.restart();
            assertThat(doctor(node).status()).isZero();
        }
    }

    @Test
    void acceptsAGrpcPortThatSpeaksOnlyTls() {
        TestCertificate certificate = TestCertificate.in(HOME.resolve("certificate"), "node");
        try (NodeProcess node =
                NodeProcess.start(
                        HOME.resolve("tls"),
                        "--set=nacos.remote.server.rpc.tls.enableTls=true",
                        "--set=nacos.remote.server.rpc.tls.compatibility=false",
                        "--set=nacos.remote.server.rpc.tls.certChainFile=" + certificate.chain(),
                        "--set=nacos.remote.server.rpc.tls.certPrivateKey=" + certificate.key())) {
            assertThat(Cli.run("doctor", "--language=en", "--server", node.address()).text())
                    .doesNotContain("-unreachable", "plain-text-accepted", "pharos:");
        }
    }

    @Test
    void findsAClockThatIsOffAndRepeatedElections() {
        List<List<String>> flags =
                List.of(List.of(), List.of(), ShiftedClock.flags(Duration.ofMinutes(10), HOME));
        try (NodeCluster cluster = NodeCluster.startWith(flags, HOME.resolve("clock"))) {
            NodeProcess early = cluster.nodes().getLast();
            for (NodeProcess node : cluster.nodes()) {
                awaitFinding(node, "the clock of " + early.address());
            }
            NodeProcess first = cluster.nodes().getFirst();
            await().pollInterval(Duration.ofSeconds(2))
                    .until(
                            () -> {
                                cluster.awaitLeader()
                                        .curl()
                                        .send(
                                                "POST",
                                                "/v1/core/ops/raft",
                                                "command",
                                                "transferLeader",
                                                "value",
                                                cluster.follower().address());
                                return health(first);
                            },
                            seen -> seen.contains("repeated-elections"));
        }
    }

    @Test
    void remediesThatAreCommandsWorkAsPrinted() throws IOException {
        try (NodeCluster cluster = NodeCluster.start(HOME.resolve("wiped"), 3)) {
            NodeProcess last = cluster.nodes().getFirst();
            List<NodeProcess> others = cluster.nodes().subList(1, 3);
            await().until(() -> acceptsWrite(last));
            others.forEach(NodeProcess::kill);
            awaitFinding(last, "no-majority");
            String lastResort = doctor(last).text();
            assertThat(lastResort)
                    .contains(
                            others.getFirst().address() + " has been unreachable for",
                            "pharos cluster recover");
            recover(last);
            others.forEach(DoctorFaultIT::restartEmpty);
            cluster.nodes().forEach(DoctorFaultIT::awaitNone);

            NodeProcess drained = others.getFirst();
            await().until(() -> Cli.run("drain", data(drained)).status(), seen -> seen == 0);
            awaitFinding(drained, "node-draining");
            runCommands(doctor(drained).text(), drained);
            cluster.nodes().forEach(DoctorFaultIT::awaitNone);

            others.forEach(NodeProcess::kill);
            others.forEach(DoctorFaultIT::restartEmpty);
            awaitFinding(last, "majority-wiped");
            awaitFinding(others.getFirst(), "on the member " + last.address());

            recover(last);
            cluster.nodes().forEach(DoctorFaultIT::awaitNone);
            try (Curl curl = new Curl(others.getLast().address())) {
                await().until(() -> curl.read("g", "d"), seen -> seen.startsWith("at "));
            }

            cluster.nodes().forEach(NodeProcess::kill);
            Folders.emptied(last.folder().resolve("data/raft"));
            assertThat(doctor(last).text()).contains("folder-damaged", "its Raft log is missing");
            others.forEach(DoctorFaultIT::restartEmpty);
            NodeProcess founder = others.getFirst();
            awaitFinding(founder, "--without " + last.address() + "`");
            runCommands(doctor(founder).text(), founder);
            await().untilAsserted(
                            () -> {
                                assertThat(acceptsWrite(founder)).isTrue();
                                assertThat(health(founder)).doesNotContain("not-founded");
                            });
        }
    }

    /** Runs the commands in a text as in the folder of the node. */
    private static void runCommands(String text, NodeProcess node) {
        List<String> commands =
                Pattern.compile("`pharos ([^`]+)`")
                        .matcher(text)
                        .results()
                        .map(one -> one.group(1))
                        .toList();
        assertThat(commands).as(text).isNotEmpty();
        for (String command : commands) {
            Stream<String> words = Stream.of(command.split(" "));
            Cli.Result result =
                    Cli.run(Stream.concat(words, Stream.of(data(node))).toArray(String[]::new));
            assertThat(result.status()).as(result.text()).isZero();
        }
    }

    /** Runs the printed preview, and then the command that the preview prints. */
    private static void recover(NodeProcess node) {
        assertThat(doctor(node).text()).contains("`pharos cluster recover`");
        runCommands(Cli.run("cluster", "recover", data(node)).text(), node);
    }

    private static void restartEmpty(NodeProcess node) {
        Folders.emptied(node.folder().resolve("data"));
        node.restart();
    }

    private static Cli.Result doctor(NodeProcess node) {
        return Cli.run("doctor", "--language=en", data(node));
    }

    private static String data(NodeProcess node) {
        return "--data=" + node.folder().resolve("data");
    }

    private static void awaitFinding(NodeProcess node, String text) {
        await().untilAsserted(() -> assertThat(health(node)).contains(text));
    }

    private static void awaitNone(NodeProcess node) {
        await().untilAsserted(() -> assertThat(health(node)).isEqualTo("{\"status\":\"UP\"}"));
    }

    private static String health(NodeProcess node) {
        return node.curl().ask("GET", "/actuator/health");
    }

    private static boolean acceptsWrite(NodeProcess node) {
        return node.curl().tryPublish("g", "d", "at " + System.nanoTime()).statusCode() == 200;
    }
}
