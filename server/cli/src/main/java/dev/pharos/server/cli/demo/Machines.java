package dev.pharos.server.cli.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The addresses of the shop's processes. Each process registers its own address on loopback, as if
 * it had its own machine. The registry then sees the {@link Relay} as a proxy that they all share.
 */
final class Machines {
    private static final String PREFIX = "127.0.1.";
    private static final Pattern SHOP = Pattern.compile(Pattern.quote(PREFIX) + "[1-9]");
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** Linux has all addresses of 127.0.0.0/8, but macOS has only 127.0.0.1. */
    private static final boolean EXIST = canListenAt(InetAddress.ofLiteral(ip(1)));

    private Machines() {}

    /** Returns the address that a process registers. The numbers begin with 1. */
    static String ip(int number) {
        return PREFIX + number;
    }

    /**
     * Returns where an instance with this address really listens. Returns empty for a foreign
     * address, because the shop calls only this machine, whatever the user registers.
     */
    static Optional<InetAddress> locate(String ip) {
        if (SHOP.matcher(ip).matches()) {
            return Optional.of(EXIST ? InetAddress.ofLiteral(ip) : LOOPBACK);
        }
        return ip.equals("127.0.0.1") ? Optional.of(LOOPBACK) : Optional.empty();
    }

    private static boolean canListenAt(InetAddress address) {
        try (var _ = new ServerSocket(0, 0, address)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
