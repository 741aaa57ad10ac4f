package dev.pharos.server.api.http;

import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Maps an HTTP method and a path to a handler.
 *
 * @param method the HTTP method in upper case
 * @param path the full decoded path, including the context path and without a trailing slash
 */
public record Route(
        String method,
        String path,
        Mode mode,
        Authenticator authenticator,
        Set<ErrorRule> errorRules,
        Handler handler) {
    /** Serves the calls of a route. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Answers a call, now or later. The {@link Mode} of the route determines the thread.
         *
         * <p>The handler may throw an exception or return a failed stage. {@link ErrorResponder}
         * turns both into a response. The handler must enforce its own timeout, because the HTTP
         * server waits as long as the connection is open.
         */
        CompletionStage<HttpResponse> serve(HttpCall call);
    }

    /** Determines on which thread a handler runs, and how long it may take. */
    public enum Mode {
        /**
         * The handler runs on the event loop, or on a virtual thread if the body is large. It
         * answers immediately or after a short asynchronous step.
         */
        NON_BLOCKING,
        /**
         * The handler runs on the event loop (or on a virtual thread if the body is large), and may
         * delay its response for a long time. The number of waiting calls is limited. The body and
         * the parameters of the call are freed when the handler returns.
         */
        LONG_POLL,
        /** The handler runs on its own virtual thread. The number of such calls is limited. */
        BLOCKING
    }

    public Route {
        if (method.isEmpty() || !path.startsWith("/")) {
            throw new IllegalArgumentException(
                    "a route needs a method and an absolute path: " + method + " " + path);
        }
    }

    /** Returns the same route with another handler. */
    public Route servedBy(Handler other) {
        return new Route(method, path, mode, authenticator, errorRules, other);
    }
}
