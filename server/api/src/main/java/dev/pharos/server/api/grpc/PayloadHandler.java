package dev.pharos.server.api.grpc;

import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Handles the payloads that the gRPC server receives.
 *
 * <p>All methods run on the event loop of the connection, so they must not block.
 */
public interface PayloadHandler {
    /**
     * Returns the request types that {@link #request} supports. The gRPC server calls this once
     * when it starts, and refuses all other types with the error code 302.
     */
    Set<String> types();

    /** Returns whether the server tells clients that it has MCP servers and agents. */
    default boolean servesAi() {
        return true;
    }

    /**
     * Handles a unary request on a connection that has been set up.
     *
     * <p>Some responses contain data that is also pushed, such as the instances of a service.
     * Create such a response before this method returns. Otherwise a push with newer data could
     * overtake the response, and the client would end up with the older data.
     *
     * <p>If this method throws or fails with a {@link RequestRefusedException}, the client gets an
     * {@code ErrorResponse} with the exception's code and message. Any other exception is logged
     * and sent with the code 500. Clients retry after every {@code ErrorResponse}. So if retrying
     * cannot help, report the error in the normal response type of the request.
     */
    CompletionStage<Payload> request(GrpcConnection from, Payload request);

    /**
     * Called when the gRPC server has no memory for a call on a connection that has been set up,
     * and refuses the call.
     */
    default void overloaded(GrpcConnection connection) {}

    /**
     * Called once when a client has set up its connection, before {@link #request} is called for
     * that connection.
     */
    void connected(GrpcConnection connection);

    /**
     * Called once when a connection ends, if {@link #connected} was called for it. Pushes that are
     * still waiting or unacknowledged are dropped without a callback.
     */
    void disconnected(GrpcConnection connection);
}
