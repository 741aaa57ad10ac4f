package dev.pharos.server.spi.finding;

import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs a check once a second, and reports a problem to the operator once enough checks in a row
 * have found it. The report is withdrawn when the check no longer finds the problem.
 *
 * <p>If a new problem replaces an old problem of the same file, node or setting, the old report
 * stays until the new problem is reported.
 *
 * <p>Checks run one at a time on a virtual thread, and may block.
 */
public final class FindingWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The pause between two checks while nothing is wrong and nothing changes. */
    private static final long STEADY_INTERVAL_MILLIS = 5_000;

    private final NodeRuntime runtime;
    private final Findings findings;
    private final int checksNeeded;
    private final Supplier<List<Finding>> check;
    private Map<List<String>, Seen> seen = Map.of();
    private Map<List<String>, Finding> reported = Map.of();
    private long checkedMillis;
    private final RepeatingTimer timer = new RepeatingTimer();

    /** A problem, and the number of checks in a row that have found it. */
    private record Seen(Finding finding, long checks) {}

    private FindingWatch(
            NodeRuntime runtime,
            Findings findings,
            int checksNeeded,
            Supplier<List<Finding>> check) {
        this.runtime = runtime;
        this.findings = findings;
        this.checksNeeded = checksNeeded;
        this.check = check;
    }

    /**
     * Starts the checks.
     *
     * @param checksNeeded the number of consecutive checks that must find a problem before it is
     *     reported
     */
    public static FindingWatch start(
            NodeRuntime runtime,
            Findings findings,
            int checksNeeded,
            Supplier<List<Finding>> check) {
        return start(runtime, findings, checksNeeded, check, () -> false);
    }

    /**
     * Starts checks that run only every five seconds while they find no problem and {@code
     * isSteady} returns true.
     *
     * @param isSteady tells whether the inputs of the check are unchanged. It must not block.
     */
    public static FindingWatch start(
            NodeRuntime runtime,
            Findings findings,
            int checksNeeded,
            Supplier<List<Finding>> check,
            BooleanSupplier isSteady) {
        FindingWatch watch = new FindingWatch(runtime, findings, checksNeeded, check);
        watch.timer.startNow(
                runtime, INTERVAL, () -> !isSteady.getAsBoolean() || watch.isDue(), watch::run);
        return watch;
    }

    private boolean isDue() {
        return !seen.isEmpty() || runtime.steadyMillis() - checkedMillis >= STEADY_INTERVAL_MILLIS;
    }

    private void run() {
        checkedMillis = runtime.steadyMillis();

        Map<List<String>, Seen> now = new LinkedHashMap<>();
        Instant time = Instant.ofEpochMilli(runtime.millis());
        for (Finding finding : check.get()) {
            List<String> key = List.of(finding.name(), finding.place());
            Seen before = seen.getOrDefault(key, new Seen(continued(finding), 0));
            now.putIfAbsent(
                    key,
                    new Seen(
                            finding.withSince(before.finding.since().orElse(time)),
                            before.checks + 1));
        }
        report(now);
        seen = now;
    }

    /**
     * If a missing node is now unreachable for another reason, returns a copy of the finding with
     * the earlier start time. Otherwise returns the finding unchanged.
     */
    private Finding continued(Finding finding) {
        return reported.values().stream()
                .filter(old -> old.place().equals(finding.place()))
                .filter(old -> finding.kind().isMissingNode() && old.kind().isMissingNode())
                .flatMap(old -> old.since().stream())
                .findFirst()
                .map(finding::withSince)
                .orElse(finding);
    }

    private void report(Map<List<String>, Seen> now) {
        Map<List<String>, Finding> next = new LinkedHashMap<>();
        Set<String> awaitedPlaces = new HashSet<>();
        now.forEach(
                (key, one) -> {
                    if (one.checks >= checksNeeded
                            || one.finding.kind().hasLasted()
                            || reported.containsKey(key)) {
                        findings.report(one.finding);
                        next.put(key, one.finding);
                    } else {
                        awaitedPlaces.add(one.finding.place());
                    }
                });
        reported.forEach(
                (key, old) -> {
                    if (awaitedPlaces.contains(old.place())) {
                        next.putIfAbsent(key, old);
                    } else if (!next.containsKey(key)) {
                        findings.withdraw(old.kind(), old.place());
                    }
                });
        reported = next;
    }

    @Override
    public void close() {
        timer.close();
    }
}
