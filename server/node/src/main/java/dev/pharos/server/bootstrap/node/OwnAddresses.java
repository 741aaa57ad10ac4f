package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.spi.NodeRuntime;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * The addresses of this node's network interfaces, and the address that its settings announce.
 * Addresses can change, so a lookup has the interfaces read again in the background, at most once a
 * second. The class is thread-safe, and a lookup never blocks.
 */
final class OwnAddresses {
    private static final long FRESH_MILLIS = 1_000;

    private final NodeRuntime runtime;
    private final Optional<InetAddress> announced;
    private final AtomicLong readMillis;
    private volatile Set<InetAddress> ofInterfaces = read();

    OwnAddresses(NodeRuntime runtime, String announcedHost) {
        this.runtime = runtime;
        this.announced = IpAddressParser.parse(announcedHost).map(InetAddress::ofLiteral);
        this.readMillis = new AtomicLong(runtime.steadyMillis());
    }

    boolean contains(InetAddress address) {
        long now = runtime.steadyMillis();
        long last = readMillis.get();
        if (now - last > FRESH_MILLIS && readMillis.compareAndSet(last, now)) {
            runtime.tasks().execute(() -> ofInterfaces = read());
        }
        return ofInterfaces.contains(address) || announced.filter(address::equals).isPresent();
    }

    private static Set<InetAddress> read() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(OwnAddresses::leadsOutside)
                    .flatMap(NetworkInterface::inetAddresses)
                    .collect(Collectors.toSet());
        } catch (SocketException _) {
            return Set.of();
        }
    }

    /**
     * Leaves out the loopback device. Its further addresses are usually shared with other machines,
     * as the address of a load balancer is.
     */
    private static boolean leadsOutside(NetworkInterface device) {
        return device.inetAddresses().noneMatch(InetAddress::isLoopbackAddress);
    }
}
