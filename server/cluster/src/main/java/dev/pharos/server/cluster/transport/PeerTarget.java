package dev.pharos.server.cluster.transport;

import dev.pharos.server.spi.NodeAddress;

/**
 * An address at which this node expects another node.
 *
 * @param entry the address of the node in the node list
 * @param peerPort the node's peer port, on the same host
 */
public record PeerTarget(NodeAddress entry, int peerPort) {
    NodeAddress socket() {
        return new NodeAddress(entry.host(), peerPort);
    }
}
