package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Remembers the nodes whose process is known to have ended. The address and the name of a stopped
 * container disappear soon afterwards, and its silence would then look like a network partition.
 *
 * <p>Thread-safe. Times are milliseconds of the monotonic clock.
 */
final class StoppedPeers {
    private static final int REMEMBERED_MAX = 256;

    /** Other nodes may still process messages of a node for this long after it has stopped. */
    private static final Duration IN_TRANSIT = Duration.ofSeconds(2);

    private final SequencedMap<NodeId, Long> stoppedMillis = new LinkedHashMap<>();

    synchronized void add(NodeId node, long nowMillis) {
        stoppedMillis.putLast(node, nowMillis);
        if (stoppedMillis.size() > REMEMBERED_MAX) {
            stoppedMillis.pollFirstEntry();
        }
    }

    synchronized void remove(NodeId node) {
        stoppedMillis.remove(node);
    }

    /** Counts the node as running if another node has heard from it after its stop. */
    synchronized void heardElsewhere(NodeId node, long atMillis) {
        Long stopped = stoppedMillis.get(node);
        if (stopped != null && atMillis - stopped > IN_TRANSIT.toMillis()) {
            stoppedMillis.remove(node);
        }
    }

    synchronized boolean contains(NodeId node) {
        return stoppedMillis.containsKey(node);
    }
}
