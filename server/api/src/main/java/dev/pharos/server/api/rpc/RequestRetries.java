package dev.pharos.server.api.rpc;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RequestRefusedException;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Retries the subscriptions and ephemeral registrations that this node has refused as unavailable.
 * The Go SDK reports no error for such a refusal, and repeats the request only on a new connection.
 * See docs/decisions/0040-refusals.md.
 *
 * <p>The retries end when the request succeeds, when the client sends a newer request about the
 * same subscription or registration, or when the connection ends. If the node cannot retry a
 * request of a Go client, it closes the connection, so that the client repeats all its requests.
 *
 * <p>All methods run on the event loop of their connection.
 */
final class RequestRetries {
    /** The Java client retries its own requests at the same interval. */
    private static final Duration INTERVAL = Duration.ofSeconds(3);

    /** Keeps a client from reconnecting without a pause while the node is overloaded. */
    private static final Duration CLOSE_DELAY = Duration.ofSeconds(10);

    private static final int WAITING_MAX_BYTES = 4 << 20;

    /** The memory that a waiting request takes without its texts. */
    private static final int ENTRY_BYTES = 512;

    private final NodeRuntime runtime;
    private final BiFunction<GrpcConnection, Payload, CompletionStage<Payload>> handler;
    private final Map<Subject, Attempt> newest = new ConcurrentHashMap<>();
    private final Set<GrpcConnection> closing = ConcurrentHashMap.newKeySet();
    private final Semaphore freeBytes = new Semaphore(WAITING_MAX_BYTES);

    /** One subscription of a connection, or its registration for one service. */
    private record Subject(GrpcConnection connection, boolean isSubscription, List<String> names) {}

    /**
     * Creates an instance without waiting requests.
     *
     * @param handler authenticates and answers a retried request
     */
    RequestRetries(
            NodeRuntime runtime,
            BiFunction<GrpcConnection, Payload, CompletionStage<Payload>> handler) {
        this.runtime = runtime;
        this.handler = handler;
    }

    /** Watches the response to a client's request, and starts the retries if they are needed. */
    void watch(
            GrpcConnection from,
            Payload request,
            JsonObject json,
            CompletionStage<Payload> response) {
        // Nearly all requests succeed at once, and have no earlier attempt to end.
        CompletableFuture<Payload> known = response.toCompletableFuture();
        if (newest.isEmpty()
                && known.state() == Future.State.SUCCESS
                && known.resultNow().errorCode() == 0) {
            return;
        }
        Optional<Subject> subject = subject(from, request, json);
        if (subject.isPresent()) {
            Attempt attempt = new Attempt(subject.get(), request);
            Attempt older = newest.put(subject.get(), attempt);
            if (older != null) {
                older.stopWaiting();
            }
            attempt.await(response);
        }
    }

    /** Makes a Go client reconnect soon, because the node has dropped one of its requests. */
    void dropped(GrpcConnection connection) {
        if (isGo(connection) && closing.add(connection)) {
            runtime.after(
                    CLOSE_DELAY,
                    connection::onLoop,
                    () -> {
                        closing.remove(connection);
                        connection.close(
                                "the client repeats a refused request only on a new connection",
                                ConnectionEnd.MOVED);
                    });
        }
    }

    /**
     * Returns the subject of a request that may be retried. Registrations are retried only for the
     * Go SDK, because other callers rely on a refusal to mean that nothing was registered.
     */
    private static Optional<Subject> subject(
            GrpcConnection from, Payload request, JsonObject json) {
        return switch (request.type()) {
            case "SubscribeServiceRequest" -> Optional.of(new Subject(from, true, names(json)));
            case "InstanceRequest", "BatchInstanceRequest" ->
                    isGo(from)
                            ? Optional.of(new Subject(from, false, names(json)))
                            : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static List<String> names(JsonObject json) {
        return Stream.of("namespace", "groupName", "serviceName", "clusters")
                .map(field -> json.scalar(field).orElse(""))
                .toList();
    }

    private static boolean isGo(GrpcConnection connection) {
        return connection.setup().clientVersion().startsWith("Nacos-Go-Client");
    }

    /** A request that is in progress, or that waits for its next retry. */
    private final class Attempt {
        private final Subject subject;
        private final Payload request;
        private NodeRuntime.@Nullable Timer timer;

        /** The memory that is counted for the request. It is 0 until the first refusal. */
        private int heldBytes;

        Attempt(Subject subject, Payload request) {
            this.subject = subject;
            this.request = request;
        }

        void await(CompletionStage<Payload> response) {
            // A redirect fails the stage. It counts as unavailable, because the client may ignore
            // the redirect.
            var _ =
                    response.handle(
                                    (answer, failure) ->
                                            failure == null ? answer.errorCode() : codeOf(failure))
                            .thenAcceptAsync(this::answered, subject.connection()::onLoop);
        }

        private static int codeOf(Throwable failure) {
            return StageFailures.cause(failure) instanceof RequestRefusedException
                    ? RpcResponses.UNAVAILABLE
                    : RpcResponses.FAILED;
        }

        private void answered(int errorCode) {
            if (!isNewest()) {
                return;
            }
            boolean isUnavailable = errorCode == RpcResponses.UNAVAILABLE;
            if (isUnavailable && !subject.connection().isClosed() && hold()) {
                timer = runtime.after(INTERVAL, subject.connection()::onLoop, this::retry);
                return;
            }
            // A retry can fail for a new reason, such as a token that has expired in the meantime.
            if (isUnavailable || (heldBytes > 0 && errorCode != 0)) {
                dropped(subject.connection());
            }
            newest.remove(subject);
            stopWaiting();
        }

        private boolean hold() {
            // The subject has a second copy of the names in the request.
            int bytes = Math.clamp(ENTRY_BYTES + 2L * request.bytes(), 0, Integer.MAX_VALUE);
            if (heldBytes == 0 && freeBytes.tryAcquire(bytes)) {
                heldBytes = bytes;
            }
            return heldBytes > 0;
        }

        private void retry() {
            if (isNewest()) {
                await(
                        CompletableFuture.completedStage(request)
                                .thenCompose(again -> handler.apply(subject.connection(), again)));
            }
        }

        private boolean isNewest() {
            return equals(newest.get(subject));
        }

        void stopWaiting() {
            if (timer != null) {
                timer.cancel();
            }
            freeBytes.release(heldBytes);
            heldBytes = 0;
        }
    }
}
