package dev.pharos.server.service;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Converts the outcome of a state machine command to a {@link CompletionStage}. If the command was
 * refused, the stage fails with a {@link FaultException}.
 */
public final class OutcomeStages {
    private OutcomeStages() {}

    /** Returns a stage that completes with the outcome, or fails if the command was refused. */
    public static <O extends Outcome> CompletionStage<O> applied(CompletionStage<O> outcome) {
        return outcome.thenApply(
                done -> {
                    FaultException.throwIfPresent(done.refusal());
                    return done;
                });
    }

    public static CompletionStage<Void> of(CompletionStage<? extends Outcome> outcome) {
        return outcome.thenAccept(done -> FaultException.throwIfPresent(done.refusal()));
    }

    public static <T> CompletionStage<T> refused(Fault fault) {
        return CompletableFuture.failedStage(new FaultException(fault));
    }
}
