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
import java.util.stream.Stream;

/**
 * The addresses that a node uses for its peers.
 *
 * @param address the address by which peers know this node
 * @param bind the address on which this node listens for peers
 */
public record PeerBinding(NodeAddress address, InetSocketAddress bind) {
    /**
     * Determines the addresses from this node's entry in the node list. The entry may set a custom
     * peer port.
     *
     * <p>{@link #findEntry} finds the entry without asking any peer, because no peer is connected
     * yet. Blocks during DNS lookups.
     */
    public static PeerBinding of(MembershipPlan plan, SeedNodes seeds) {
        NodeAddress announced = plan.announced();
        Optional<SeedNode> line = findEntry(seeds, announced);
        int port =
                line.map(seed -> seed.peerPort(plan.portOffset()))
                        .orElse(announced.port() + plan.portOffset());
        return new PeerBinding(
                line.map(SeedNode::address).orElse(announced), bind(plan, line, port));
    }

    /**
     * Finds this node's entry in the node list. An entry matches if it has the address that this
     * node announces. It also matches if it has the announced port and any IP address of this
     * machine.
     */
    public static Optional<SeedNode> findEntry(SeedNodes seeds, NodeAddress announced) {
        Stream<SeedNode> local =
                seeds.seeds().stream()
                        .filter(seed -> seed.address().port() == announced.port())
                        .filter(seed -> isHere(seed.address().host()));
        return seeds.find(announced).or(local::findFirst);
    }

    /**
     * Returns the address on which this node listens for peers. By default, it listens on all
     * interfaces. If its entry in the node list is a loopback address, the default is that address.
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

    /** Returns whether other machines can connect to the peer port. */
    boolean isOpen() {
        return bind.getAddress() == null || !bind.getAddress().isLoopbackAddress();
    }
}
