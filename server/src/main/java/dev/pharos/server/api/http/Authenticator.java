package dev.pharos.server.api.http;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds out who sends a request, before the handler of its route runs. */
@FunctionalInterface
public interface Authenticator {
    /** Asks for no login. */
    Authenticator NONE = _ -> CompletableFuture.completedStage("");

    /**
     * Returns the user of a call; empty where no login is needed.
     *
     * <p>Fails: {@code Unauthenticated}, or {@code Denied} if the route is for administrators.
     * Thread: never blocks.
     */
    CompletionStage<String> authenticate(HttpCall call);
}
