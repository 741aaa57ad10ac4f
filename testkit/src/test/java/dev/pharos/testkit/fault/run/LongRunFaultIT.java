package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.machine.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
 * one database. {@code -Ddeaths=} sets the percentage of the faults during which providers die.
 */
@Tag("all")
@ResourceLock("cut cables")
final class LongRunFaultIT {
    private static final Path FOLDER = Path.of("target", "fault-run");

    /** Life of one cluster, whose state only grows. */
    private static final Duration CLUSTER_MAX = Duration.ofMinutes(10);

    /** Includes the 30 s for which a deregistered instance may return after a cut. */
    private static final Duration SETTLING = Duration.ofSeconds(60);

    /** How many times more often the leader is killed than any other fault is injected. */
    private static final int LEADER_KILLS = 8;

    private final long seed = Long.getLong("seed", 1);
    private final int deathsPercent = Integer.getInteger("deaths", 25);
    private final Random random = new Random(seed);
    private final List<FaultRun.Round> rounds = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    /** The faults that are due. All clusters share the list, so that no kind is left out. */
    private final List<FaultKind> coming = new ArrayList<>();

    @Test
    @Timeout(value = 7, unit = TimeUnit.DAYS)
    void keepsItsPromisesUnderFaults() throws Exception {
        Duration total = Duration.ofMinutes(Long.getLong("minutes", 12));
        List<FaultCluster.Store> stores =
                Optional.ofNullable(System.getProperty("database"))
                        .map(
                                name ->
                                        List.of(
                                                FaultCluster.Store.valueOf(
                                                        name.toUpperCase(Locale.ROOT))))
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
        if (selected().noneMatch(kind -> kind.appliesTo(store))) {
            return;
        }
        try (FaultCluster cluster = FaultCluster.start(folder, store, List.of());
                FaultRun run = new FaultRun(cluster, random, SETTLING, deathsPercent)) {
            for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() < end; ) {
                FaultKind kind = takeNext(store);
                log(store + " " + kind);
                record(run.round(kind));
            }
            run.lost().forEach(one -> violations.add("at the end, " + store + ": " + one));
        }
    }

    private FaultKind takeNext(FaultCluster.Store store) {
        if (coming.stream().noneMatch(kind -> kind.appliesTo(store))) {
            coming.addAll(shuffled());
        }
        FaultKind next =
                coming.stream().filter(kind -> kind.appliesTo(store)).findFirst().orElseThrow();
        coming.remove(next);
        return next;
    }

    /** Returns the selected faults in a random order. Only the leader's kill occurs repeatedly. */
    private List<FaultKind> shuffled() {
        List<FaultKind> kinds = new ArrayList<>();
        selected()
                .forEach(
                        kind ->
                                kinds.addAll(
                                        Collections.nCopies(
                                                kind == FaultKind.KILL_LEADER ? LEADER_KILLS : 1,
                                                kind)));
        Collections.shuffle(kinds, random);
        return kinds;
    }

    private static Stream<FaultKind> selected() {
        String pattern = System.getProperty("fault", ".*");
        return Stream.of(FaultKind.values()).filter(kind -> kind.name().matches(pattern));
    }

    private void record(FaultRun.Round round) throws IOException {
        rounds.add(round);
        log(
                "  acknowledged="
                        + round.acknowledged()
                        + " outage="
                        + round.outage().toMillis()
                        + " ms");
        for (String death : round.deaths()) {
            log("  " + death);
        }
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
