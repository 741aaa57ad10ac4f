package dev.pharos.server.api.grpc;

import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.text.JsonSize;
import io.grpc.Status;
import io.grpc.StatusException;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Handles one unary gRPC request and its response.
 *
 * <p>Before a request goes to the {@link PayloadHandler}, it must pass the same checks as in Nacos,
 * in this order:
 *
 * <ol>
 *   <li>The server has started.
 *   <li>The request type is not reserved for calls between nodes.
 *   <li>The request type is known.
 *   <li>The connection is set up.
 * </ol>
 *
 * <p>A {@code ServerCheckRequest} is answered directly, after the first two checks.
 */
final class UnaryCall implements CallStream.Listener {
    /** The request types that Nacos' nodes send to one another on another port. */
    private static final Set<String> BETWEEN_NODES =
            Set.of(
                    "ConfigChangeClusterSyncRequest",
                    "DistroDataRequest",
                    "MemberReportRequest",
                    "ServerLoaderInfoRequest",
                    "ServerReloadRequest");

    /**
     * The one metric label that all unsupported request types share. If each type had its own
     * label, a client could create any number of labels by inventing types.
     */
    private static final String UNKNOWN = "UNKNOWN";

    private static final String SERVER_CHECK = "ServerCheckRequest";
    private static final String HEALTH_CHECK = "HealthCheckRequest";

    /** The memory that a waiting response takes without its JSON. */
    private static final int WAITING_BYTES = 1 << 10;

    private final long sinceNanos = System.nanoTime();
    private final CallStream call;
    private final GrpcConnection connection;

    /**
     * Counts the parsed request, and then a large response that waits for its turn. Both stay in
     * memory even if the client cancels the call.
     */
    private final BufferBudget.Holding work;

    private @Nullable Payload request;
    private String type = UNKNOWN;
    private int unreadBytes;

    /**
     * Whether the request is a health check or a server check. Checks are answered even if the
     * client has unread responses, because clients use them to test the connection.
     */
    private boolean isCheck;

    UnaryCall(CallStream call, GrpcConnection connection) {
        this.call = call;
        this.connection = connection;
        this.work = connection.inbound().holding();
        connection.context().activeCalls().incrementAndGet();
    }

    @Override
    public void onMessage(Payload message) throws StatusException {
        if (request == null) {
            call.keep(message);
            request = message;
        } else {
            call.close(Status.INVALID_ARGUMENT.withDescription("the request has several payloads"));
        }
    }

    @Override
    public void onHalfClose() {

        Payload received = request;
        request = null;
        if (received == null) {
            call.close(Status.INVALID_ARGUMENT.withDescription("the request has no payload"));
            return;
        }
        call.dispatched();
        connection.recordRequest(received.type().equals(HEALTH_CHECK));
        isCheck = isCheck(received);
        if (isCheck || connection.outbound().acceptsRequests()) {
            dispatch(received);
        } else {
            refuseUnread();
        }
    }

    @Override
    public void onEnd() {
        request = null;
        connection.context().activeCalls().decrementAndGet();
        connection.outbound().read(unreadBytes);
    }

    private void dispatch(Payload received) {
        GrpcServer.GrpcContext parts = connection.context();
        boolean known = isCheck || parts.types().contains(received.type());
        if (known) {
            type = received.type();
        }
        if (!parts.ready().get()) {
            error(300, "the server is starting");
        } else if (received == Payload.BROKEN) {
            LoggedReason.BROKEN_PAYLOAD.warn(connection, "a unary request is not a valid Payload");
            error(
                    502,
                    "the request is not a protobuf message of type Payload with at most "
                            + PayloadMarshaller.HEADERS_MAX
                            + " headers");
        } else if (BETWEEN_NODES.contains(received.type())) {
            error(
                    502,
                    received.type()
                            + " is for use between nodes only, and is not accepted on this port");
        } else if (received.type().equals(SERVER_CHECK)) {
            answer(ConnectionMessages.serverCheck(connection.id()));
        } else if (!known) {
            answer(ConnectionMessages.unknown(received.type(), connection.isSetUp()));
        } else if (!connection.isSetUp()) {
            error(
                    301,
                    "the connection is not set up: the client must send a ConnectionSetupRequest"
                            + " first");
        } else if (received.type().equals(HEALTH_CHECK)) {
            answer(ConnectionMessages.HEALTHY);
        } else if (work.resize(received.bytes() + JsonSize.parsed(received.json()))) {
            callHandler(parts.handler(), received);
        } else {
            call.close(connection.overloaded(work));
        }
    }

    private static boolean isCheck(Payload received) {
        return received.type().equals(HEALTH_CHECK) || received.type().equals(SERVER_CHECK);
    }

    private void callHandler(PayloadHandler handler, Payload received) {
        CompletionStage<Payload> answer;
        try {
            answer = handler.request(connection, received);
        } catch (RuntimeException e) {
            failed(e);
            return;
        }
        var _ =
                answer.whenComplete(
                        (made, failure) -> {
                            if (failure == null) {
                                answer(made);
                            } else {
                                failed(failure);
                            }
                        });
    }

    private void failed(Throwable failure) {
        Throwable cause = StageFailures.cause(failure);
        if (cause instanceof RequestRefusedException refused) {
            error(refused.errorCode(), String.valueOf(refused.getMessage()));
        } else {
            LoggedReason.REQUEST_FAILED.error(connection, cause);
            error(500, type + " failed inside the server; its log says why");
        }
    }

    private void error(int errorCode, String message) {
        answer(ConnectionMessages.error(errorCode, message));
    }

    private void answer(Payload answer) {
        Payload fitting = fitting(answer);
        long took = System.nanoTime() - sinceNanos;
        connection.context().callListener().answered(type, fitting.errorCode(), took);
        connection.outbound().answer(this, fitting);
    }

    private Payload fitting(Payload answer) {
        if (answer.jsonLength() <= connection.context().limits().sentMaxBytes()) {
            return answer;
        }
        connection.logTooLong(answer.toString());
        return ConnectionMessages.refusal(
                answer.type(), 500, answer + " is longer than clients accept");
    }

    /**
     * Writes the response. A large response first waits until enough memory is free. The outbound
     * queue calls this on the event loop.
     */
    void write(Payload answer) {
        if (!answer.isLarge() || call.isClosed() || connection.isClosed()) {
            send(answer);
        } else if (!work.resize(WAITING_BYTES + answer.bytes())) {
            work.close();
            call.close(connection.overloaded(work));
        } else {
            int bytes = answer.jsonLength();
            connection.outbound().addWaiting(bytes);
            Runnable turn =
                    () -> {
                        connection.outbound().addWaiting(-bytes);
                        send(answer);
                    };
            connection.context().unreadBytes().runWhenFree(connection, bytes, turn);
        }
    }

    private void send(Payload answer) {
        work.close();
        if (call.isClosed() || connection.isClosed()) {
            return;
        }
        OutboundQueue outbound = connection.outbound();
        if (!isCheck && !(answer.isLarge() ? outbound.acceptsLarge() : outbound.acceptsAnswers())) {
            refuseUnread();
            return;
        }
        Payload whole;
        try {
            whole = fitting(answer.whole());
        } catch (RuntimeException e) {
            failed(e);
            return;
        }
        unreadBytes = whole.jsonLength();
        connection.outbound().unread(unreadBytes);

        call.send(whole);

        call.close(Status.OK);
    }

    private void refuseUnread() {
        LoggedReason.UNREAD_ANSWERS.warn(
                connection, "the client does not read the responses that this node sends");
        call.close(
                Status.RESOURCE_EXHAUSTED.withDescription(
                        "the client has not read the earlier responses on this connection"));
    }
}
