package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the size of the log does not follow the number of writes: snapshots keep it below a
 * bound that depends on the size of the state.
 */
@Tag("all")
final class LogSizeFaultIT {
    private static final Path NODE = Path.of("target", "folded", "node").toAbsolutePath();
    private static final int WRITERS = 8;
    private static final int WRITES_EACH = 400;
    private static final String CONTENT = "x".repeat(32 << 10);

    /** Room for the log of two snapshots, two segments of 16 MB, and writes in progress. */
    private static final long LOG_MAX_BYTES = 48L << 20;

    @Test
    void keepsTheLogBoundedDuringManyWrites() throws Exception {
        try (NodeProcess node = NodeProcess.start(NODE, "--set", "pharos.snapshot.size=4MB");
                Curl curl = new Curl(node.address())) {
            publishAll(curl);
            await().ignoreExceptions() // files that a snapshot deletes meanwhile
                    .untilAsserted(
                            () ->
                                    assertThat(bytes(NODE.resolve("data/raft/log")))
                                            .as("after %s MB", (WRITERS * WRITES_EACH) >> 5)
                                            .isLessThan(LOG_MAX_BYTES));
            await().ignoreExceptions()
                    .until(() -> bytes(NODE.resolve("data/raft/snapshots")), seen -> seen > 0);
            assertThat(countLogLines("snapshot taken index=")).isGreaterThan(5);

            node.kill();
            node.restart();
            assertThat(countLogLines("snapshot loaded index=")).isOne();
            for (int writer = 0; writer < WRITERS; writer++) {
                assertThat(curl.tryRead("g", "w" + writer).body())
                        .endsWith(String.valueOf(WRITES_EACH - 1));
            }
        }
    }

    private static void publishAll(Curl curl) throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> writers = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                int writer = i;
                writers.add(
                        threads.submit(
                                () -> {
                                    for (int n = 0; n < WRITES_EACH; n++) {
                                        assertThat(
                                                        curl.publishAsForm(
                                                                "g", "w" + writer, CONTENT + n))
                                                .isTrue();
                                    }
                                    return null;
                                }));
            }
            for (Future<?> writer : writers) {
                writer.get(5, TimeUnit.MINUTES);
            }
        }
    }

    private static long countLogLines(String line) throws IOException {
        try (Stream<String> lines = Files.lines(NODE.resolve("data/logs/naming-raft.log"))) {
            return lines.filter(each -> each.contains(line)).count();
        }
    }

    private static long bytes(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            long sum = 0;
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                sum += Files.size(file);
            }
            return sum;
        }
    }
}
