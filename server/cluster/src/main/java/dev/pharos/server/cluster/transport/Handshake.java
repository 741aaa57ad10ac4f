package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.spi.NodeAddress;
import java.util.Optional;

/**
 * The first message on a connection, with which a node announces its identity and its address.
 *
 * @param boot a random number that the process chooses at each start
 * @param cluster the id of the node's cluster, or empty if the node does not belong to a cluster
 *     yet
 * @param address the HTTP address that the node announces
 */
public record Handshake(
        NodeId id,
        long boot,
        Optional<String> cluster,
        NodeAddress address,
        int grpcPort,
        int peerPort) {
    static final Format<Handshake> FORMAT = Handshake::fields;

    /** Returns a copy of this handshake with the given cluster id. */
    Handshake withCluster(Optional<String> clusterId) {
        return new Handshake(id, boot, clusterId, address, grpcPort, peerPort);
    }

    /** Returns whether both handshakes come from the same process. */
    public boolean isSameRun(Handshake other) {
        return boot == other.boot && id.equals(other.id);
    }

    /**
     * Returns whether the other handshake comes from a different process with the same node id.
     * This happens when a data folder was copied.
     */
    public boolean isCopyOf(Handshake other) {
        return boot != other.boot && id.equals(other.id);
    }

    /**
     * Returns whether the two nodes belong to different clusters. Returns false if either node has
     * no cluster.
     */
    boolean isOfOtherCluster(Handshake other) {
        return cluster.isPresent() && other.cluster.isPresent() && !cluster.equals(other.cluster);
    }

    private static Handshake fields(Fields<Handshake> io) {
        return new Handshake(
                io.field(Handshake::id, NamingFields.NODE),
                io.int64(Handshake::boot),
                io.optional(Handshake::cluster, Formats.TEXT),
                io.field(Handshake::address, NamingFields.NODE_ADDRESS),
                io.int32(Handshake::grpcPort),
                io.int32(Handshake::peerPort));
    }
}
