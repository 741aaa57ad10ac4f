package dev.pharos.server.metrics;

import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.link.LinkStatus;
import dev.pharos.server.spi.login.RefusalCause;
import java.util.List;
import java.util.Map;

/**
 * The gauges of a node, which are computed only when metrics are requested. An unavailable number
 * is {@link Double#NaN}.
 *
 * @param connections the number of gRPC connections
 * @param isWritable whether the node accepts all durable writes
 * @param findings the code of each problem that the node currently reports to the operator. A code
 *     appears several times if the same problem occurs in several places.
 * @param memory the memory usage of each kind of state that has a limit
 * @param links the links to other servers that this node runs, by their names
 * @param lastBackupMillis the time of the last backup of this node, or 0 if none is known
 */
public record NodeGauges(
        Naming naming,
        Config config,
        int connections,
        ClusterView.Cluster cluster,
        List<Memory> memory,
        boolean isWritable,
        List<String> findings,
        Map<String, LinkStatus> links,
        List<RefusalCause.Count> refusals,
        long lastBackupMillis) {
    /**
     * The gauges for services.
     *
     * @param udpSubscriptions the part of {@code subscriptions} that gets its pushes over UDP
     * @param addresses the number of addresses that send heartbeats over HTTP
     * @param publishers the number of gRPC connections that can register instances
     * @param unconfirmed the part of {@code instances} that is unconfirmed
     */
    public record Naming(
            int services,
            int instances,
            double subscriptions,
            int udpSubscriptions,
            double addresses,
            int publishers,
            int unconfirmed) {}

    /**
     * The gauges for configurations.
     *
     * @param revision the revision of the latest change
     */
    public record Config(int configs, int longPolls, long revision) {}

    /**
     * The memory usage of one kind of data, such as configurations or instances, in bytes.
     *
     * @param state the name of that kind, which is used as a label
     */
    public record Memory(String state, long used, long limit) {}
}
