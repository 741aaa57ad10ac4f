package dev.pharos.server.api.http;

import java.util.concurrent.CompletionStage;

/**
 * One method on one path, as the HTTP engine serves it.
 *
 * @param method in capitals
 * @param path whole and decoded, context path included, without a slash at the end
 */
public record Route(
        String method, String path, Mode mode, Authenticator authenticator, Handler handler) {
    /** Serves the calls of a route. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Answers a call, now or later. An exception and a failed stage are the same: {@link
         * ErrorResponder} turns both into a response. Timeouts are the handler's task: the engine
         * waits as long as the connection is open.
         *
         * <p>Thread: as its {@link Mode} says.
         */
        CompletionStage<HttpResponse> serve(HttpCall call);
    }

    /** Thread on which a handler runs, and how long it may take. */
    public enum Mode {
        /**
         * On the event loop, or on a virtual thread when the body is large. The response comes at
         * once or after a short asynchronous step.
         */
        NON_BLOCKING,
        /**
         * Like {@link #NON_BLOCKING}, but the response may be held back for long; the number of
         * such calls is limited. The call's body and parameters are released once the handler has
         * returned.
         */
        LONG_POLL,
        /** On a virtual thread of its own; the number of such calls is limited. */
        BLOCKING
    }

    public Route {
        if (method.isEmpty() || !path.startsWith("/")) {
            throw new IllegalArgumentException("route " + method + " " + path);
        }
    }

    /** Returns the same route with another handler. */
    public Route servedBy(Handler other) {
        return new Route(method, path, mode, authenticator, other);
    }
}
