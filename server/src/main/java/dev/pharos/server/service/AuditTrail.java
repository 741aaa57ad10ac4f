package dev.pharos.server.service;

import dev.pharos.server.spi.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Records each change together with the caller who made it. All nodes have the same trail.
 *
 * <p>Implementations are thread-safe and never block.
 */
@FunctionalInterface
public interface AuditTrail {
    /** Records nothing. */
    AuditTrail NONE = (_, _) -> CompletableFuture.completedStage(null);

    /**
     * Records a change that has been made. The stage never fails, because the change remains in
     * effect even if its entry cannot be written.
     *
     * @param change a description of the change
     */
    CompletionStage<Void> record(Caller caller, String change);
}
