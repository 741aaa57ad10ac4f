package dev.pharos.server.api.grpc;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/** A push whose outcome a test can await. */
final class RecordedPush implements PushRequest {
    final CompletableFuture<Long> writtenAtNanos = new CompletableFuture<>();
    final CompletableFuture<String> outcome = new CompletableFuture<>();
    volatile Runnable whenMade = () -> {};
    private final String key;
    private final String json;

    RecordedPush(String key, String json) {
        this.key = key;
        this.json = json;
    }

    @Override
    public String key() {
        return key;
    }

    @Override
    public int approximateLength() {
        return json.length();
    }

    @Override
    public Payload payload(String requestId) {
        whenMade.run();
        writtenAtNanos.complete(System.nanoTime());
        byte[] shared = json.getBytes(StandardCharsets.UTF_8);
        return Payload.request("NotifySubscriberRequest", requestId, shared);
    }

    @Override
    public void acknowledged() {
        outcome.complete("acknowledged");
    }

    @Override
    public void missing() {
        outcome.complete("missing");
    }
}
