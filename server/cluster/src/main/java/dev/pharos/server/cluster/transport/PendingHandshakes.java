package dev.pharos.server.cluster.transport;

import io.netty.channel.Channel;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tracks the connections that have not authenticated yet. Their number is limited, so that they
 * cannot keep real members from connecting.
 *
 * <p>A new connection is always admitted, and an old connection is closed if the limit is reached.
 * A real node authenticates almost immediately, so the oldest connection is the least likely to be
 * a real node. If one address has too many connections, the oldest connection from that address is
 * closed. If the total is too high, connections from unexpected addresses are closed first.
 *
 * <p>Thread-safe.
 */
final class PendingHandshakes {
    static final int WAITING_MAX = 64;
    static final int WAITING_OF_ADDRESS_MAX = 16;

    private final Predicate<InetAddress> expected;
    private final Map<Channel, InetAddress> waiting = new LinkedHashMap<>();

    /**
     * Creates an empty set of connections. {@code expected} tests whether an IP address belongs to
     * a known node.
     */
    PendingHandshakes(Predicate<InetAddress> expected) {
        this.expected = expected;
    }

    /** Adds a connection. This may close an older connection to make room. */
    void add(Channel channel, InetAddress from) {
        Optional<Channel> replaced = Optional.empty();
        synchronized (waiting) {
            if (count(from) >= WAITING_OF_ADDRESS_MAX) {
                replaced = oldest(from::equals);
            } else if (waiting.size() >= WAITING_MAX) {
                replaced = oldest(expected.negate()).or(() -> oldest(_ -> true));
            }
            replaced.ifPresent(waiting::remove);
            waiting.put(channel, from);
        }
        if (replaced.isPresent()) {
            var _ = replaced.get().close();
        }
    }

    /** Removes a connection that has authenticated or has been closed. */
    void remove(Channel channel) {
        synchronized (waiting) {
            waiting.remove(channel);
        }
    }

    private long count(InetAddress from) {
        return waiting.values().stream().filter(from::equals).count();
    }

    private Optional<Channel> oldest(Predicate<InetAddress> among) {
        return waiting.entrySet().stream()
                .filter(one -> among.test(one.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
