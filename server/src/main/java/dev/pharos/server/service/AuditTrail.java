package dev.pharos.server.service;

import dev.pharos.server.spi.Caller;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Records changes with their callers, the same on all nodes. Thread: any; never blocks. */
@FunctionalInterface
public interface AuditTrail {
    /** Records nothing. */
    AuditTrail NONE = (_, _) -> CompletableFuture.completedStage(null);

    /**
     * Records a change that has been made. Never fails: the change stands even if its entry cannot
     * be written.
     *
     * @param change in words
     */
    CompletionStage<Void> record(Caller caller, String change);
}
