package dev.pharos.server.cluster.transport;

import dev.pharos.server.spi.NodeAddress;

/**
 * Address at which another node is expected.
 *
 * @param entry address of the node in the seed list
 * @param peerPort port for nodes, on the same host
 */
public record PeerTarget(NodeAddress entry, int peerPort) {
    NodeAddress socket() {
        return new NodeAddress(entry.host(), peerPort);
    }
}
