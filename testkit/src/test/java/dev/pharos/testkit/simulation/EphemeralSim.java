package dev.pharos.testkit.simulation;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Simulates the replication of ephemeral instances between several nodes, on one thread and in
 * virtual time, with faults from one seed; {@code -Dseed=} repeats a failure.
 */
final class EphemeralSim {
    private static final int SEEDS = 15;
    private static final int LOSING_SEEDS = 6;
    private static final int MANY = 3_000;

    /** Seeds that once found a defect, in the code under test or in the simulation. */
    private static final List<Long> ONCE_BROKEN =
            List.of(
                    94L, 111L, 193L, 373L, 1237L, 1315L, 1725L, 2517L, 2624L, 2821L, 3970L, 4741L,
                    5101L);

    /** Seeds that once found a defect in runs where nodes lose their data folders. */
    private static final List<Long> ONCE_BROKEN_LOSING = List.of(723L);

    @Test
    void convergesAfterFaults() {
        each(1, SEEDS, false);
    }

    @Test
    @Tag("all")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void convergesAfterFaultsWithManySeeds() {
        each(SEEDS + 1, MANY, false);
    }

    /** Nodes may return with a wiped folder, or one restored from an old copy. */
    @Test
    void convergesWhenFoldersAreLost() {
        each(1, LOSING_SEEDS, true);
    }

    @Test
    @Tag("all")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void convergesWhenFoldersAreLostWithManySeeds() {
        each(LOSING_SEEDS + 1, MANY, true);
    }

    @Test
    void passesSeedsThatOnceFailed() {
        ONCE_BROKEN.forEach(seed -> run(seed, false));
        ONCE_BROKEN_LOSING.forEach(seed -> run(seed, true));
    }

    private static void each(long from, int count, boolean losing) {
        long first = Long.getLong("seed", from);
        long end = Long.getLong("seed") == null ? from + count : first + 1;
        for (long seed = first; seed < end; seed++) {
            run(seed, losing);
        }
    }

    private static void run(long seed, boolean losing) {
        EphemeralRun run = new EphemeralRun(seed, losing);
        try {
            run.run();
        } catch (AssertionError | RuntimeException broken) {
            String history = String.join("\n", run.history());
            throw new AssertionError("repeat with -Dseed=" + seed + "\n" + history, broken);
        }
    }
}
