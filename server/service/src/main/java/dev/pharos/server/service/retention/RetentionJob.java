package dev.pharos.server.service.retention;

import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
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
        runtime.every(INTERVAL, runtime.tasks(), this::run);
    }

    private void run() {
        if (!leads.getAsBoolean()) {
            return;
        }
        var _ = configs.history().purge(retention.history(), retention.versions());
        namespaces.removeEmptied();
    }
}
