package dev.pharos.server.spi;

import dev.pharos.server.spi.Findings.Finding;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Checks for some findings once a second, and reports those that last. Findings that a check no
 * longer returns are withdrawn.
 *
 * <p>Thread: checks run as tasks, one at a time, and may block.
 */
public final class FindingWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final NodeRuntime runtime;
    private final Findings findings;
    private final int checksNeeded;
    private final Supplier<List<Finding>> check;
    private Map<List<String>, Seen> seen = Map.of();
    private volatile boolean closed;

    /** A finding, and the number of checks in a row that have returned it. */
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
     * @param checksNeeded checks in a row after which a finding is reported
     */
    public static FindingWatch start(
            NodeRuntime runtime,
            Findings findings,
            int checksNeeded,
            Supplier<List<Finding>> check) {
        FindingWatch watch = new FindingWatch(runtime, findings, checksNeeded, check);
        runtime.tasks().execute(watch::run);
        return watch;
    }

    private void run() {
        if (closed) {
            return;
        }
        Map<List<String>, Seen> now = new LinkedHashMap<>();
        Instant time = Instant.ofEpochMilli(runtime.millis());
        for (Finding finding : check.get()) {
            List<String> key = List.of(finding.name(), finding.place());
            Seen before = seen.getOrDefault(key, new Seen(finding, 0));
            now.putIfAbsent(
                    key,
                    new Seen(
                            finding.withSince(before.finding.since().orElse(time)),
                            before.checks + 1));
        }
        seen.forEach(
                (key, one) -> {
                    if (!now.containsKey(key)) {
                        findings.withdraw(one.finding.kind(), one.finding.place());
                    }
                });
        now.values().stream()
                .filter(one -> one.checks >= checksNeeded)
                .forEach(one -> findings.report(one.finding));
        seen = now;
        runtime.after(INTERVAL, runtime.tasks(), this::run);
    }

    @Override
    public void close() {
        closed = true;
    }
}
