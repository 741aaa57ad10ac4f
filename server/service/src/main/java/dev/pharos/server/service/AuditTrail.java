package dev.pharos.server.service;

import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Records each change together with the caller who made it. All nodes have the same trail.
 *
 * <p>Acknowledge a change only after the stage of its entry has completed. The stage fails with
 * {@code OutcomeUnknown} if the entry cannot be stored in time. Implementations are thread-safe and
 * never block.
 */
public interface AuditTrail {
    /** Records nothing. */
    AuditTrail NONE =
            new AuditTrail() {
                @Override
                public CompletionStage<Void> ready(Deadline deadline) {
                    return CompletableFuture.completedStage(null);
                }

                @Override
                public CompletionStage<Void> record(Caller caller, Phrase change) {
                    return CompletableFuture.completedStage(null);
                }

                @Override
                public CompletionStage<Void> recordOnce(AuditStamp by, Phrase change) {
                    return CompletableFuture.completedStage(null);
                }
            };

    /** Fails if the cluster cannot store entries now, for example because it has no leader. */
    CompletionStage<Void> ready(Deadline deadline);

    /** Records a change that has just been made. */
    CompletionStage<Void> record(Caller caller, Phrase change);

    /**
     * Records a change that several nodes may record. All calls with the same arguments give one
     * entry.
     */
    CompletionStage<Void> recordOnce(AuditStamp by, Phrase change);
}
