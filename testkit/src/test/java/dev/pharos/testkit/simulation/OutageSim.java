package dev.pharos.testkit.simulation;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Checks in virtual time that living providers stay listed through faults, and that dead providers
 * leave in time. {@code -Dseed=} repeats a failure.
 */
final class OutageSim {
    @TestFactory
    Stream<DynamicTest> keepsLivingProvidersAndDropsDeadProviders() {
        return runs(12, Duration.ofMinutes(20));
    }

    @TestFactory
    @Tag("all")
    Stream<DynamicTest> keepsBothPromisesForHoursWithManySeeds() {
        return runs(60, Duration.ofHours(2));
    }

    private static Stream<DynamicTest> runs(int count, Duration length) {
        Long chosen = Long.getLong("seed");
        LongStream seeds = chosen == null ? LongStream.range(0, count) : LongStream.of(chosen);
        return seeds.mapToObj(
                seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed, length)));
    }

    private static void run(long seed, Duration length) {
        OutageRun run = new OutageRun(seed);
        try {
            run.run(length);
        } catch (AssertionError | RuntimeException broken) {
            List<String> last = run.history().reversed().stream().limit(4).toList().reversed();
            throw new AssertionError("repeat with -Dseed=" + seed + " " + last, broken);
        }
    }
}
