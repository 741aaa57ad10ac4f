package dev.pharos.server.metrics;

import java.util.List;

/**
 * Gauges of a node, computed only when metrics are requested. Unavailable numbers are {@link
 * Double#NaN}.
 *
 * @param connections number of gRPC connections
 * @param nodes all nodes of the cluster, including this one
 * @param memory usage of each kind of state that has a limit
 */
public record NodeGauges(
        Naming naming,
        Config config,
        int connections,
        List<Node> nodes,
        List<Memory> memory,
        Health health) {
    public NodeGauges {
        nodes = List.copyOf(nodes);
        memory = List.copyOf(memory);
    }

    /**
     * Gauges of services.
     *
     * @param addresses number of addresses that send heartbeats over HTTP
     * @param publishers number of gRPC connections that can register instances
     */
    public record Naming(
            int services,
            int instances,
            Subscriptions subscriptions,
            double addresses,
            int publishers) {}

    /** Number of service subscriptions; {@code udp} counts those that are pushed over UDP. */
    public record Subscriptions(double all, int udp) {}

    /**
     * Gauges of configurations.
     *
     * @param revision revision of the newest change
     */
    public record Config(int configs, int longPolls, long revision) {}

    /**
     * Health of this node.
     *
     * @param isWritable whether it accepts all durable writes
     * @param findings the code of each finding; a code occurs once for each place
     */
    public record Health(boolean isWritable, List<String> findings) {
        public Health {
            findings = List.copyOf(findings);
        }
    }

    /**
     * Memory usage of one kind of state. Unit: bytes.
     *
     * @param state name of the kind, used as label
     */
    public record Memory(String state, long used, long limit) {}

    /**
     * Status of a node as this node sees it.
     *
     * @param role role in the Raft group
     * @param term last known Raft term
     * @param applied index of the last log entry that it is known to have applied
     */
    public record Node(
            String address,
            boolean isSelf,
            boolean isUp,
            String role,
            double term,
            double applied) {}
}
