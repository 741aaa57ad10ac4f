package dev.pharos.server.spi.naming;

import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.EphemeralSnapshot;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Saves and restores the ephemeral instances, so that no instances disappear when a node restarts.
 * The {@code state} package implements this interface. Its methods never block.
 */
public interface EphemeralState {
    /**
     * Returns a snapshot of the current state. The stage fails with a {@code Busy} fault if the
     * queue is full.
     */
    CompletionStage<EphemeralSnapshot> ephemeralSnapshot();

    /**
     * Restores a snapshot. A restored instance is removed after a grace period, unless its client
     * registers again or sends a heartbeat. Call this after the durable state is restored, and
     * before any client request is handled.
     */
    CompletionStage<Void> restore(EphemeralSnapshot ephemeralSnapshot);

    /**
     * Calls {@code listener} after every change from now on, before the request that caused the
     * change is answered. The listener gets the applied writes of all nodes, or an empty list for a
     * change that no write describes. It must not block.
     */
    void onChange(Consumer<List<Delta>> listener);
}
