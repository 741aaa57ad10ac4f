package dev.pharos.server.api.http;

import dev.pharos.server.spi.Principal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Identifies the user who sent a request. It runs before the handler of the route. */
@FunctionalInterface
public interface Authenticator {
    /** Accepts every call without a login. */
    Authenticator NONE = _ -> CompletableFuture.completedStage(Principal.Account.ANONYMOUS);

    /**
     * Returns the user or program that sent the call. The caller is anonymous if no login is
     * needed. Never blocks.
     *
     * <p>Fails with {@code Unauthenticated} if the login is missing or invalid. Fails with {@code
     * Denied} if the route is for administrators and the user is not an administrator.
     */
    CompletionStage<Principal> authenticate(HttpCall call);
}
