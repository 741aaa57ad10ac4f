package dev.pharos.server.push;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ClientDirectory.PendingListener;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * This node's clients that may be listeners, but have not said so yet. Some SDKs repeat their
 * listen requests only minutes after a reconnect. Thread-safe and non-blocking.
 */
public final class PendingListeners {
    /** A new application listens within this time, so only later clients are reported. */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(10);

    /** Beyond this number of entries, a client is forgotten when it disconnects. */
    private static final int KEPT_MAX = 10_000;

    private static final int NAMED_MAX = 5;

    private final NodeRuntime runtime;
    private final Map<String, Entry> byConnection = new ConcurrentHashMap<>();

    private record Entry(
            PendingListener listener, long sinceNanos, Duration delay, boolean hasRead) {}

    PendingListeners(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    /** Records a new connection of a client that may wait for {@code delay} before it listens. */
    public void connected(Subscriber client, Namespace namespace, Duration delay) {
        var listener = new PendingListener(client.brief(), namespace, false);
        byConnection.put(client.id(), new Entry(listener, runtime.nanos(), delay, false));
    }

    public void read(String connection) {
        byConnection.computeIfPresent(
                connection, (_, one) -> new Entry(one.listener, one.sinceNanos, one.delay, true));
    }

    public void listened(String connection) {
        byConnection.remove(connection);
    }

    /** Keeps a client that has read nothing, because its contents are from another connection. */
    public void disconnected(String connection) {
        boolean isFull = byConnection.size() > KEPT_MAX;
        byConnection.computeIfPresent(
                connection,
                (_, one) -> {
                    var gone =
                            new PendingListener(
                                    one.listener.client(), one.listener.namespace(), true);
                    return one.hasRead || isFull
                            ? null
                            : new Entry(gone, one.sinceNanos, one.delay, false);
                });
    }

    public List<PendingListener> now() {
        return olderThan(Duration.ZERO);
    }

    public boolean isEmpty() {
        return byConnection.isEmpty();
    }

    private List<PendingListener> olderThan(Duration age) {
        long now = runtime.nanos();
        byConnection.values().removeIf(one -> now - one.sinceNanos >= one.delay.toNanos());
        return byConnection.values().stream()
                .filter(one -> now - one.sinceNanos >= age.toNanos())
                .map(Entry::listener)
                .toList();
    }

    /** Returns the finding about the connected clients, if there are any. */
    public List<Finding> findings() {
        List<String> addresses =
                olderThan(REPORTED_AFTER).stream()
                        .filter(one -> !one.isGone())
                        .map(one -> one.client().ip())
                        .sorted()
                        .toList();
        if (addresses.isEmpty()) {
            return List.of();
        }
        Phrase named = Phrase.list(addresses.stream().distinct().limit(NAMED_MAX).toList());
        return List.of(
                FindingKind.LISTENERS_PENDING
                        .at(new Phrase("clients"))
                        .with("count", addresses.size())
                        .with("addresses", named));
    }
}
