package dev.pharos.server.api.endpoint;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.BuildLimit;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.service.Page;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Declares an HTTP endpoint.
 *
 * <p>The routes, the login check, the parameter errors and the API documentation are derived from
 * this declaration. Start a declaration with a method of {@link Endpoints}.
 *
 * @param selector the condition that selects this endpoint if several endpoints have the same
 *     method and path
 * @param changesOnGet whether a {@code GET} request changes something, as some paths of Nacos do
 * @param body the record that describes a JSON body
 */
public record Endpoint(
        String summary,
        List<Location> locations,
        List<Param<?>> params,
        Optional<Param<Boolean>> selector,
        Route.Mode mode,
        boolean changesOnGet,
        Optional<Class<?>> body,
        Optional<Answer> answer,
        Function<Request, CompletionStage<HttpResponse>> handler) {
    /** The type of a successful response, which the OpenAPI document describes. */
    public record Answer(Form form, Class<?> type) {}

    /** The way in which a response contains the values of its type. */
    public enum Form {
        ONE,
        ONE_OR_NULL,
        LIST,
        PAGE,
        /** Server-sent events, without an envelope. */
        EVENTS,
        /** A download, without an envelope. */
        FILE
    }

    /**
     * A method and a path at which an endpoint answers.
     *
     * @param path the path without the context path. It may end in {@code *} to match one segment,
     *     or in {@code **} to match any number of segments.
     */
    public record Location(String method, String path, Access access, Set<ErrorRule> errorRules) {
        private Location with(ErrorRule rule) {
            Set<ErrorRule> rules = EnumSet.of(rule);
            rules.addAll(errorRules);
            return new Location(method, path, access, rules);
        }
    }

    /** Returns a copy whose errors also follow this rule, at all paths. */
    public Endpoint withErrors(ErrorRule rule) {
        List<Location> changed = locations.stream().map(one -> one.with(rule)).toList();
        return new Endpoint(
                summary, changed, params, selector, mode, changesOnGet, body, answer, handler);
    }

    /**
     * The first step in declaring an endpoint, with its HTTP method, access rule and summary. Call
     * {@link #at} next to set the paths.
     */
    public record Start(String method, Access access, String summary) {
        /** Sets the paths of the endpoint, usually one for each API version. */
        public Builder at(String... paths) {
            return new Builder(this).add(method, access, paths);
        }

        /** Sets the two paths of an endpoint that the console and scripts both call. */
        public Builder atOps(String end) {
            return at("/v3/console/ops" + end, "/v3/admin/ops" + end);
        }
    }

    /**
     * Builds an endpoint after its paths are set. The last call in the chain sets the handler, and
     * also determines whether the handler may block.
     */
    public static final class Builder {
        private final Start start;
        private final List<Location> locations = new ArrayList<>();
        private List<Param<?>> params = List.of();
        private Optional<Param<Boolean>> selector = Optional.empty();

        private Optional<Class<?>> body = Optional.empty();
        private Optional<Answer> answer = Optional.empty();
        private Optional<BuildLimit> buildLimit = Optional.empty();
        private boolean changesOnGet;

        private Builder(Start start) {
            this.start = start;
        }

        /** Adds paths that use another HTTP method. */
        public Builder alsoAs(String method, String... paths) {
            return add(method, start.access(), paths);
        }

        /** Adds paths at which this endpoint has a different {@link Access} rule. */
        public Builder alsoFor(Access access, String... paths) {
            return add(start.method(), access, paths);
        }

        private Builder add(String method, Access access, String... paths) {
            for (String path : paths) {
                locations.add(new Location(method, path, access.in(Api.of(path)), Set.of()));
            }
            return this;
        }

        /** Declares a rule for the errors at the paths that were added before this call. */
        public Builder errors(ErrorRule rule) {
            locations.replaceAll(one -> one.with(rule));
            return this;
        }

        /**
         * Uses this endpoint only for calls that meet the condition. This lets several endpoints
         * share one path. A call goes to the first endpoint whose condition it meets, or else to
         * the endpoint without a condition.
         */
        public Builder when(Param<Boolean> condition) {
            selector = Optional.of(condition);
            return this;
        }

        /** Declares that a {@code GET} request changes something, so a link must not trigger it. */
        public Builder changesOnGet() {
            changesOnGet = true;
            return this;
        }

        /** Declares the parameters. They are all parsed in this order before the handler runs. */
        public Builder takes(Param<?>... taken) {
            params = List.of(taken);
            return this;
        }

        /** Declares the record that describes the JSON body. */
        public Builder reads(Class<? extends Record> type) {
            body = Optional.of(type);
            return this;
        }

        /**
         * Declares that a blocking handler loads, parses or encodes a whole content. See {@link
         * BuildLimit}.
         */
        public Builder loadsContents() {
            buildLimit = Optional.of(new BuildLimit());
            return this;
        }

        /** Works like {@link #loadsContents}, for a handler that reads a former version. */
        public Builder loadsHistory() {
            buildLimit = Optional.of(BuildLimit.HISTORY);
            return this;
        }

        /** Declares the response of a handler that builds the response itself. */
        public Builder returns(Form form, Class<?> type) {
            answer = Optional.of(new Answer(form, type));
            return this;
        }

        /** Completes the declaration with a handler that returns a message, and that may block. */
        public <T> Endpoint answers(Class<T> type, Function<Request, T> handler) {
            return returns(Form.ONE, type).enveloped(handler);
        }

        /**
         * Works like {@link #answers}, for a handler that never blocks. It does not count against
         * the limit of blocking requests, so an overloaded node still answers.
         */
        public <T> Endpoint answersAlways(Class<T> type, Function<Request, T> handler) {
            Executor threads = Thread::startVirtualThread;
            return returns(Form.ONE, type)
                    .async(
                            r ->
                                    CompletableFuture.supplyAsync(
                                            () -> success(handler.apply(r)), threads));
        }

        /** Works like {@link #answers}, for a list of messages. */
        public <T> Endpoint answersList(Class<T> type, Function<Request, List<T>> handler) {
            return returns(Form.LIST, type).enveloped(handler);
        }

        /** Works like {@link #answers}, for one page of messages. */
        public <T> Endpoint answersPage(Class<T> type, Function<Request, Page<T>> handler) {
            return returns(Form.PAGE, type).enveloped(handler);
        }

        /** Completes the declaration with a change that may block. The response is {@code true}. */
        public Endpoint confirms(Consumer<Request> change) {
            return answers(
                    Boolean.class,
                    request -> {
                        change.accept(request);
                        return true;
                    });
        }

        private Endpoint enveloped(Function<Request, ?> handler) {
            return blocking(request -> success(handler.apply(request)));
        }

        private static HttpResponse success(Object data) {
            byte[] body =
                    JsonWriter.object(json -> ResultCode.SUCCESS.write(json).message("data", data));
            return HttpResponse.json(200, body);
        }

        /** Completes the declaration with a handler that answers immediately, on the event loop. */
        public Endpoint immediate(Function<Request, HttpResponse> handler) {
            return async(request -> completedStage(handler.apply(request)));
        }

        /**
         * Completes the declaration with a non-blocking handler that answers after a short
         * asynchronous step.
         */
        public Endpoint async(Function<Request, CompletionStage<HttpResponse>> handler) {
            return build(Route.Mode.NON_BLOCKING, handler);
        }

        /**
         * Completes the declaration with a non-blocking handler that may delay its response for a
         * long time.
         */
        public Endpoint longPoll(Function<Request, CompletionStage<HttpResponse>> handler) {
            return build(Route.Mode.LONG_POLL, handler);
        }

        /**
         * Completes the declaration with a handler that may block. The handler runs on a virtual
         * thread.
         */
        public Endpoint blocking(Function<Request, HttpResponse> handler) {
            Function<Request, HttpResponse> answering =
                    buildLimit.map(limit -> limited(limit, handler)).orElse(handler);
            return build(Route.Mode.BLOCKING, request -> completedStage(answering.apply(request)));
        }

        private static Function<Request, HttpResponse> limited(
                BuildLimit limit, Function<Request, HttpResponse> handler) {
            return request -> limit.build(() -> handler.apply(request));
        }

        private Endpoint build(
                Route.Mode mode, Function<Request, CompletionStage<HttpResponse>> handler) {
            return new Endpoint(
                    start.summary(),
                    List.copyOf(locations),
                    params,
                    selector,
                    mode,
                    changesOnGet,
                    body,
                    answer,
                    handler);
        }
    }
}
