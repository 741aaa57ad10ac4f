package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.fault.FaultyDisk;
import dev.pharos.testkit.fault.run.Doctors.Expected;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Makes two faults that overlap, and repairs both. {@code doctor} must name each of them. */
record DoubleFaults(Faults faults) {
    private static final Duration SNAPSHOT_WAIT = Duration.ofSeconds(2);
    private static final int ATTEMPTS_MAX = 10;

    /** The time that a node takes to start and to join the cluster. */
    private static final Duration JOINING = Duration.ofSeconds(6);

    /**
     * A snapshot takes only milliseconds, so the kill is repeated until it leaves an unfinished
     * snapshot.
     */
    void killDuringSnapshot(int victim) {
        NodeProcess node = node(victim);
        Path unfinished = node.folder().resolve("data/raft/snapshots/temp");
        for (int attempt = 1; !killsWhileItExists(node, unfinished); attempt++) {
            assertThat(attempt).as("attempts to interrupt a snapshot").isLessThan(ATTEMPTS_MAX);
            node.restart();
            faults.cluster().awaitServing();
        }
        Faults.restart(faults.kill(victim));
    }

    private boolean killsWhileItExists(NodeProcess node, Path unfinished) {
        Thread.startVirtualThread(
                () ->
                        faults.cluster()
                                .http()
                                .send(node, "POST", "/v1/core/ops/raft?command=doSnapshot"));
        long end = System.nanoTime() + SNAPSHOT_WAIT.toNanos();
        while (!Files.exists(unfinished) && System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        node.kill();
        return Files.exists(unfinished);
    }

    /** The next election needs the vote of the node whose disk is full. */
    void fillDiskAndKill(int full, int leader) throws IOException {
        faults.cluster().disk(full).leave(0);
        killAndWatch(leader, "disk-full", full);
        faults.cluster().disk(full).makeRoom();
        node(leader).restart();
    }

    /** Every write then needs the slow disk. */
    void slowDiskAndKill(int slow, int killed) throws IOException {
        try (FaultyDisk _ = FaultyDisk.slow(node(slow), Faults.BRIEF)) {
            killAndWatch(killed, "disk-slow", slow);
        }
        node(killed).restart();
    }

    private void killAndWatch(int killed, String code, int sick) {
        node(killed).kill();
        String disk = code + " .*: on " + faults.addresses(sick) + ": .*";
        Expected expected =
                new Expected(
                        List.of(disk, faults.missing(killed)),
                        "disk-nearly-full .*|" + faults.inTrouble(sick));
        faults.doctors()
                .watch(Faults.BRIEF, place -> Optional.of(expected).filter(_ -> place != killed));
    }

    /**
     * The leader ends before, during or after the change of the members. The findings depend on
     * that moment, so they are not checked.
     */
    void replaceAndKill(int replaced, int leader) {
        node(replaced).kill();
        Folders.emptied(faults.cluster().disk(replaced).folder().resolve("data"));
        var joining =
                CompletableFuture.runAsync(node(replaced)::restart, Thread::startVirtualThread);
        RealTime.pass(Duration.ofMillis(faults.random().nextLong(JOINING.toMillis())));
        node(leader).kill();
        RealTime.pass(Faults.BRIEF);
        node(leader).restart();
        joining.join();
    }

    /** Stops and starts a node, as an upgrade does. */
    void restartWithoutDatabase(int place) {
        faults.cluster().database().kill();
        faults.watchDatabase(Faults.BRIEF, "database-unreachable .*", Faults.INTERRUPTED);
        node(place).stop();
        var starting = CompletableFuture.runAsync(node(place)::restart, Thread::startVirtualThread);
        RealTime.pass(JOINING);
        faults.cluster().database().restart();
        starting.join();
    }

    private NodeProcess node(int place) {
        return faults.cluster().node(place);
    }
}
