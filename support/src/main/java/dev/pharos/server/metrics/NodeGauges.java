package dev.pharos.server.metrics;

import dev.pharos.server.spi.link.LinkStatus;
import java.util.List;
import java.util.Map;

/**
 * The gauges of a node, which are computed only when metrics are requested. An unavailable number
 * is {@link Double#NaN}.
 *
 * @param connections the number of gRPC connections
 * @param nodes all nodes of the cluster, including this node
 * @param memory the memory usage of each kind of state that has a limit
 * @param links the links to other servers that this node runs, by their names
 */
public record NodeGauges(
        Naming naming,
        Config config,
        int connections,
        List<Node> nodes,
        List<Memory> memory,
        Health health,
        Map<String, LinkStatus> links) {

    /**
     * The gauges for services.
     *
     * @param addresses the number of addresses that send heartbeats over HTTP
     * @param publishers the number of gRPC connections that can register instances
     */
    public record Naming(
            int services,
            int instances,
            Subscriptions subscriptions,
            double addresses,
            int publishers) {}

    /**
     * The number of service subscriptions. {@code udp} counts the subscriptions that get their
     * pushes over UDP.
     */
    public record Subscriptions(double all, int udp) {}

    /**
     * The gauges for configurations.
     *
     * @param revision the revision of the latest change
     */
    public record Config(int configs, int longPolls, long revision) {}

    /**
     * The health of this node.
     *
     * @param isWritable whether the node accepts all durable writes
     * @param findings the code of each problem that the node currently reports to the operator. A
     *     code appears several times if the same problem occurs in several places.
     */
    public record Health(boolean isWritable, List<String> findings) {}

    /**
     * The memory usage of one kind of data, such as configurations or instances, in bytes.
     *
     * @param state the name of that kind, which is used as a label
     */
    public record Memory(String state, long used, long limit) {}

    /**
     * The status of a node, as this node sees it.
     *
     * @param role the node's role in the Raft group
     * @param term the node's last known Raft term
     * @param applied the index of the last log entry that the node is known to have applied
     */
    public record Node(
            String address,
            boolean isSelf,
            boolean isUp,
            String role,
            double term,
            double applied) {}
}
