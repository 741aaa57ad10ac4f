package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.RealTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Makes the faults that only slow the nodes down. */
record Slowness(FaultCluster cluster, Random random) {
    private static final Duration LENGTH = Duration.ofSeconds(15);
    private static final int BUSY_PROCESSES_PER_CORE = 4;

    /** Stalls all nodes independently of each other, so that their stalls can overlap. */
    void stallAll() {
        try (Loops loops = new Loops()) {
            for (NodeProcess node : cluster.nodes()) {
                Random times = new Random(random.nextLong());
                loops.start(
                        Duration.ZERO,
                        _ -> {
                            RealTime.pass(Duration.ofMillis(times.nextInt(1_000, 3_000)));
                            stall(node, times.nextInt(200, 800));
                        });
            }
            RealTime.pass(LENGTH);
        }
    }

    /** Stalls each node twice. Some stalls are longer than the election timeout. */
    void stallInTurn(int first) {
        for (int i = 0; i < 2 * FaultCluster.SIZE; i++) {
            stall(cluster.node((first + i) % FaultCluster.SIZE), random.nextInt(1_000, 1_800));
            RealTime.pass(Duration.ofSeconds(1));
        }
    }

    private static void stall(NodeProcess node, int millis) {
        node.freeze();
        RealTime.pass(Duration.ofMillis(millis));
        node.thaw();
    }

    void starveCpu() throws IOException {
        List<Process> busy = new ArrayList<>();
        try {
            while (busy.size()
                    < BUSY_PROCESSES_PER_CORE * Runtime.getRuntime().availableProcessors()) {
                busy.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
            }
            RealTime.pass(LENGTH);
        } finally {
            busy.forEach(Process::destroyForcibly);
        }
    }
}
