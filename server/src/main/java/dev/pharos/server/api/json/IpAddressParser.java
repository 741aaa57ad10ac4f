package dev.pharos.server.api.json;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses IP addresses as headers and clients write them. Host names are never looked up. */
public final class IpAddressParser {
    private static final Pattern V4 =
            Pattern.compile("([0-9]{1,3}(?:[.][0-9]{1,3}){3})(?::[0-9]+)?");
    private static final Pattern V6 = Pattern.compile("([0-9A-Fa-f.]*:[0-9A-Fa-f:.]*)");
    private static final Pattern V6_WITH_PORT = Pattern.compile("\\[([0-9A-Fa-f:.]+)](?::[0-9]+)?");

    private IpAddressParser() {}

    /** Returns the address that a text consists of, without its port; empty for anything else. */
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
     * Returns the address of an HTTP client: the first one that a proxy names, else that of the
     * socket. Source: Nacos 2.5.1. Anything but an address is ignored in these headers, since
     * clients can send them.
     *
     * @param headers returns the value of a header
     */
    public static String clientAddress(Function<String, Optional<String>> headers, String socket) {
        return Stream.of("X-Forwarded-For", "X-Real-IP")
                .flatMap(name -> headers.apply(name).stream())
                .flatMap(value -> Arrays.stream(value.split(",", -1)))
                .flatMap(value -> parse(value).stream())
                .findFirst()
                .orElse(socket);
    }

    private static boolean isAddress(String literal) {
        try {
            return InetAddress.ofLiteral(literal) != null;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
