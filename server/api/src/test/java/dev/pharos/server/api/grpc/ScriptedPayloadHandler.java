package dev.pharos.server.api.grpc;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Echoes, fails or waits, depending on the type of the request, and records connections. */
final class ScriptedPayloadHandler implements PayloadHandler {
    final Queue<GrpcConnection> connected = new ConcurrentLinkedQueue<>();
    final Queue<GrpcConnection> disconnected = new ConcurrentLinkedQueue<>();
    final Queue<Payload> asked = new ConcurrentLinkedQueue<>();
    volatile Consumer<GrpcConnection> onConnected = _ -> {};
    volatile Payload answer = RpcProbe.payload("FixedResponse", "{}");

    volatile CompletionStage<Payload> late = new CompletableFuture<>();

    @Override
    public Set<String> types() {
        return Set.of(
                "EchoRequest", "FixedRequest", "BrokenRequest", "FailingRequest", "LateRequest");
    }

    @Override
    public CompletionStage<Payload> request(GrpcConnection from, Payload request) {
        asked.add(request);
        return switch (request.type()) {
            case "EchoRequest" -> done(Payload.of("EchoResponse", request.json()));
            case "FixedRequest" -> done(answer);
            case "BrokenRequest" ->
                    throw RequestRefusedException.unparsable(request.type(), "no JSON");
            case "LateRequest" -> late;
            default -> CompletableFuture.failedFuture(new IllegalStateException("as scripted"));
        };
    }

    @Override
    public void connected(GrpcConnection connection) {
        connected.add(connection);
        onConnected.accept(connection);
    }

    @Override
    public void disconnected(GrpcConnection connection) {
        disconnected.add(connection);
    }

    GrpcConnection only() {
        return connected.element();
    }

    private static CompletionStage<Payload> done(Payload answer) {
        return CompletableFuture.completedFuture(answer);
    }
}
