package dev.pharos.server.bootstrap.node;

import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.spi.NodeRuntime;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of this node's network interfaces, and the address that it announces. The
 * interfaces are read again after a second, because addresses can change. Thread-safe.
 */
final class OwnAddresses {
    private static final long FRESH_MILLIS = 1_000;

    private final NodeRuntime runtime;
    private final Optional<InetAddress> announced;
    private volatile @Nullable Interfaces interfaces;

    private record Interfaces(Set<InetAddress> addresses, long readMillis) {}

    OwnAddresses(NodeRuntime runtime, String announcedHost) {
        this.runtime = runtime;
        this.announced = IpAddressParser.parse(announcedHost).map(InetAddress::ofLiteral);
    }

    boolean contains(InetAddress address) {
        long now = runtime.steadyMillis();
        Interfaces known = interfaces;
        if (known == null || now - known.readMillis() > FRESH_MILLIS) {
            known = new Interfaces(read(), now);
            interfaces = known;
        }
        return known.addresses().contains(address) || announced.filter(address::equals).isPresent();
    }

    private static Set<InetAddress> read() {
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .collect(Collectors.toSet());
        } catch (SocketException _) {
            return Set.of();
        }
    }
}
