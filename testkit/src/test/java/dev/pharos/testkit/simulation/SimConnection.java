package dev.pharos.testkit.simulation;

import dev.pharos.core.contact.CloseDetails;
import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ClientId;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.spi.naming.ProviderConnections;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** A node's end of a gRPC connection, with the timing of the real gRPC server. */
final class SimConnection {
    /** After these silences, the server reports the connection, pings it, and closes it. */
    private static final long UNUSUAL_MILLIS = 7_000;

    private static final long IDLE_MILLIS = 20_000;
    private static final long DETECTION_MILLIS = 5_000;

    final SimNode node;
    final ClientId id;
    final String path;
    private final SimProvider provider;
    private final VirtualTime time;
    private boolean isOpen = true;
    private long heardMillis;
    private long askedMillis = Long.MAX_VALUE;
    private long answeredPingMillis = -1;

    SimConnection(SimProvider provider, SimNode node, String path, int port, VirtualTime time) {
        this.provider = provider;
        this.node = node;
        this.path = path;
        this.time = time;
        this.id = ClientId.connection(ClientId.connectionId(time.millis(), path, port));
        this.heardMillis = time.millis();
    }

    boolean isOpen() {
        return isOpen && node.isAlive();
    }

    long silentMillis() {
        return time.millis() - heardMillis;
    }

    void hear() {
        heardMillis = time.millis();
        askedMillis = Long.MAX_VALUE;
    }

    void close(ConnectionEnd end, boolean isByPeer) {
        if (isOpen()) {
            var details = new CloseDetails(isByPeer, provider.instance.ip());
            node.service().disconnect(id, end, details);
        }
        isOpen = false;
    }

    void checkSilence() {
        if (!node.isPaused() && silentMillis() >= IDLE_MILLIS) {
            askedMillis = Math.min(askedMillis, time.millis());
            if (time.millis() - askedMillis >= DETECTION_MILLIS) {
                close(ConnectionEnd.TIMED_OUT, false);
            }
        }
    }

    private void ping() {
        long sentMillis = time.millis();
        if (provider.answersOn(this)) {
            time.after(Duration.ofMillis(2), () -> answeredPingMillis = sentMillis);
        }
    }

    /** The open connections of one node. */
    record OfNode(SimNode node, List<SimConnection> all) implements ProviderConnections {
        @Override
        public Map<ClientId, Duration> findSilent() {
            return times(one -> one.silentMillis() > UNUSUAL_MILLIS, SimConnection::silentMillis);
        }

        @Override
        public Map<ClientId, Duration> ping(Set<ClientId> connections) {
            open(one -> connections.contains(one.id)).forEach(SimConnection::ping);
            return times(
                    one -> connections.contains(one.id) && one.answeredPingMillis >= 0,
                    one -> one.time.millis() - one.answeredPingMillis);
        }

        @Override
        public void closeReplaced(Collection<ClientId> connections) {
            open(one -> connections.contains(one.id))
                    .forEach(one -> one.close(ConnectionEnd.REPLACED, false));
        }

        private List<SimConnection> open(Predicate<SimConnection> test) {
            return all.stream()
                    .filter(one -> one.node == node && one.isOpen())
                    .filter(test)
                    .toList();
        }

        private Map<ClientId, Duration> times(
                Predicate<SimConnection> test, ToLongFunction<SimConnection> millis) {
            Map<ClientId, Duration> times = new TreeMap<>();
            open(test)
                    .forEach(one -> times.put(one.id, Duration.ofMillis(millis.applyAsLong(one))));
            return times;
        }
    }
}
