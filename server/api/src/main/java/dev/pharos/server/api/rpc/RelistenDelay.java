package dev.pharos.server.api.rpc;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Delays the listen responses to a Java client that may be about to reconnect. Thread-safe.
 *
 * <p>If the client gets a listen response just before it abandons the connection, it does not
 * listen on its next connection for three minutes. If the request is still unanswered, the client
 * repeats it there at once.
 *
 * <p>The delays are limited, because the client's requests time out after three seconds. So they do
 * not protect a client that needs longer to find another node.
 */
final class RelistenDelay {
    /**
     * The delay on a new connection. If a node stops during the client's health check, the client
     * reconnects twice in a row.
     */
    static final Duration AFTER_RECONNECT = Duration.ofMillis(500);

    /**
     * The delay after a redirect. The client keeps using its old connection until the new
     * connection is ready.
     */
    static final Duration AFTER_REDIRECT = Duration.ofSeconds(2);

    private final NodeRuntime runtime;
    private final CompletableFuture<Void> reconnectDelay = new CompletableFuture<>();
    private final Supplier<Duration> sinceRedirect;

    RelistenDelay(NodeRuntime runtime, Supplier<Duration> sinceRedirect) {
        this.runtime = runtime;
        this.sinceRedirect = sinceRedirect;
    }

    /** Returns a stage that completes when the most recent redirect is old enough. */
    CompletionStage<Void> await() {
        Duration left = AFTER_REDIRECT.minus(sinceRedirect.get());
        if (!left.isPositive()) {
            return CompletableFuture.completedStage(null);
        }
        CompletableFuture<Void> delay = new CompletableFuture<>();
        runtime.after(left, runtime.tasks(), () -> delay.complete(null));
        return delay;
    }

    /** Like {@link #await}, but first waits for {@link #AFTER_RECONNECT} or for a change. */
    CompletionStage<Void> awaitAfterReconnect() {
        runtime.after(AFTER_RECONNECT, runtime.tasks(), () -> reconnectDelay.complete(null));
        return reconnectDelay.thenCompose(_ -> await());
    }

    /** Ends the delay after a reconnect, because the client fetches no change while it waits. */
    void configChanged() {
        reconnectDelay.complete(null);
    }
}
