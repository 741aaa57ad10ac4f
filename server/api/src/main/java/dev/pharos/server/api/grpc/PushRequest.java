package dev.pharos.server.api.grpc;

import java.time.Duration;

/**
 * A request that the server sends to a client, and that the client must acknowledge.
 *
 * <p>After a push is written, either {@link #acknowledged} or {@link #missing} is called once.
 * Neither is called if a later push with the same key replaced this push, if the push is too long
 * for clients, or if the connection has ended.
 *
 * <p>{@link #key} runs on the thread that offers the push. The other methods run on the event loop
 * of the connection. No method may block.
 */
public interface PushRequest {
    /**
     * Returns a key that identifies what the push is about. A later push with an equal key replaces
     * a waiting push.
     */
    Object key();

    /**
     * Returns the approximate length of the message in bytes. It may return 0 for a small message.
     */
    default int approximateLength() {
        return 0;
    }

    /**
     * Returns how long the next push with the same key must wait. The pause starts when the client
     * acknowledges this push, or when the acknowledgement times out.
     */
    default Duration pause() {
        return Duration.ZERO;
    }

    /**
     * Creates the message. This is called just before the write, so that the message has the newest
     * data.
     */
    Payload payload(String requestId);

    /** Returns whether the client's response may be twice as long as a message to a client. */
    default boolean hasLongResponse() {
        return false;
    }

    /** Called with the client's positive response, just before {@link #acknowledged}. */
    default void responded(Payload response) {}

    /** Called when the client has acknowledged the push. */
    default void acknowledged() {}

    /**
     * Called when the client has rejected the push, or has not acknowledged it in time. The push
     * should then be retried with the current data.
     */
    default void missing() {}
}
