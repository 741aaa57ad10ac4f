package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that a full disk leads to refusals with the reason, and that writes succeed again when
 * there is room.
 */
@Tag("all")
final class DiskSpaceGuardFaultIT {
    private static final Path TARGET = Path.of("target", "full").toAbsolutePath();
    private static final String BACKUP = "/v1/pharos/backup";
    private static final String CONTENT = "x".repeat(8 << 10);
    private static final String INSTANCE = "/v1/ns/instance";

    @Test
    void refusesWritesOnAFullDiskAndServesTheRest() throws Exception {
        Path logs = TARGET.resolve("log");
        try (SmallDisk disk = SmallDisk.at(TARGET.resolve("disk"), 64);
                NodeProcess node =
                        NodeProcess.start(
                                disk.folder().resolve("node"), "--set", "pharos.logs=" + logs);
                Curl curl = new Curl(node.address())) {
            assertThat(curl.publishAsForm("g", "before", CONTENT)).isTrue();
            long pid = node.pid();

            disk.leave(8);
            assertThat(firstRefusal(curl)).contains("no space left for ", "free some disk space");
            assertThat(curl.tryRead("g", "before").body()).isEqualTo(CONTENT);
            assertThat(curl.send("POST", INSTANCE + "?serviceName=s&ip=10.0.0.1&port=80").body())
                    .isEqualTo("ok");
            assertThat(curl.send("GET", INSTANCE + "/list?serviceName=s").body())
                    .contains("10.0.0.1");
            assertThat(curl.send("POST", "/v1/cs/configs?group=g&dataId=a&content=b").body())
                    .contains("no space left for ");
            expectReported(node, curl);

            disk.makeRoom();
            awaitWrites(curl);
            await().until(
                            () -> curl.send("GET", "/actuator/health").body(),
                            seen -> seen.equals("{\"status\":\"UP\"}"));
            assertThat(curl.send("GET", "/v1/console/health/readiness").body()).isEqualTo("OK");
            assertThat(curl.send("GET", "/v1/cs/health").body()).isEqualTo("UP");
            assertThat(curl.send("GET", "/actuator/prometheus").body())
                    .containsPattern("nacos_exception_total\\{.*\"disk\"} [1-9]");
            assertThat(node.pid()).isEqualTo(pid);
            expectLogged(logs.resolve("naming-raft.log"));
            node.kill();
            node.restart();
            assertThat(curl.tryRead("g", "before").body()).isEqualTo(CONTENT);
            assertThat(curl.tryRead("g", "after").body()).isEqualTo("it");
        }
    }

    /**
     * Writes until the node refuses. The node checks the disk only every few milliseconds. Until
     * then, a write either fits, or meets the full disk and has an unknown outcome.
     */
    private static String firstRefusal(Curl curl) {
        return await().pollInSameThread()
                .until(
                        () ->
                                curl.send("POST", "/v1/cs/configs?group=g&dataId=first&content=y")
                                        .body(),
                        answer -> !answer.equals("true") && !answer.startsWith("no outcome"));
    }

    /** Waits for the log lines about the begin and the end of the refusals. */
    private static void expectLogged(Path log) {
        await().untilAsserted(
                        () ->
                                assertThat(log)
                                        .content()
                                        .containsSubsequence(
                                                "durable writes are refused: no space left for ",
                                                "durable writes are accepted again: "));
    }

    /**
     * Checks that the node is ready for reads and ephemeral instances, and reports that it refuses
     * durable writes.
     */
    private static void expectReported(NodeProcess node, Curl curl) throws Exception {
        assertThat(curl.send("GET", "/v1/console/health/readiness").body())
                .startsWith("OK for reads and ephemeral instances; refuses durable writes: no ");
        assertThat(curl.send("GET", "/actuator/health").body())
                .startsWith("{\"status\":\"DEGRADED\",")
                .contains("\"durable\":{\"status\":\"DOWN\",\"details\":{\"cause\":\"no space")
                .contains("free some disk space");
        assertThat(curl.send("GET", "/v1/cs/health").body()).startsWith("DOWN:no space left for ");
        assertThat(curl.send("GET", "/actuator/health/durable").body())
                .startsWith("{\"status\":\"DOWN\",");
        String data = node.folder().resolve("data").toString();
        assertThat(Cli.run("status", "--data", data).text())
                .containsPattern("degraded +no +standalone")
                .containsPattern(
                        "durable writes are refused: (no space left|see the finding disk-full)");
        assertThat(Cli.run("status", "--data", data).status()).isZero();
        assertThat(Cli.run("status", "--durable", "--data", data).status()).isEqualTo(1);
    }

    /**
     * Fills the disk after a growing number of pages, so that each write of a snapshot fails once:
     * those of the state, and those of the Raft library's metadata.
     */
    @Test
    void survivesSnapshotsThatFillTheDisk() throws Exception {
        String logs = TARGET.resolve("logs").toString();
        try (SmallDisk disk = SmallDisk.at(TARGET.resolve("disk2"), 64);
                NodeProcess node =
                        NodeProcess.start(
                                disk.folder().resolve("node"), "--set", "pharos.logs=" + logs);
                Curl curl = new Curl(node.address())) {
            int made = 0;
            int failed = 0;
            for (int pages = 0; made < 3; pages++) {
                String answer = backUpWithFreePages(disk, curl, pages);
                if (answer.contains("the snapshot failed")) {
                    failed++;
                } else {
                    assertThat(answer).startsWith("PHAROSBK");
                    made++;
                }
            }
            assertThat(failed).as("pages that a snapshot takes").isGreaterThan(2);
            node.kill();
            node.restart();
            assertThat(curl.tryRead("g", "after").body()).isEqualTo("it");
        }
    }

    /** Tries again if the node notices the full disk first, and so begins no snapshot. */
    private static String backUpWithFreePages(SmallDisk disk, Curl curl, int pages) {
        Callable<String> attempt =
                () -> {
                    // Publishes something new, since a snapshot without changes is skipped. This
                    // also lets the log allocate space.
                    assertThat(curl.publishAsForm("g", "k", CONTENT + System.nanoTime())).isTrue();
                    disk.leave(pages);
                    String answer = curl.send("POST", BACKUP).body();
                    disk.makeRoom();
                    awaitWrites(curl);
                    return answer;
                };
        return await().pollInSameThread()
                .until(attempt, answer -> !answer.startsWith("no space left for "));
    }

    private static void awaitWrites(Curl curl) {
        await().until(() -> curl.publishAsForm("g", "after", "it"));
    }
}
