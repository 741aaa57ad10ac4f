package dev.pharos.server.api.rpc;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Delays the answer "nothing has changed" to a Java client that has just reconnected. Thread-safe.
 *
 * <p>If a node stops during the client's health check, the client reconnects twice in a row. If the
 * first connection answers the listen request just before the client abandons it, the client does
 * not listen on the second connection for three minutes. If the request is still unanswered, the
 * client repeats it there at once.
 */
final class RelistenDelay {
    /** Much longer than a reconnect takes, and much shorter than the client's request timeout. */
    static final Duration TIME = Duration.ofMillis(500);

    private final CompletableFuture<Void> end = new CompletableFuture<>();

    /** Returns a stage that completes after {@link #TIME}, or when a configuration changes. */
    CompletionStage<Void> begin(NodeRuntime runtime) {
        runtime.after(TIME, runtime.tasks(), this::end);
        return end;
    }

    /** Ends the delay, because the client fetches no change while it waits for the answer. */
    void end() {
        end.complete(null);
    }
}
