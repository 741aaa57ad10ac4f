package dev.pharos.server.spi.naming;

import dev.pharos.core.replication.Delta;
import dev.pharos.core.replication.EphemeralSnapshot;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Ephemeral instances, of which snapshots are kept so that no instance list gets shorter by a
 * restart. Implemented by {@code state}.
 *
 * <p>Thread: never blocks.
 */
public interface EphemeralState {
    /** Returns a snapshot of the current state. Fails: {@code FaultException} with {@code Busy}. */
    CompletionStage<EphemeralSnapshot> ephemeralSnapshot();

    /**
     * Restores a snapshot. Instances that no client confirms are removed after a grace period.
     * Order: after the durable state, before any client request.
     */
    CompletionStage<Void> restore(EphemeralSnapshot ephemeralSnapshot);

    /**
     * Calls {@code listener} on every change from now on, before the request that caused it is
     * answered. It gets this node's own writes, in order, and an empty list for changes by other
     * nodes. It must not block.
     */
    void onChange(Consumer<List<Delta>> listener);
}
