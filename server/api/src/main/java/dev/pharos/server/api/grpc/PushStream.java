package dev.pharos.server.api.grpc;

import com.fasterxml.jackson.core.JacksonException;
import dev.pharos.server.spi.client.ClientConnection.Setup;
import io.grpc.Status;
import java.io.IOException;
import java.util.concurrent.Future;

/**
 * The long-lived bidirectional gRPC stream of a client. The client sends its set-up request and its
 * acknowledgements on this stream, and the server sends pushes.
 *
 * <p>When this stream ends, the client stays connected. It is disconnected only when its HTTP/2
 * connection closes.
 */
final class PushStream implements CallStream.Listener {

    private final CallStream call;
    private final GrpcConnection connection;
    private final Future<?> deadline;
    private boolean setUp;

    PushStream(CallStream call, GrpcConnection connection) {
        this.call = call;
        this.connection = connection;

        deadline =
                connection.timer(
                        connection.context().limits().timeouts().setup(),
                        () ->
                                end(
                                        Status.DEADLINE_EXCEEDED,
                                        "the client did not send a ConnectionSetupRequest in"
                                                + " time"));
    }

    @Override
    public void onMessage(Payload message) {
        call.dispatched();
        if (message == Payload.BROKEN) {
            LoggedReason.BROKEN_PAYLOAD.warn(
                    connection, "a message on the client's stream is not a valid Payload");
        } else if (message.type().equals("ConnectionSetupRequest")) {
            connection.recordActivity();
            setUp(message);
        } else if (setUp) {
            connection.recordActivity();
            if (message.type().endsWith("Response")) {
                acknowledge(message);
            }
        } else {
            LoggedReason.NOT_SET_UP.warn(
                    connection, message + " arrived before the client's ConnectionSetupRequest");
        }
    }

    @Override
    public void onHalfClose() {
        if (setUp) {
            connection.recordGoodbye();
            call.close(Status.OK);
        } else {
            end(
                    Status.FAILED_PRECONDITION,
                    "the client closed its stream without sending a ConnectionSetupRequest");
        }
    }

    @Override
    public void onReady() {
        connection.outbound().push();
    }

    @Override
    public void onEnd() {
        deadline.cancel(false);
        connection.outbound().detach(call);
    }

    private void setUp(Payload message) {
        int bytesMax = connection.context().limits().inbound().setupMaxBytes();
        if (message.jsonLength() > bytesMax) {
            LoggedReason.BROKEN_SETUP.warn(
                    connection, message + " is too large, expected at most " + bytesMax + " bytes");
            end(
                    Status.INVALID_ARGUMENT,
                    "the ConnectionSetupRequest is larger than " + bytesMax + " bytes");
            return;
        }
        Setup setup;
        try {
            setup = ConnectionMessages.readSetup(message);
        } catch (IOException e) {
            String reason = "the ConnectionSetupRequest cannot be read: " + firstLine(e);
            LoggedReason.BROKEN_SETUP.warn(connection, reason);
            end(Status.INVALID_ARGUMENT, reason);
            return;
        }
        if (!connection.lasting().resize(GrpcConnection.BYTES + setup.bytes())) {
            call.close(connection.overloaded(connection.lasting()));
            return;
        }
        setUp = true;
        call.last();
        deadline.cancel(false);
        connection.handleSetup(setup, call);
    }

    private void acknowledge(Payload message) {
        try {
            connection
                    .outbound()
                    .handleAcknowledgement(ConnectionMessages.readAck(message), message);
        } catch (IOException _) {
            LoggedReason.BROKEN_ACK.warn(
                    connection, message + ": its body is not a valid JSON object");
        }
    }

    private void end(Status status, String reason) {
        call.close(status.withDescription(reason));
    }

    /**
     * Returns the first line of a parser error, without the position details that only programmers
     * understand.
     */
    private static String firstLine(IOException e) {
        String message =
                e instanceof JacksonException broken ? broken.getOriginalMessage() : e.getMessage();
        return String.valueOf(message).lines().findFirst().orElse("");
    }
}
