package dev.pharos.server.bootstrap.node;

import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.metrics.Meters;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.Findings;
import java.util.Deque;
import java.util.Optional;

/**
 * What all steps of the assembly of a node share.
 *
 * @param closing the actions that stop the node; the last one that was added runs first
 */
record NodeContext(
        NodeRuntime runtime,
        Settings settings,
        ComponentSettings componentSettings,
        NodeComponents components,
        AdvertisedEndpoints endpoints,
        Meters meters,
        Deque<Runnable> closing) {
    /** Runs an action when the node is closed, before all actions that were added earlier. */
    void onClose(Runnable action) {
        closing.push(action);
    }

    Findings findings() {
        return components.findings();
    }

    Optional<ClusterRuntime> cluster() {
        return components.cluster();
    }
}
