package dev.pharos.server.bootstrap.ports;

import dev.pharos.core.model.IpAddresses;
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
import java.util.stream.Stream;

/** Determines the address that this node announces to other nodes and clients. */
public final class HostAddressDetector {

    private HostAddressDetector() {}

    /**
     * Returns the address that this node announces. If the settings name no such address, the
     * listen address is used. If the node listens on all addresses, an address of the machine is
     * {@linkplain #choose chosen}.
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
            return choose(
                    NetworkInterface.networkInterfaces()
                            .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                            .flatMap(NetworkInterface::inetAddresses));
        } catch (SocketException _) {
            return loopback();
        }
    }

    /** Returns the first IPv4 address that other machines can use, or else such an IPv6 address. */
    static String choose(Stream<InetAddress> addresses) {
        return addresses
                .filter(one -> !one.isLoopbackAddress() && !one.isLinkLocalAddress())
                .sorted(Comparator.comparing(one -> !(one instanceof Inet4Address)))
                .map(one -> IpAddresses.canonical(one.getHostAddress()))
                .findFirst()
                .orElseGet(HostAddressDetector::loopback);
    }

    /** Returns 127.0.0.1, or the loopback address of IPv6 on a machine that lacks 127.0.0.1. */
    public static String loopback() {
        return InetAddress.getLoopbackAddress().getHostAddress();
    }
}
