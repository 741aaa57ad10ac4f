package dev.pharos.server.service.webhook;

import dev.pharos.core.webhook.WebhookCommand;
import dev.pharos.core.webhook.WebhookView;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.SubjectMachine;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Lets background tasks read the state of webhooks and append commands to the replicated log. The
 * class is thread-safe.
 */
public record WebhookLog(
        NodeRuntime runtime, SubjectMachine<?, WebhookView> machine, CommandLog log) {
    private static final int PATIENCE_SECONDS = 5;

    WebhookView view() {
        return machine.view();
    }

    /** Appends a command, and returns whether it has certainly been applied. Blocks the caller. */
    boolean append(WebhookCommand command) {
        return succeeds(OutcomeStages.of(log.append(command)));
    }

    /**
     * Waits a few seconds for an operation of the replicated log, and returns whether it succeeded.
     * The cause of a failure is ignored, because callers retry later and the replicated log reports
     * its own problems.
     */
    static boolean succeeds(CompletionStage<?> stage) {
        return stage.handle((_, failure) -> failure == null)
                .toCompletableFuture()
                .completeOnTimeout(false, PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
