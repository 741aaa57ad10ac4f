package dev.pharos.testkit.fault.run;

import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.check.LinearizabilityChecker;
import dev.pharos.testkit.check.Operation;
import dev.pharos.testkit.cluster.CompareAndSetWriters;
import dev.pharos.testkit.cluster.LongPollListeners;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Configurations of one round that several clients change by compare-and-set, while others listen.
 */
final class SharedConfigs implements AutoCloseable {
    private static final int KEYS = 2;
    private static final int WRITERS = 3;
    private static final int LISTENERS = 2;
    private static final String STRONG_READ = "/v1/cs/configs?consistency=strong&group=g&dataId=";
    private static final String REPLACE = "/v1/cs/configs?content=ended&group=g&dataId=";

    private final FaultCluster cluster;
    private final CompareAndSetWriters writers;
    private final LongPollListeners listeners;

    SharedConfigs(FaultCluster cluster, String name, long seed) {
        this.cluster = cluster;
        this.writers = new CompareAndSetWriters(cluster.nodes(), name + "-", KEYS);
        this.listeners = new LongPollListeners(cluster.nodes());
        writers.start(WRITERS, seed);
        writers.keys().forEach(key -> listeners.start(key, LISTENERS, seed));
    }

    int acknowledged() {
        return writers.done();
    }

    /**
     * Stops the writers, gives the listeners time to get the last value, and judges both histories.
     */
    List<Promise.Violation> judge(Duration time) throws InterruptedException {
        List<Promise.Violation> found = new ArrayList<>();
        for (LinearizabilityChecker history : writers.checkers()) {
            long began = System.nanoTime();
            String last =
                    await().pollDelay(Duration.ZERO)
                            .until(
                                    () ->
                                            cluster.http()
                                                    .send(
                                                            cluster.node(0),
                                                            "GET",
                                                            STRONG_READ + history.key()),
                                    answer -> answer.isOk() || answer.status() == 404)
                            .body();
            history.add(new Operation.Read(last, began, System.nanoTime()));
            Loops.awaitNone(
                    time,
                    () ->
                            listeners.values(history.key()).stream()
                                    .filter(values -> !values.contains(last))
                                    .toList());
            List<List<String>> received = listeners.values(history.key());
            received.forEach(values -> values.forEach(history::seen));
            history.violations().forEach(text -> found.add(Promise.LINEARIZABLE.broken(text)));
            received.forEach(
                    values ->
                            history.violations(values)
                                    .forEach(
                                            text ->
                                                    found.add(
                                                            Promise.LISTENERS_FOLLOW.broken(
                                                                    text))));
        }
        return found;
    }

    /**
     * Ends the clients, and then replaces the last values. The listeners have ended just after they
     * got those values, so the nodes would rightly report {@code receivers-lost} for them.
     */
    @Override
    public void close() {
        listeners.close();
        writers.close();
        for (String key : writers.keys()) {
            await().pollDelay(Duration.ZERO)
                    .until(
                            () -> cluster.http().send(cluster.node(0), "POST", REPLACE + key),
                            Http.Answer::isOk);
        }
    }
}
