package dev.pharos.server.api.json;

import dev.pharos.server.spi.NodeAddress;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Parses the IP addresses that clients and proxies send. Host names are never resolved. */
public final class IpAddressParser {
    private static final Pattern V4 =
            Pattern.compile("([0-9]{1,3}(?:[.][0-9]{1,3}){3})(?::[0-9]+)?");
    private static final Pattern V6 = Pattern.compile("([0-9A-Fa-f.]*:[0-9A-Fa-f:.]*)");
    private static final Pattern V6_WITH_PORT = Pattern.compile("\\[([0-9A-Fa-f:.]+)](?::[0-9]+)?");

    private IpAddressParser() {}

    /**
     * Parses an IP address with an optional port, and returns the address without the port. The
     * result is empty for any other text.
     */
    public static Optional<String> parse(String text) {
        String stripped = text.strip();
        for (Pattern pattern : new Pattern[] {V4, V6_WITH_PORT, V6}) {
            var matcher = pattern.matcher(stripped);
            if (matcher.matches()) {
                return Optional.of(matcher.group(1)).filter(IpAddressParser::isAddress);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the address of an HTTP client. As in Nacos 2.5.1, this is the first address in the
     * proxy headers, or else the address of the socket. Header values that are not IP addresses are
     * ignored, because a client can send any text.
     *
     * @param headers a function that returns the value of a header
     */
    public static String clientAddress(Function<String, Optional<String>> headers, String socket) {
        return headers.apply("X-Forwarded-For")
                .flatMap(IpAddressParser::firstIn)
                .or(() -> headers.apply("X-Real-IP").flatMap(IpAddressParser::firstIn))
                .orElse(socket);
    }

    /**
     * Returns the address that an SDK reports for itself, or else the address of its socket. A
     * loopback address from another machine is ignored. The Java client reports 127.0.0.1 if its
     * machine has only IPv6.
     */
    public static String reportedAddress(String reported, String socket) {
        return parse(reported).map(ip -> reachable(ip, socket)).orElse(socket);
    }

    /** Replaces a loopback address from another machine by the address of the socket. */
    public static String reachable(String reported, String socket) {
        return parse(reported).filter(IpAddressParser::isLoopback).isPresent()
                        && !isLoopback(socket)
                ? socket
                : reported;
    }

    private static boolean isLoopback(String ip) {
        return new NodeAddress(ip, 0).isLoopback();
    }

    private static Optional<String> firstIn(String list) {
        return Arrays.stream(list.split(",", -1))
                .flatMap(value -> parse(value).stream())
                .findFirst();
    }

    private static boolean isAddress(String literal) {
        try {
            return InetAddress.ofLiteral(literal) != null;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
