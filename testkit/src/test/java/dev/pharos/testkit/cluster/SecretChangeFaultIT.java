package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adds and changes the cluster secret one node at a time, while a client writes without retries.
 */
final class SecretChangeFaultIT {
    private static final String FINDING = "previous-secret-accepted";
    private static final Duration WRITE_PAUSE = Duration.ofMillis(50);

    @TempDir private Path folder;

    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicInteger written = new AtomicInteger();

    /** The nodes that get writes, as behind a load balancer. Guarded by this object. */
    private List<NodeProcess> serving = List.of();

    @Test
    void addsASecret() {
        try (NodeCluster cluster = NodeCluster.start(folder, 3)) {
            change(cluster, "none", "new");
            checkRefused(cluster, "");
        }
    }

    @Test
    @Tag("all")
    void changesTheSecret() {
        try (NodeCluster cluster =
                NodeCluster.start(folder, 3, "--set=pharos.cluster.secret=old")) {
            change(cluster, "old", "new");
            checkRefused(cluster, "old");
        }
    }

    private void change(NodeCluster cluster, String previous, String secret) {
        serve(cluster.nodes());
        try (ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor()) {
            var _ =
                    writer.scheduleWithFixedDelay(
                            this::write, 0, WRITE_PAUSE.toMillis(), TimeUnit.MILLISECONDS);
            restartEach(
                    cluster,
                    "--set=pharos.cluster.secret=" + secret,
                    "--set=pharos.cluster.previous-secret=" + previous);
            await().until(() -> doctor(cluster.nodes().getFirst()), text -> text.contains(FINDING));

            restartEach(cluster, "--set=pharos.cluster.previous-secret=");
            await().until(
                            () -> doctor(cluster.nodes().getFirst()),
                            text -> !text.contains(FINDING));
        }
        assertThat(failures).isEmpty();
        for (NodeProcess node : cluster.nodes()) {
            node.curl().awaitContent("g", "counter", String.valueOf(written.get()));
        }
    }

    private void restartEach(NodeCluster cluster, String... options) {
        for (NodeProcess node : cluster.nodes()) {
            await().until(() -> pharos(node, "drain"), result -> result.status() == 0);
            serve(cluster.nodes().stream().filter(other -> other != node).toList());
            node.stop();
            node.restartWithOptions(options);
            for (NodeProcess each : cluster.nodes()) {
                await().untilAsserted(() -> each.curl().assertInClusterOf(3));
            }
            serve(cluster.nodes());
            int before = written.get();
            await().until(written::get, now -> now > before + 6);
        }
    }

    private synchronized void serve(List<NodeProcess> nodes) {
        serving = nodes;
    }

    private synchronized void write() {
        int number = written.incrementAndGet();
        Curl curl = Curl.withoutKeepAlive(serving.get(number % serving.size()).address());
        try {
            HttpResponse<String> response = curl.tryPublish("g", "counter", String.valueOf(number));
            if (response.statusCode() != 200) {
                failures.add(response.body());
            }
        } catch (RuntimeException e) {
            failures.add(e.toString());
        }
    }

    private static void checkRefused(NodeCluster cluster, String retired) {
        NodeProcess node = cluster.follower();
        node.stop();
        node.restartWithOptions("--set=pharos.cluster.secret=" + retired);

        await().until(() -> doctor(node), text -> text.contains("wrong-secret"));
        assertThat(node.curl().takesPart()).isFalse();
    }

    private static String doctor(NodeProcess node) {
        return pharos(node, "doctor").text();
    }

    private static Cli.Result pharos(NodeProcess node, String command) {
        return Cli.run(command, "--data", node.folder().resolve("data").toString());
    }
}
