package dev.pharos.testkit.fault.run;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Adds up the rounds of a run in a table, whose columns {@code testkit/FAULTS.md} explains. The
 * table shows no median, because most faults occur too rarely.
 */
final class FaultTable {
    private FaultTable() {}

    static String of(List<FaultRun.Round> rounds) {
        StringBuilder table =
                new StringBuilder(
                        "| fault | runs | acknowledged | lost | stale | longest outage |\n"
                                + "|---|--:|--:|--:|--:|--:|\n");
        rounds.stream()
                .collect(
                        Collectors.groupingBy(
                                FaultRun.Round::fault, TreeMap::new, Collectors.toList()))
                .forEach((fault, ofFault) -> table.append(row(fault, ofFault)));
        return table.toString();
    }

    private static String row(FaultKind fault, List<FaultRun.Round> rounds) {
        List<Promise.Violation> violations =
                rounds.stream().flatMap(round -> round.violations().stream()).toList();
        long lost = violations.stream().filter(one -> one.promise() == Promise.DURABLE).count();
        List<Duration> outages = rounds.stream().map(FaultRun.Round::outage).sorted().toList();
        return String.format(
                Locale.ROOT,
                "| %s | %d | %,d | %d | %d | %.2f s |%n",
                fault.title(),
                rounds.size(),
                rounds.stream().mapToInt(FaultRun.Round::acknowledged).sum(),
                lost,
                violations.size() - lost,
                outages.getLast().toMillis() / 1e3);
    }
}
