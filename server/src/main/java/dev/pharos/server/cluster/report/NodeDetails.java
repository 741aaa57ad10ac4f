package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.NamingFields;
import java.util.List;

/**
 * The part of a {@link NodeReport} that was added after release 0.3.0. Older nodes neither send nor
 * read it.
 *
 * @param isServing whether the node has opened its ports for clients
 * @param grpcUnreached the members whose gRPC port the node cannot reach
 */
public record NodeDetails(StoreReport store, boolean isServing, List<NodeId> grpcUnreached) {
    public NodeDetails {
        grpcUnreached = List.copyOf(grpcUnreached);
    }

    NodeDetails withoutCounters() {
        return new NodeDetails(store.withoutCounters(), isServing, grpcUnreached);
    }

    static void write(ByteWriter out, NodeDetails details) {
        details.store.write(out);
        out.flag(details.isServing);
        out.each(details.grpcUnreached, NamingFields::node);
    }

    static NodeDetails read(ByteReader in) {
        return new NodeDetails(StoreReport.read(in), in.flag(), in.each(NamingFields::node));
    }
}
