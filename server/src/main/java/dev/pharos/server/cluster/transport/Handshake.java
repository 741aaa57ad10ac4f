package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.spi.NodeAddress;
import java.util.Optional;

/**
 * First message on a connection: the node tells who and where it is.
 *
 * @param boot random number of the process, new at each start
 * @param cluster id of the node's cluster; absent before it belongs to one
 * @param address address at which the node says that it serves HTTP
 */
public record Handshake(
        NodeId id,
        long boot,
        Optional<String> cluster,
        NodeAddress address,
        int grpcPort,
        int peerPort) {
    /** Returns the handshake of the same node as a member of this cluster. */
    Handshake withCluster(String clusterId) {
        return new Handshake(id, boot, Optional.of(clusterId), address, grpcPort, peerPort);
    }

    /** Returns whether both are from the same process. */
    public boolean isSameRun(Handshake other) {
        return boot == other.boot && id.equals(other.id);
    }

    /**
     * Returns whether another process uses the same node id, as one has a copy of the other's data
     * folder.
     */
    public boolean isCopyOf(Handshake other) {
        return boot != other.boot && id.equals(other.id);
    }

    /** Returns whether both nodes belong to clusters, and to different ones. */
    boolean isOfOtherCluster(Handshake other) {
        return cluster.isPresent() && other.cluster.isPresent() && !cluster.equals(other.cluster);
    }

    void write(ByteWriter out) {
        out.text(id.value());
        out.int64(boot);
        out.optional(cluster, ByteWriter::text);
        out.text(address.host());
        out.int32(address.port());
        out.int32(grpcPort);
        out.int32(peerPort);
    }

    static Handshake read(ByteReader in) {
        return new Handshake(
                new NodeId(in.text()),
                in.int64(),
                in.optional(ByteReader::text),
                new NodeAddress(in.text(), in.int32()),
                in.int32(),
                in.int32());
    }
}
