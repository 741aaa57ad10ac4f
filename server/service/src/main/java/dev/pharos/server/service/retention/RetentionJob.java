package dev.pharos.server.service.retention;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.store.HistoryArchive;
import dev.pharos.server.spi.store.HistoryArchive.Span;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Periodically removes old rows of the configuration history. It also removes namespaces that were
 * marked for removal and have become empty.
 *
 * <p>In a cluster, only the leader runs this job. A failed run is not retried, because the next run
 * does the same work.
 */
public record RetentionJob(
        NodeRuntime runtime,
        ConfigService configs,
        NamespaceService namespaces,
        Retention retention,
        BooleanSupplier leads) {
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    /**
     * How long old data is kept.
     *
     * @param history the maximum age of history rows
     * @param versions the maximum number of history rows for each configuration
     */
    public record Retention(Duration history, int versions) {
        public static final Retention STANDARD =
                new Retention(/* history= */ Duration.ofDays(30), /* versions= */ 100);
    }

    public void start() {
        HistoryAge age = new HistoryAge(retention.history());
        runtime.every(INTERVAL, runtime.tasks(), () -> run(age));
    }

    private void run(HistoryAge age) {
        ConfigStateMachine stored = configs.history().stateMachine();
        // Every node measures, because any node can become the leader.
        age.observe(
                runtime.steadyMillis(),
                stored.historyRows().mapToLong(HistoryRow::number).max().orElse(0));
        if (!leads.getAsBoolean()) {
            return;
        }
        // A row must also be old by the wall clock. After a dump is loaded, new rows reuse old
        // numbers, and would otherwise look old.
        long before =
                Math.min(
                        age.removableBefore(spans(stored)),
                        runtime.millis() - retention.history().toMillis());
        var _ = configs.history().purge(Math.max(before, 0), retention.versions());
        namespaces.removeEmptied();
    }

    private static List<Span> spans(ConfigStateMachine stored) {
        try {
            return stored.historyArchive()
                    .map(HistoryArchive::spans)
                    .orElseGet(
                            () ->
                                    stored.historyRows()
                                            .map(
                                                    row ->
                                                            new Span(
                                                                    row.number(),
                                                                    row.changed().atMillis()))
                                            .toList());
        } catch (FaultException _) {
            return List.of(); // A finding reports that the database is unavailable.
        }
    }
}
