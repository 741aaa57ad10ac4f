package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.pharos.testkit.check.LinearizabilityChecker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Kills and suspends nodes while clients change configurations by compare-and-set, and others
 * listen. Checks that the history is linearizable, and that no listener sees an older value after a
 * newer one. {@code -Dseed=} repeats the choice of nodes and faults.
 */
final class ThreeNodesFaultIT {
    private static final int KEYS = 4;
    private static final int CALLERS = 6;
    private static final int LISTENERS = 3;
    private static final int CUTS = Repetitions.of(2, 3);
    private static final Duration FROZEN = Duration.ofSeconds(3);
    private static final Duration BETWEEN = Duration.ofSeconds(2);

    /** Takes snapshots during the faults. A restart then replays only a short log. */
    private static final String SNAPSHOTS = "--set=pharos.snapshot.entries=2000";

    /** Fault of a node. */
    private enum Fault {
        KILL,
        FREEZE
    }

    @Test
    void staysLinearizableWhileNodesDie() throws Exception {
        runWithFaults("short", 3);
    }

    @Test
    @Tag("all")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void staysLinearizableForLong() throws Exception {
        runWithFaults("long", 60);
    }

    /** The nodes live but cannot reach each other; clients reach all of them. */
    @Test
    @ResourceLock("cut cables")
    void staysLinearizableDuringNetworkPartitions() throws Exception {
        assumeThat(NodeNetwork.possible()).as("network namespaces are available").isTrue();
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        Path folder = Path.of("target", "faults", "cut");
        try (NodeNetwork network = NodeNetwork.of(3);
                NodeCluster cluster = NodeCluster.start(folder, network);
                CompareAndSetWriters writers =
                        new CompareAndSetWriters(cluster.nodes(), "cas", KEYS);
                LongPollListeners listeners = new LongPollListeners(cluster.nodes())) {
            writers.start(CALLERS, seed);
            writers.keys().forEach(key -> listeners.start(key, LISTENERS, seed));
            for (int i = 0; i < CUTS; i++) {
                NodeProcess leader = cluster.awaitLeader();
                int node =
                        random.nextBoolean() ? cluster.nodes().indexOf(leader) : random.nextInt(3);
                cutOff(network, node, random.nextBoolean());
                awaitProgress(writers, "a cut");
                network.heal();
                cluster.awaitLeader();
                awaitProgress(writers, "the heal");
            }
            judge("cut", seed, writers, listeners);
        }
    }

    /** Drops what the node sends, and perhaps also what is sent to it. */
    private static void cutOff(NodeNetwork network, int node, boolean bothWays) {
        for (int other = 0; other < network.size(); other++) {
            if (other != node) {
                network.cut(node, other);
                if (bothWays) {
                    network.cut(other, node);
                }
            }
        }
    }

    private static void runWithFaults(String name, int faults) throws Exception {
        long seed = Long.getLong("seed", 1);
        Random random = new Random(seed);
        try (NodeCluster cluster =
                        NodeCluster.start(Path.of("target", "faults", name), 3, SNAPSHOTS);
                CompareAndSetWriters writers =
                        new CompareAndSetWriters(cluster.nodes(), "cas", KEYS);
                LongPollListeners listeners = new LongPollListeners(cluster.nodes())) {
            writers.start(CALLERS, seed);
            writers.keys().forEach(key -> listeners.start(key, LISTENERS, seed));
            for (int i = 0; i < faults; i++) {
                Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
                NodeProcess node =
                        random.nextBoolean() ? cluster.awaitLeader() : cluster.follower();
                inject(node, fault);
                cluster.awaitLeader();
                awaitProgress(writers, fault.name());
            }
            judge(name, seed, writers, listeners);
        }
    }

    private static void awaitProgress(CompareAndSetWriters writers, String after) {
        int before = writers.done();
        Awaitility.await("writes go on after " + after)
                .until(() -> writers.done(), observed -> observed > before + KEYS);
    }

    /** Checks that the history is linearizable, and that listeners saw the values in its order. */
    private static void judge(
            String name, long seed, CompareAndSetWriters writers, LongPollListeners listeners)
            throws InterruptedException {
        List<String> wrong = new ArrayList<>();
        for (LinearizabilityChecker checker : writers.checkers()) {
            List<List<String>> seen = listeners.awaitLast(checker.key());
            seen.forEach(values -> values.forEach(checker::seen));
            wrong.addAll(checker.violations());
            seen.forEach(values -> wrong.addAll(checker.violations(values)));
        }
        assertThat(wrong).as("seed %s", seed).isEmpty();
        System.out.printf(
                "%s: seed=%d acknowledged=%d unknown=%d%n",
                name, seed, writers.done(), writers.unknown());
    }

    private static void awaitDuring(Duration time, Callable<Boolean> holds) {
        Awaitility.await().during(time).until(holds);
    }

    private static void inject(NodeProcess node, Fault fault) {
        switch (fault) {
            case KILL -> {
                node.kill();
                awaitDuring(BETWEEN, () -> !node.isRunning());
                node.restart();
            }
            case FREEZE -> {
                node.freeze();
                awaitDuring(FROZEN, node::isRunning);
                node.thaw();
            }
        }
    }
}
