package dev.pharos.server.service.retention;

import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.NamespaceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Periodically removes old history, unused instance overrides, and namespaces that were still in
 * use when their removal was requested, and are empty now. In a cluster only the leader does it. A
 * failed run needs no retry, because the next one removes the same.
 */
public record RetentionJob(
        NodeRuntime runtime,
        ConfigService configs,
        ServiceCatalogService catalog,
        NamespaceService namespaces,
        Retention retention,
        BooleanSupplier leads) {
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    /**
     * Retention limits.
     *
     * @param history maximum age of history rows
     * @param versions maximum number of history rows of each configuration
     * @param overrides retention of overrides whose instance does not exist
     */
    public record Retention(Duration history, int versions, InstanceOverride.Retention overrides) {}

    public void start() {
        runtime.every(INTERVAL, runtime.tasks(), this::run);
    }

    private void run() {
        if (!leads.getAsBoolean()) {
            return;
        }
        var _ = configs.history().purge(retention.history(), retention.versions());
        var _ = catalog.removeUnusedOverrides(retention.overrides());
        namespaces.removeEmptied();
    }
}
