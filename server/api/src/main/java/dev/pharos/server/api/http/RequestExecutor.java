package dev.pharos.server.api.http;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Router.Found;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.StageFailures;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the handler of a call on the kind of thread that its route requires. Turns every result or
 * failure into a response.
 */
final class RequestExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(RequestExecutor.class);
    private static final int SMALL_BYTES = 64 << 10;

    /**
     * The lowest HTTP status that means a server error. An unexpected exception is logged if it
     * results in this status or a higher one.
     */
    private static final int DEFECT = 500;

    private static final int FORBIDDEN = 403;

    /**
     * How long the refusal of a long poll is delayed. The 1.x SDKs repeat a refused poll without a
     * pause. A delayed refusal does not count towards the limit of long polls, so strangers cannot
     * use up that limit.
     */
    private static final long REFUSED_POLL_MILLIS = 2_000;

    private static final Phrase LONG_POLLS =
            new Phrase(
                    "this node is overloaded: the list of long polls (pharos.http.long-polls-max)");
    private static final Phrase SLOW_REQUESTS =
            new Phrase(
                    "this node is overloaded: the list of slow requests in progress"
                            + " (pharos.http.blocking-max)");

    /** Receives the response of a call. It is called once, on any thread. */
    interface Reply {
        void with(String route, HttpResponse response);
    }

    private final Router router;
    private final AllowedOrigins origins;
    private final Executor threads;
    private final HttpLimits.Counts counts;
    private final Semaphore parked;
    private final Semaphore blocking;

    RequestExecutor(
            Router router, AllowedOrigins origins, HttpLimits.Counts counts, Executor threads) {
        this.router = router;
        this.origins = origins;
        this.threads = threads;
        this.counts = counts;
        this.parked = new Semaphore(counts.longPollsMax());
        this.blocking = new Semaphore(counts.blockingMax());
    }

    /** Serves a call. The response may be passed to {@code to} after this method has returned. */
    void serve(HttpCall call, Reply to) {
        Reply reply = (route, response) -> to.with(route, origins.open(call, response));
        if (!call.targetError().isEmpty()) {
            var fault = new Fault.Invalid("uri", call.rawUri(), call.targetError());
            reply.with("", refusal(call, fault));
            return;
        }
        Optional<String> compression = call.compression();
        if (compression.isPresent()) {
            reply.with("", compressed(compression.get()));
            return;
        }
        switch (router.find(call.method(), call.path())) {
            case Found.Served served ->
                    onLoopIfSmall(call, () -> authenticate(served, call, reply));
            case Found.NotFound(ErrorResponder errors) ->
                    reply.with("", responseOrDefault(call, () -> errors.notFound(call)));
            case Found.NotAllowed(var methods, ErrorResponder errors) ->
                    reply.with(
                            "",
                            responseOrDefault(call, () -> errors.methodNotAllowed(call, methods)));
        }
    }

    /**
     * Refuses a compressed body. The server does not decompress bodies. Without this refusal, the
     * client would get a misleading error about missing parameters.
     */
    private static HttpResponse compressed(String coding) {
        return HttpResponse.text(
                        415, "Content-Encoding: " + coding + " (expected: an uncompressed body)")
                .withHeader("Accept-Encoding", "identity");
    }

    /** Returns the number of long polls that are waiting. */
    int parked() {
        return counts.longPollsMax() - parked.availablePermits();
    }

    /** Returns the response for an error, in the format of the API that the path belongs to. */
    HttpResponse refusal(HttpCall call, Fault fault) {
        return failed(
                router.find(call.method(), call.path()).errors(), call, new FaultException(fault));
    }

    /**
     * Returns a plain-text 503 response that says which limit of the server is reached. The format
     * of a particular API cannot be used, because the path of the request is not known yet.
     */
    HttpResponse overloaded(Fault overload) {
        return HttpResponse.text(503, router.refusals().name(overload).message());
    }

    /**
     * Authenticates the call, and then runs its handler. Checking a password is slow, so the call
     * may continue on another thread.
     */
    private void authenticate(Found.Served served, HttpCall call, Reply reply) {
        CompletableFuture<Principal> user;
        try {
            user = served.route().authenticator().authenticate(call).toCompletableFuture();
        } catch (RuntimeException e) {
            user = CompletableFuture.failedFuture(e);
        }
        if (user.isDone() && !user.isCompletedExceptionally()) {
            call.authenticated(user.join());
            run(served, call, reply);
            return;
        }
        var _ =
                user.whenComplete(
                        (principal, failure) -> {
                            if (failure == null) {
                                call.authenticated(principal);
                                run(served, call, reply);
                            } else {
                                fail(served, call, reply, failure);
                            }
                        });
    }

    private void run(Found.Served served, HttpCall call, Reply reply) {
        switch (served.route().mode()) {
            case NON_BLOCKING ->
                    onLoopIfSmall(call, () -> callHandler(served, call, reply, () -> {}));
            case LONG_POLL -> {
                if (parked.tryAcquire()) {
                    onLoopIfSmall(call, () -> park(served, call, reply));
                } else {
                    var fault = new Fault.Busy(LONG_POLLS, counts.longPollsMax());
                    reply.with(served.route().path(), refusal(call, fault));
                }
            }
            case BLOCKING -> {
                if (blocking.tryAcquire()) {
                    threads.execute(() -> callHandler(served, call, reply, blocking::release));
                } else {
                    var fault = new Fault.Busy(SLOW_REQUESTS, counts.blockingMax());
                    reply.with(served.route().path(), refusal(call, fault));
                }
            }
        }
    }

    /**
     * Runs the task on the current thread, or on a virtual thread if the body is large. Decoding a
     * large body takes milliseconds, which would delay the other connections of the event loop.
     */
    private void onLoopIfSmall(HttpCall call, Runnable task) {
        if (call.bodyLength() > SMALL_BYTES) {
            threads.execute(task);
        } else {
            task.run();
        }
    }

    private void park(Found.Served served, HttpCall call, Reply reply) {
        Runnable release = once(parked::release);
        callHandler(served, call, reply, release);
        call.release();
        call.onDisconnect(release);
    }

    private void callHandler(Found.Served served, HttpCall call, Reply reply, Runnable release) {
        CompletionStage<HttpResponse> stage;
        try {
            stage = served.route().handler().serve(call);
        } catch (RuntimeException | StackOverflowError e) {
            stage = CompletableFuture.failedFuture(e);
        }
        var _ =
                stage.whenComplete(
                        (response, failure) -> {
                            release.run();
                            if (failure != null) {
                                logIfInvalid(call, StageFailures.cause(failure));
                            }
                            if (failure == null && response != null) {
                                reply.with(served.route().path(), response);
                            } else {
                                fail(served, call, reply, failure);
                            }
                        });
    }

    /** Logs that a request was refused before it reached a route. */
    static void logRefusal(InetSocketAddress by, HttpResponse response) {
        LOG.info(
                "refused a request by={} status={} reason=\"{}\"",
                by.getAddress().getHostAddress(),
                response.status(),
                new String(response.body(), StandardCharsets.UTF_8).strip());
    }

    /**
     * Logs a failed request if its input was invalid or too large. Requests that fail for any other
     * reason are logged by the code that executes the requested operation.
     */
    private static void logIfInvalid(HttpCall call, Throwable failure) {
        if (failure instanceof FaultException refused
                && (refused.fault() instanceof Fault.Invalid
                        || refused.fault() instanceof Fault.TooLarge)) {
            LOG.info(
                    "refused {} {} by={} reason=\"{}\"",
                    call.method(),
                    call.path(),
                    call.socketIp(),
                    refused.fault().message());
        }
    }

    private void fail(
            Found.Served served, HttpCall call, Reply reply, @Nullable Throwable failure) {
        Throwable cause =
                failure != null
                        ? failure
                        : new IllegalStateException("the handler returned no response");
        HttpResponse response = failed(served.errors(), call, StageFailures.cause(cause));
        if (served.route().mode() == Route.Mode.LONG_POLL && response.status() == FORBIDDEN) {
            call.release();
            CompletableFuture.delayedExecutor(REFUSED_POLL_MILLIS, TimeUnit.MILLISECONDS, threads)
                    .execute(() -> reply.with(served.route().path(), response));
        } else {
            reply.with(served.route().path(), response);
        }
    }

    private HttpResponse failed(ErrorResponder errors, HttpCall call, Throwable failure) {
        Throwable named = router.refusals().nameIn(failure);
        HttpResponse response = responseOrDefault(call, () -> errors.response(call, named));
        if (response.status() >= DEFECT && !(failure instanceof FaultException)) {
            logFailure(call, failure);
        }
        return response;
    }

    private HttpResponse responseOrDefault(HttpCall call, Supplier<HttpResponse> response) {
        try {
            return response.get();
        } catch (RuntimeException e) {
            logFailure(call, e);
            return HttpResponse.text(500, "the server failed on this request; its log says why");
        }
    }

    private static void logFailure(HttpCall call, Throwable failure) {
        LOG.error(
                "an HTTP request failed with an unexpected error method={} path={}",
                call.method(),
                call.path(),
                failure);
    }

    private static Runnable once(Runnable task) {
        AtomicBoolean done = new AtomicBoolean();
        return () -> {
            if (done.compareAndSet(false, true)) {
                task.run();
            }
        };
    }
}
