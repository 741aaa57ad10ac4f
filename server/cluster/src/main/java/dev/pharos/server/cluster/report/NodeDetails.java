package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link NodeReport} that describes the store, the ports and the findings of a node.
 *
 * @param isServing whether the node has opened its ports for clients
 * @param grpcUnreached the members whose gRPC port the node cannot reach
 * @param findings the node's own findings. {@link NodeReport} writes them, after the other details.
 */
public record NodeDetails(
        StoreReport store,
        boolean isServing,
        List<NodeId> grpcUnreached,
        Optional<List<Finding>> findings) {
    public NodeDetails {
        grpcUnreached = List.copyOf(grpcUnreached);
    }

    /**
     * Leaves out the findings too, because their texts may contain durations that change every
     * second.
     */
    NodeDetails withoutCounters() {
        return new NodeDetails(store.withoutCounters(), isServing, grpcUnreached, Optional.empty());
    }

    NodeDetails withFindings(Optional<List<Finding>> shared) {
        return new NodeDetails(store, isServing, grpcUnreached, shared);
    }

    static NodeDetails fields(Fields<NodeDetails> io) {
        return new NodeDetails(
                io.field(NodeDetails::store, StoreReport::fields),
                io.flag(NodeDetails::isServing),
                io.list(NodeDetails::grpcUnreached, NamingFields.NODE),
                Optional.empty());
    }
}
