package dev.pharos.server.cluster.transport;

import dev.pharos.server.metrics.PeerMeter;
import dev.pharos.server.spi.NodeRuntime;
import java.util.function.Supplier;

/**
 * The components that all connections of this node share.
 *
 * @param self supplies this node's current handshake
 */
record PeerContext(
        NodeRuntime runtime,
        PeerSettings settings,
        ClusterSecret secret,
        PeerMeter meter,
        Supplier<Handshake> self) {}
