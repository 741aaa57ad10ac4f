package dev.pharos.server.bootstrap.ports;

import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Determines the address that this node announces to other nodes and clients. */
public final class HostAddressDetector {
    private static final String LOCAL = "127.0.0.1";

    private HostAddressDetector() {}

    /**
     * Returns the address that this node announces. If the settings name no such address, the
     * listen address is used. If the node listens on all addresses, the machine's first
     * non-loopback IPv4 address is used.
     */
    static String announcedAddress(Settings settings) {
        String announced = settings.of(SettingKeys.ANNOUNCED_ADDRESS);
        return announced.isEmpty()
                ? listenAddress(settings).orElseGet(HostAddressDetector::detected)
                : announced;
    }

    /** Returns the address that the node listens on, or empty if it listens on all addresses. */
    public static Optional<String> listenAddress(Settings settings) {
        String bound = settings.of(SettingKeys.LISTEN_ADDRESS);
        return List.of("", "0.0.0.0", "::").contains(bound) ? Optional.empty() : Optional.of(bound);
    }

    /**
     * Returns a warning if the announced host name cannot be resolved on this machine. Blocks
     * during the lookup.
     *
     * <p>The node starts anyway, because a container's name may resolve only after the container is
     * ready.
     */
    public static Optional<String> warning(Settings settings) {
        String announced = settings.of(SettingKeys.ANNOUNCED_ADDRESS);
        try {
            InetAddress.getByName(announced);
            return Optional.empty();
        } catch (UnknownHostException _) {
            return Optional.of(
                    SettingKeys.ANNOUNCED_ADDRESS
                            + ": "
                            + announced
                            + " cannot be resolved on this machine, but other nodes and clients use"
                            + " it to reach this node (expected: an address or host name of this"
                            + " node)");
        }
    }

    private static String detected() {
        try {
            return NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(Inet4Address.class::isInstance)
                    .filter(one -> !one.isLoopbackAddress() && !one.isLinkLocalAddress())
                    .map(InetAddress::getHostAddress)
                    .findFirst()
                    .orElse(LOCAL);
        } catch (SocketException _) {
            return LOCAL;
        }
    }
}
