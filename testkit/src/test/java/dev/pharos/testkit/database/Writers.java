package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * One client for each node. It publishes new configurations, and checks that its node never answers
 * 404 for the last configuration that the node has acknowledged.
 */
final class Writers implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final List<NodeProcess> nodes;
    private final Map<NodeProcess, List<String>> acknowledged = new ConcurrentHashMap<>();
    private final List<String> missed = new CopyOnWriteArrayList<>();
    private final List<Curl> clients = new ArrayList<>();
    private final ScheduledExecutorService threads;

    Writers(List<NodeProcess> nodes) {
        this.nodes = nodes;
        this.threads = Executors.newScheduledThreadPool(nodes.size());
        for (NodeProcess node : nodes) {
            Curl curl = new Curl(node.address());
            clients.add(curl);
            acknowledged.put(node, new CopyOnWriteArrayList<>());
            var _ =
                    threads.scheduleWithFixedDelay(
                            () -> step(node, curl), 0, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void step(NodeProcess node, Curl curl) {
        List<String> own = acknowledged.get(node);
        String dataId = "w" + nodes.indexOf(node) + "-" + own.size();
        try {
            if (!own.isEmpty() && curl.tryRead("g", own.getLast()).statusCode() == 404) {
                missed.add(own.getLast());
            }
            if (curl.tryPublish("g", dataId, dataId).statusCode() == 200) {
                own.add(dataId);
            }
        } catch (RuntimeException _) { // The node is stopped or frozen.
        }
    }

    /** Waits until each node has acknowledged more writes. */
    void awaitProgress() {
        for (NodeProcess node : nodes) {
            int before = acknowledged.get(node).size();
            await("writes on " + node.address())
                    .until(() -> acknowledged.get(node).size(), seen -> seen > before + 2);
        }
    }

    /** Stops the clients, and requires that the server has every acknowledged write. */
    void assertAllAreIn(DatabaseServer server) {
        close();
        assertThat(missed).as("acknowledged, but answered with 404").isEmpty();
        List<String> all = acknowledged.values().stream().flatMap(List::stream).toList();
        await().untilAsserted(
                        () ->
                                assertThat(server.rows("nacos", "SELECT content FROM config_info"))
                                        .map(List::getFirst)
                                        .containsAll(all));
    }

    @Override
    public void close() {
        threads.close();
        clients.forEach(Curl::close);
    }
}
