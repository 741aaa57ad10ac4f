package dev.pharos.server.api.endpoint;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Declaration of an HTTP endpoint. Routing, the login check, parameter errors and the documents
 * follow from it. {@link Endpoints} begins one.
 *
 * @param selector chooses this endpoint among several at the same method and path
 */
public record Endpoint(
        String summary,
        List<Location> locations,
        List<Param<?>> params,
        Optional<Param<Boolean>> selector,
        Route.Mode mode,
        Function<Request, CompletionStage<HttpResponse>> handler) {

    /**
     * One of the places at which an endpoint answers.
     *
     * @param path without the context path; it may end in {@code *} for one segment, or in {@code
     *     **} for any number
     */
    public record Location(String method, String path, Access access) {}

    /** Declaration that lacks its paths. */
    public record Start(String method, Access access, String summary) {
        /** Names the path in each API generation. */
        public Builder at(String... paths) {
            return new Builder(this).add(method, access, paths);
        }
    }

    /** Declaration that lacks its handler. The method that takes it says whether it may block. */
    public static final class Builder {
        private final Start start;
        private final List<Location> locations = new ArrayList<>();
        private List<Param<?>> params = List.of();
        private Optional<Param<Boolean>> selector = Optional.empty();

        private Builder(Start start) {
            this.start = start;
        }

        /** Adds paths that have another method. */
        public Builder alsoAs(String method, String... paths) {
            return add(method, start.access(), paths);
        }

        /** Adds paths that are for other callers. */
        public Builder alsoFor(Access access, String... paths) {
            return add(start.method(), access, paths);
        }

        private Builder add(String method, Access access, String... paths) {
            for (String path : paths) {
                locations.add(new Location(method, path, access));
            }
            return this;
        }

        /**
         * Serves only the calls for which a parameter is true. The others go to the next such
         * endpoint at the path, and at last to the one without a condition.
         */
        public Builder when(Param<Boolean> condition) {
            selector = Optional.of(condition);
            return this;
        }

        /** Names the parameters. All are read, in this order, before the handler runs. */
        public Builder takes(Param<?>... taken) {
            params = List.of(taken);
            return this;
        }

        /** Ends with a handler that answers at once, on the event loop. */
        public Endpoint immediate(Function<Request, HttpResponse> handler) {
            return async(request -> completedStage(handler.apply(request)));
        }

        /** Ends with a handler that never blocks, and answers after a short asynchronous step. */
        public Endpoint async(Function<Request, CompletionStage<HttpResponse>> handler) {
            return build(Route.Mode.NON_BLOCKING, handler);
        }

        /** Ends with a handler that never blocks, but may hold its response back for long. */
        public Endpoint longPoll(Function<Request, CompletionStage<HttpResponse>> handler) {
            return build(Route.Mode.LONG_POLL, handler);
        }

        /** Ends with a handler that may block, on a virtual thread. */
        public Endpoint blocking(Function<Request, HttpResponse> handler) {
            return build(Route.Mode.BLOCKING, request -> completedStage(handler.apply(request)));
        }

        private Endpoint build(
                Route.Mode mode, Function<Request, CompletionStage<HttpResponse>> handler) {
            return new Endpoint(
                    start.summary(), List.copyOf(locations), params, selector, mode, handler);
        }
    }
}
