package dev.pharos.server.api.rpc;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.Fault;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.PushRequest;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.NameListener;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * Tells a client which services or configurations match the name pattern that it watches.
 * Thread-safe.
 *
 * <p>The client first gets the names that it does not know yet, in batches. Each batch waits until
 * the previous batch is acknowledged. Later changes are sent one by one. Whether a name exists is
 * looked up just before its message is sent, so the last message about a name is always correct.
 *
 * <p>An unacknowledged message is retried a few times. A change is dropped if all retries fail or
 * if too many changes are waiting. The client gets the dropped changes when it renews its
 * subscriptions, which it does every three minutes.
 *
 * @param <N> the type of the names, for services or for configurations
 */
final class PatternPushes<N> implements NameListener<N> {
    /** The maximum number of changes that are sent but not acknowledged. Further changes wait. */
    private static final int UNACKNOWLEDGED_MAX = 100;

    private static final int WAITING_MAX = 10_000;

    /** The delay before the first retry. It doubles with each further retry. */
    private static final Duration RETRY = Duration.ofSeconds(1);

    private static final int RETRIES_MAX = 6;

    private final PatternRpc<N> rpc;
    private final NameFormat<N> format;
    private final ConnectedClient client;
    private final Caller caller;
    private final String pattern;

    /**
     * The changed names that wait to be sent. The value is the number of failed attempts to send
     * the name.
     */
    private final SequencedMap<N, Integer> waiting = new LinkedHashMap<>();

    /** Counts the removed names until the client has acknowledged them. */
    private final BufferBudget.Holding removedNames;

    private int unacknowledged;
    private long sent;
    private volatile boolean isEnded;

    /**
     * Creates the notifier.
     *
     * @param pattern the pattern exactly as the client sent it, because the client expects the same
     *     text in the messages
     */
    PatternPushes(PatternRpc<N> rpc, RpcCall call, String pattern) {
        this.rpc = rpc;
        this.format = rpc.format();
        this.client = call.client();
        this.caller = call.caller();
        this.pattern = pattern;
        this.removedNames = client.holding();
    }

    /**
     * Sends the names that the client does not know yet, in batches.
     *
     * @param isFirst whether this is the first list of the subscription. The client expects an
     *     extra message that marks the end of the first list.
     */
    void list(List<N> names, boolean isFirst) {
        if (isFirst || !names.isEmpty()) {
            client.offer(new NameList(names, isFirst));
        }
    }

    /**
     * Reports the names that the client knows, but that no longer exist. Each name gets its own
     * message, because nacos-client 3.1 ignores removed names in a batch.
     *
     * @return the overload, if the node has no memory for the names. Nothing is sent then.
     */
    Optional<Fault> removed(List<N> names) {
        long bytes =
                names.stream()
                        .limit(WAITING_MAX + UNACKNOWLEDGED_MAX)
                        .mapToLong(name -> 2 * MemorySize.NODE + MemorySize.of(name.toString()))
                        .sum();
        if (!removedNames.resize(bytes)) {
            return Optional.of(removedNames.budget().overload());
        }
        names.forEach(this::changed);
        return Optional.empty();
    }

    @Override
    public void changed(N name) {
        send(name, 0);
    }

    @Override
    public void ended() {
        isEnded = true;
        removedNames.close();
    }

    private synchronized void send(N name, int attempts) {
        if (waiting.size() < WAITING_MAX) {
            waiting.putIfAbsent(name, attempts);
        }
        sendWaiting();
    }

    private synchronized void completed() {
        unacknowledged--;
        sendWaiting();
        if (unacknowledged == 0 && waiting.isEmpty()) {
            removedNames.resize(0);
        }
    }

    private void sendWaiting() {
        while (!isEnded && unacknowledged < UNACKNOWLEDGED_MAX && !waiting.isEmpty()) {
            Map.Entry<N, Integer> next = waiting.pollFirstEntry();
            unacknowledged++;
            sent++;
            client.offer(change(next.getKey(), next.getValue(), sent));
        }
    }

    private void retry(int attempts, Runnable send) {
        if (attempts < RETRIES_MAX) {
            rpc.runtime().after(RETRY.multipliedBy(1L << attempts), rpc.runtime().tasks(), send);
        }
    }

    private Payload message(String type, String requestId, Consumer<JsonWriter> members) {
        Consumer<JsonWriter> all = members.andThen(json -> json.text("module", format.module()));
        return Payload.request(format.messages() + type, requestId, JsonWriter.object(all));
    }

    private void writeName(JsonWriter json, N name, String changeMember) {
        String namespace = pattern.substring(0, pattern.indexOf(PatternRpc.SEPARATOR));
        json.text(format.keyMember(), format.write().apply(namespace, name))
                .text(changeMember, format.change(rpc.patterns().exists(caller, name)));
    }

    private PushRequest change(N name, int attempts, long number) {
        return new PushRequest() {
            // The key is unique, because the outbound queue replaces a waiting push with a newer
            // push that has the same key. A replaced push would count as unacknowledged forever.
            @Override
            public String key() {
                return format.messages() + ' ' + pattern + ' ' + number;
            }

            @Override
            public Payload payload(String requestId) {
                return message(
                        "ChangeNotifyRequest",
                        requestId,
                        json -> {
                            json.text("syncType", "FUZZY_WATCH_RESOURCE_CHANGED");
                            writeName(json, name, format.changeMember());
                        });
            }

            @Override
            public void acknowledged() {
                completed();
            }

            @Override
            public void missing() {
                completed();
                retry(attempts, () -> send(name, attempts + 1));
            }
        };
    }

    /**
     * Sends a list of matching names in batches. The first list of a subscription is followed by an
     * empty message that marks its end.
     */
    private final class NameList implements PushRequest {
        private final List<N> names;
        private final boolean isFirst;
        private final int batches;
        private int acknowledged;
        private int attempts;

        NameList(List<N> names, boolean isFirst) {
            this.names = names;
            this.isFirst = isFirst;
            this.batches = Math.ceilDiv(names.size(), format.batchMax());
        }

        @Override
        public String key() {
            return format.messages() + ' ' + pattern;
        }

        @Override
        public Payload payload(String requestId) {
            int from = Math.min(names.size(), acknowledged * format.batchMax());
            List<N> batch = names.subList(from, Math.min(names.size(), from + format.batchMax()));
            return message("SyncRequest", requestId, json -> write(json, batch));
        }

        private void write(JsonWriter json, List<N> batch) {
            json.text("syncType", type())
                    .text("groupKeyPattern", pattern)
                    .number("totalBatch", batches)
                    .number("currentBatch", acknowledged + 1L)
                    .objects("contexts", batch, (one, name) -> writeName(one, name, "changedType"));
        }

        private String type() {
            if (acknowledged == batches) {
                return "FINISH_FUZZY_WATCH_INIT_NOTIFY";
            }
            return isFirst ? "FUZZY_WATCH_INIT_NOTIFY" : "FUZZY_WATCH_DIFF_SYNC_NOTIFY";
        }

        @Override
        public void acknowledged() {
            attempts = 0;
            acknowledged++;
            if (acknowledged < batches || (acknowledged == batches && isFirst)) {
                send();
            }
        }

        @Override
        public void missing() {
            retry(attempts, this::send);
            attempts++;
        }

        private void send() {
            if (!isEnded) {
                client.offer(this);
            }
        }
    }
}
