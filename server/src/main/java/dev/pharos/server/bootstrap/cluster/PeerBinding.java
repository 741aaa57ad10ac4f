package dev.pharos.server.bootstrap.cluster;

import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * Announced and bound address of a node for its peers.
 *
 * @param address address under which peers know this node
 * @param bind address on which it listens for peers
 */
public record PeerBinding(NodeAddress address, InetSocketAddress bind) {
    /**
     * Finds the node's own entry in the list of nodes, because it may set another port for peers.
     * This runs before any peer can be asked, so it compares addresses with those of this machine.
     * Blocks during name lookups.
     *
     * @param announced announced address, used when the list has no entry
     */
    public static PeerBinding of(MembershipPlan plan, SeedNodes seeds, NodeAddress announced) {
        Optional<SeedNode> line = findEntry(seeds, announced);
        int port =
                line.map(seed -> seed.peerPort(plan.portOffset()))
                        .orElse(announced.port() + plan.portOffset());
        return new PeerBinding(
                line.map(SeedNode::address).orElse(announced), bind(plan, line, port));
    }

    /**
     * Finds the entry with the announced address, or with its port at an address of this machine.
     */
    public static Optional<SeedNode> findEntry(SeedNodes seeds, NodeAddress announced) {
        return seeds.find(announced)
                .or(
                        () ->
                                seeds.seeds().stream()
                                        .filter(e -> e.address().port() == announced.port())
                                        .filter(e -> isHere(e.address().host()))
                                        .findFirst());
    }

    /**
     * Returns the listen address; the loopback address is enough when the list names this node by
     * it.
     */
    private static InetSocketAddress bind(MembershipPlan plan, Optional<SeedNode> line, int port) {
        if (!plan.bound().isEmpty()) {
            return new InetSocketAddress(plan.bound(), port);
        }
        return line.filter(SeedNode::isLoopback)
                .map(seed -> new InetSocketAddress(seed.address().host(), port))
                .orElseGet(() -> new InetSocketAddress(port));
    }

    private static boolean isHere(String host) {
        try {
            for (InetAddress address : InetAddress.getAllByName(host)) {
                if (NetworkInterface.getByInetAddress(address) != null
                        || address.isLoopbackAddress()) {
                    return true;
                }
            }
            return false;
        } catch (UnknownHostException | SocketException _) {
            return false;
        }
    }

    /** Returns whether other machines can connect. */
    boolean isOpen() {
        return bind.getAddress() == null || !bind.getAddress().isLoopbackAddress();
    }
}
