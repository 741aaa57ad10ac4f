package dev.pharos.server.api.grpc;

/**
 * A push with a fixed message, such as a liveness check. The content of the response is ignored,
 * and the push is not retried.
 */
public record Notice(String key, Payload message) implements PushRequest {
    Notice(Payload message) {
        this(message.type(), message);
    }

    @Override
    public Payload payload(String requestId) {
        return Payload.request(message.type(), requestId, message.json());
    }
}
