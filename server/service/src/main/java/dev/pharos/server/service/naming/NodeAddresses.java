package dev.pharos.server.service.naming;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the last known address of every node that this node has seen since it started. The
 * events of an instance can name a node that has left the cluster, and {@link ClusterView} no
 * longer knows the address of such a node.
 *
 * <p>The class is thread-safe.
 */
public final class NodeAddresses {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final NodeRuntime runtime;
    private final ClusterView view;
    private final Map<NodeId, NodeAddress> seen = new ConcurrentHashMap<>();

    public NodeAddresses(NodeRuntime runtime, ClusterView view) {
        this.runtime = runtime;
        this.view = view;
    }

    /** Starts polling the node list, because the cluster view sends no change notifications. */
    public void start() {
        note();
        runtime.every(INTERVAL, runtime.tasks(), this::note);
    }

    private void note() {
        for (ClusterView.Node node : view.recent().nodes()) {
            node.id().ifPresent(id -> seen.put(id, node.address()));
        }
    }

    /** Returns the address of a node, or its id if this node has never seen it. */
    String nameOf(NodeId node) {
        return view.now()
                .find(node)
                .map(ClusterView.Node::address)
                .or(() -> Optional.ofNullable(seen.get(node)))
                .map(NodeAddress::toString)
                .orElse(node.value());
    }
}
