package dev.pharos.server.service;

import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.naming.NamingOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Converts refused outcomes of the state machines to stages that fail with {@link FaultException}.
 */
public final class OutcomeStages {
    private OutcomeStages() {}

    public static CompletionStage<Void> of(CompletionStage<NamingOutcome> outcome) {
        return outcome.thenCompose(
                done ->
                        switch (done) {
                            case NamingOutcome.Done _ -> CompletableFuture.completedStage(null);
                            case NamingOutcome.Refused refused -> refused(refused.fault());
                        });
    }

    public static CompletionStage<Void> ofConfig(CompletionStage<ConfigOutcome> outcome) {
        return outcome.thenCompose(
                done ->
                        switch (done) {
                            case ConfigOutcome.Done _ -> CompletableFuture.completedStage(null);
                            case ConfigOutcome.Refused refused -> refused(refused.fault());
                        });
    }

    public static <T> CompletionStage<T> refused(Fault fault) {
        return CompletableFuture.failedStage(new FaultException(fault));
    }
}
