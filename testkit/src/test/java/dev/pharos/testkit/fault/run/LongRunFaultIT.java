package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.database.DatabaseKind;
import dev.pharos.testkit.machine.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs all faults with each store. {@code -Dminutes=} sets the duration, {@code -Dseed=} repeats
 * the choice of faults and nodes, {@code -Dfault=} selects kinds, and {@code -Ddatabase=} selects
 * one database.
 */
@Tag("all")
@ResourceLock("cut cables")
final class LongRunFaultIT {
    private static final Path FOLDER = Path.of("target", "fault-run");

    /** Life of one cluster, whose state only grows. */
    private static final Duration CLUSTER_MAX = Duration.ofMinutes(10);

    /** Includes the 30 s for which a deregistered instance may return after a cut. */
    private static final Duration SETTLING = Duration.ofSeconds(60);

    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);
    private final List<FaultRun.Round> rounds = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    @Test
    @Timeout(value = 7, unit = TimeUnit.DAYS)
    void keepsItsPromisesUnderFaults() throws Exception {
        Duration total = Duration.ofMinutes(Long.getLong("minutes", 9));
        List<FaultCluster.Store> stores =
                DatabaseKind.selected()
                        .map(kind -> List.of(FaultCluster.Store.valueOf(kind.name())))
                        .orElseGet(() -> List.of(FaultCluster.Store.values()));
        long passes = Math.ceilDiv(total.toSeconds(), stores.size() * CLUSTER_MAX.toSeconds());
        Folders.emptied(FOLDER);
        for (int i = 0; i < passes; i++) {
            for (FaultCluster.Store store : stores) {
                run(
                        store,
                        FOLDER.resolve(store + "-" + i),
                        total.dividedBy(stores.size() * passes));
            }
        }
        assertThat(violations)
                .as("seed %s; %s has each round", seed, FOLDER.resolve("rounds.log"))
                .isEmpty();
    }

    private void run(FaultCluster.Store store, Path folder, Duration time)
            throws IOException, InterruptedException {
        Deque<FaultKind> coming = new ArrayDeque<>(shuffled(store));
        if (coming.isEmpty()) {
            return;
        }
        try (FaultCluster cluster = FaultCluster.start(folder, store, List.of());
                FaultRun run = new FaultRun(cluster, random, SETTLING)) {
            for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() < end; ) {
                if (coming.isEmpty()) {
                    coming.addAll(shuffled(store));
                }
                log(store + " " + coming.getFirst());
                record(run.round(coming.removeFirst()));
            }
            run.lost().forEach(one -> violations.add("at the end, " + store + ": " + one));
        }
    }

    /** Returns each fault once, in a random order, with two kills of the leader before each. */
    private List<FaultKind> shuffled(FaultCluster.Store store) {
        String selected = System.getProperty("fault", ".*");
        List<FaultKind> kinds = new ArrayList<>(List.of(FaultKind.values()));
        kinds.remove(FaultKind.KILL_LEADER);
        Collections.shuffle(kinds, random);
        return kinds.stream()
                .filter(kind -> store != FaultCluster.Store.DATA_FOLDER || !kind.needsDatabase())
                .flatMap(kind -> Stream.of(FaultKind.KILL_LEADER, FaultKind.KILL_LEADER, kind))
                .filter(kind -> kind.name().matches(selected))
                .toList();
    }

    private void record(FaultRun.Round round) throws IOException {
        rounds.add(round);
        log(
                "  acknowledged="
                        + round.acknowledged()
                        + " outage="
                        + round.outage().toMillis()
                        + " ms");
        for (Promise.Violation one : round.violations()) {
            log("  " + one);
        }
        round.violations().stream()
                .findFirst()
                .ifPresent(one -> violations.add(round.fault() + ": " + one));
        Files.writeString(FOLDER.resolve("table.md"), FaultTable.of(rounds));
    }

    private static void log(String line) throws IOException {
        Files.writeString(
                FOLDER.resolve("rounds.log"),
                Instant.now() + " " + line + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
