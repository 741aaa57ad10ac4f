package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.Repetitions;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests that every write that was answered {@code true} survives {@code kill -9}, with many
 * writers, several times.
 */
final class KillFaultIT {
    private static final int WRITERS = 64;
    private static final int KEYS_EACH = 10;
    private static final int KILLS = Repetitions.of(2, 5);
    private static final int ANSWERED_EACH = 1_500;
    private static final int PAST_READ = 10;
    private static final Pattern ID = Pattern.compile("\"id\":\"(\\d+)\"");
    private static final Pattern CONTENT = Pattern.compile("\"content\":\"(\\d+)\"");

    /** Takes snapshots so often that some kills interrupt them. */
    private static final String[] OFTEN = {"--set", "pharos.snapshot.entries=100"};

    /** The last acknowledged number of each key, and the last one sent. */
    private final Map<String, Integer> answered = new ConcurrentHashMap<>();

    private final Map<String, Integer> sent = new ConcurrentHashMap<>();
    private final AtomicInteger answers = new AtomicInteger();

    @Test
    void keepsAcknowledgedWritesAfterKills() throws Exception {
        try (NodeProcess node = NodeProcess.start(Path.of("target", "kill", "node"), OFTEN);
                Curl curl = new Curl(node.address())) {
            for (int kill = 1; kill <= KILLS; kill++) {
                writeUntilKilled(node, curl, kill);
                node.restart();
                for (Map.Entry<String, Integer> key : answered.entrySet()) {
                    assertThat(Integer.parseInt(curl.tryRead("g", key.getKey()).body()))
                            .as("%s after kill %s", key.getKey(), kill)
                            .isBetween(key.getValue(), sent.get(key.getKey()));
                }
                readPast(curl);
            }
        }
        assertThat(answered).hasSize(WRITERS * KEYS_EACH);
    }

    private void writeUntilKilled(NodeProcess node, Curl curl, int kill) throws Exception {
        List<Future<?>> writers = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < WRITERS; i++) {
                int writer = i;
                writers.add(threads.submit(() -> write(curl, writer)));
            }
            await().until(() -> answers.get(), seen -> seen >= kill * ANSWERED_EACH);
            node.kill();
            for (Future<?> writer : writers) {
                writer.get(1, TimeUnit.MINUTES);
            }
        }
    }

    /** Writes increasing numbers to its own keys until the node is killed. */
    private void write(Curl curl, int writer) {
        try {
            for (int i = 0; ; i++) {
                String key = "w" + writer + "." + i % KEYS_EACH;
                int number = sent.merge(key, 1, Integer::sum);
                if (curl.tryPublish("g", key, String.valueOf(number)).body().equals("true")) {
                    answered.put(key, number);
                    answers.incrementAndGet();
                }
            }
        } catch (UncheckedIOException _) { // killed
        }
    }

    /**
     * Checks the history of each writer's first key; an entry contains the content before the
     * change.
     */
    private void readPast(Curl curl) {
        for (int writer = 0; writer < WRITERS; writer++) {
            String key = "w" + writer + ".0";
            int now = Integer.parseInt(curl.tryRead("g", key).body());
            String list =
                    curl.send(
                                    "GET",
                                    "/v1/cs/history?search=accurate&pageSize=500&group=g&dataId="
                                            + key)
                            .body();
            List<String> ids =
                    ID.matcher(list)
                            .results()
                            .map(found -> found.group(1))
                            .limit(PAST_READ)
                            .toList();
            // Each kill may leave a gap of one write that was sent but not applied.
            assertThat(ids)
                    .as("%s, now %s: %s", key, now, list)
                    .hasSizeGreaterThanOrEqualTo(Math.min(now - KILLS, PAST_READ));
            for (int i = 0; i < ids.size(); i++) {
                String row = curl.send("GET", "/v1/cs/history?nid=" + ids.get(i)).body();
                Matcher content = CONTENT.matcher(row);
                assertThat(content.find()).as(row).isTrue();
                assertThat(Integer.parseInt(content.group(1)))
                        .as("%s, now %s, %s changes ago", key, now, i)
                        .isBetween(Math.max(1, now - 1 - i - KILLS), Math.max(1, now - 1 - i));
            }
        }
    }
}
