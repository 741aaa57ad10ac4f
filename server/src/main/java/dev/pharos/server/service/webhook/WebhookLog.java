package dev.pharos.server.service.webhook;

import dev.pharos.core.webhook.WebhookCommand;
import dev.pharos.core.webhook.WebhookView;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.SubjectMachine;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** The state of webhooks, and the log in which a node changes it unasked. Thread: any. */
public record WebhookLog(
        NodeRuntime runtime, SubjectMachine<?, WebhookView> machine, CommandLog log) {
    private static final int PATIENCE_SECONDS = 5;

    WebhookView view() {
        return machine.view();
    }

    /** Appends a command, and returns whether it is known to be applied. Blocks. */
    boolean append(WebhookCommand command) {
        return succeeds(OutcomeStages.of(log.append(command)));
    }

    /**
     * Waits for a stage of a log. Whoever gets false tries again later; the log tells its trouble.
     */
    static boolean succeeds(CompletionStage<?> stage) {
        return stage.handle((_, failure) -> failure == null)
                .toCompletableFuture()
                .completeOnTimeout(false, PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
