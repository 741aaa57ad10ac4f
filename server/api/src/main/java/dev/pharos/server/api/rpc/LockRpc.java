package dev.pharos.server.api.rpc;

import static dev.pharos.core.model.FaultException.invalid;

import dev.pharos.core.lock.LockName;
import dev.pharos.core.lock.LockOutcome;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.Notice;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.rpc.RpcCall.Answerer;
import dev.pharos.server.service.lock.LockClient;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Handles the lock requests of nacos-client 3.1.1 and 3.3.0. */
final class LockRpc implements Answerer {
    /**
     * If the renewal of a lock takes longer than this, the client is redirected to another node.
     * The value is longer than a normal leader election, and leaves the client time to try two more
     * nodes before its lock expires.
     */
    private static final Duration STUCK = Duration.ofSeconds(4);

    private final NodeRuntime runtime;
    private final LockService locks;
    private final Map<ConnectedClient, LockClient> clients = new ConcurrentHashMap<>();

    LockRpc(NodeRuntime runtime, LockService locks) {
        this.runtime = runtime;
        this.locks = locks;
    }

    /**
     * Returns the {@link LockClient} of a connection, and creates it on the first call.
     *
     * <p>Call this as soon as the client connects, not at its first lock request. The lock service
     * must know which locks are older than the connection, to detect requests that were delayed in
     * the network.
     */
    LockClient connect(ConnectedClient client) {
        return clients.computeIfAbsent(
                client,
                _ ->
                        locks.connect(
                                client::caller, (name, owner) -> client.offer(turn(name, owner))));
    }

    void disconnect(ConnectedClient client) {
        LockClient known = clients.remove(client);
        if (known != null) {
            locks.disconnect(known);
        }
    }

    @Override
    public CompletionStage<Payload> answer(RpcCall call) {
        JsonObject lock =
                call.json()
                        .object("lockInstance")
                        .orElseThrow(() -> invalid("lockInstance", "", new Phrase("a lock")));
        var claim =
                new LockService.Claim(
                        connect(call.client()),
                        new LockName(type(lock.text("lockType", "")), lock.text("key", "")),
                        lock.text("owner", ""));
        long millis = lock.number("expiredTime", -1);
        String operation = call.json().text("lockOperationEnum", "");
        CompletionStage<LockOutcome> done =
                switch (operation) {
                    case "ACQUIRE" -> locks.acquire(claim, millis, lock.number("waitTime", -1) > 0);
                    case "RENEW" -> moveIfStuck(call.client(), locks.renew(claim, millis));
                    case "RELEASE" -> locks.release(claim);
                    case "CANCEL_WAIT" -> locks.cancelWait(claim);
                    default ->
                            throw invalid(
                                    "lockOperationEnum",
                                    operation,
                                    new Phrase("ACQUIRE, RENEW, RELEASE or CANCEL_WAIT"));
                };
        return RpcResponses.result(done, call.withoutBody(), LockRpc::write);
    }

    /**
     * Asks the client to reconnect if the renewal of its lock hangs, because this node may be cut
     * off from the cluster. The client can then renew the lock on another node.
     *
     * <p>Clients with ephemeral instances are never asked, because they would lose their instances.
     */
    private <T> CompletionStage<T> moveIfStuck(ConnectedClient client, CompletionStage<T> renewal) {
        if (client.hasInstances()) {
            return renewal;
        }
        NodeRuntime.Timer timer =
                runtime.after(STUCK, runtime.tasks(), () -> client.reset(Optional.empty()));
        return renewal.whenComplete((_, _) -> timer.cancel());
    }

    /**
     * Writes the result of a lock operation in two formats. Clients up to 3.2 read {@code result},
     * and later clients read {@code lockResult}.
     */
    private static void write(JsonWriter json, LockOutcome outcome) {
        boolean success = outcome.denial().isEmpty();
        json.flag("result", success)
                .object(
                        "lockResult",
                        result ->
                                result.flag("success", success)
                                        .number("reentrantCount", outcome.count())
                                        .number("waitPosition", outcome.position())
                                        .text("errorMessage", outcome.denial().orElse(null)));
    }

    private static LockName.Type type(String name) {
        try {
            return LockName.Type.valueOf(name);
        } catch (IllegalArgumentException _) {
            throw invalid("lockType", name, new Phrase("NACOS_LOCK, REENTRANT or NON_REENTRANT"));
        }
    }

    /**
     * Returns the push that tells a waiting client that it may now try to acquire the lock. The
     * lock service repeats this push for as long as the lock is reserved for this client.
     */
    private static Notice turn(LockName name, String owner) {
        Consumer<JsonWriter> fields =
                json ->
                        json.text("lockKey", name.key())
                                .text("lockType", name.type().name())
                                .text("owner", owner.isEmpty() ? null : owner)
                                .text("notificationType", "AVAILABLE")
                                .text("module", "lock");
        return new Notice(
                "lock " + name, Payload.of("LockNotificationRequest", JsonWriter.object(fields)));
    }
}
