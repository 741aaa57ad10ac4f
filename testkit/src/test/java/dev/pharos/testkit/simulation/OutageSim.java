package dev.pharos.testkit.simulation;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs each seed in virtual time, with and without the protection of lost providers, and compares
 * the calls that consumers would fail. {@code -Dseed=} repeats a failure.
 */
final class OutageSim {
    @TestFactory
    Stream<DynamicTest> keepsLivingProvidersAndDropsDeadProviders() {
        return runs(14, 8);
    }

    @TestFactory
    @Tag("all")
    Stream<DynamicTest> keepsThePromisesThroughAllEventsWithManySeeds() {
        return runs(140, 17);
    }

    private static Stream<DynamicTest> runs(int count, int events) {
        Long chosen = Long.getLong("seed");
        LongStream seeds = chosen == null ? LongStream.range(0, count) : LongStream.of(chosen);
        return seeds.mapToObj(
                seed -> DynamicTest.dynamicTest("seed " + seed, () -> run(seed, events)));
    }

    private static void run(long seed, int events) {
        OutageRun run = new OutageRun(seed, true);
        try {
            FailedCalls with = run.run(events);
            FailedCalls without = new OutageRun(seed, false).run(events);
            with.assertNoWorseThan(without);
        } catch (AssertionError | RuntimeException broken) {
            String history = String.join("\n", run.history());
            throw new AssertionError(
                    "-Dseed=" + seed + ": " + broken.getMessage() + "\n" + history, broken);
        }
    }
}
