package dev.pharos.server.spi;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The addresses that a node may send health checks and UDP pushes to. Clients choose these
 * addresses. So without this restriction, any client could make the node send traffic to any host.
 *
 * <p>The list consists of networks in CIDR notation, separated by commas. A leading {@code !}
 * excludes a network. The smallest network that contains an address decides whether it is allowed.
 * An address outside all listed networks is not allowed.
 */
public final class AllowedNetworks {
    /**
     * The default list. It allows every address except multicast and link-local addresses.
     * Link-local addresses are excluded because cloud providers serve credentials there.
     */
    public static final String STANDARD =
            "0.0.0.0/0,::/0,!169.254.0.0/16,!fe80::/10,!224.0.0.0/4,!ff00::/8";

    /**
     * The default for webhooks, which also excludes this machine and the metadata services of
     * clouds.
     */
    public static final String FOR_WEBHOOKS =
            STANDARD + ",!127.0.0.0/8,!::1,!100.100.100.200,!fd00:ec2::254";

    /** A list that allows only this machine. */
    public static final String LOOPBACK = "127.0.0.0/8,::1";

    private static final Comparator<Network> DECIDING_FIRST =
            Comparator.comparingInt(Network::prefixBits)
                    .reversed()
                    .thenComparing(Network::isAllowed);

    private final List<Network> networks;

    private record Network(InetAddress base, int prefixBits, boolean isAllowed) {
        static Network parse(String text) {
            boolean isExcluded = text.startsWith("!");
            String[] parts = text.substring(isExcluded ? 1 : 0).split("/", 2);
            // Require all four parts of an IPv4 address, because the JDK would read "10.1" as
            // 10.0.0.1.
            if (!parts[0].contains(":") && !parts[0].matches("\\d+(\\.\\d+){3}")) {
                throw new IllegalArgumentException("not an IP address: " + parts[0]);
            }
            InetAddress base = InetAddress.ofLiteral(parts[0]);
            int allBits = base.getAddress().length * Byte.SIZE;
            int prefixBits = parts.length == 1 ? allBits : Integer.parseInt(parts[1]);
            if (prefixBits < 0 || prefixBits > allBits) {
                throw new IllegalArgumentException("invalid prefix length: " + prefixBits);
            }
            return new Network(base, prefixBits, !isExcluded);
        }

        boolean contains(byte[] address) {
            byte[] own = base.getAddress();
            if (own.length != address.length) {
                return false;
            }
            int byteIndex = Arrays.mismatch(own, address);
            if (byteIndex < 0) {
                return true;
            }
            int differing = (own[byteIndex] ^ address[byteIndex]) << (Integer.SIZE - Byte.SIZE);
            return byteIndex * Byte.SIZE + Integer.numberOfLeadingZeros(differing) >= prefixBits;
        }
    }

    private AllowedNetworks(List<Network> networks) {
        this.networks = networks;
    }

    /**
     * Parses a list of networks. Throws an {@code IllegalArgumentException} if an entry is not a
     * valid network.
     */
    public static AllowedNetworks parse(String text) {
        return new AllowedNetworks(
                Arrays.stream(text.split("[,\\s]+", -1))
                        .filter(entry -> !entry.isEmpty())
                        .map(Network::parse)
                        .sorted(DECIDING_FIRST)
                        .toList());
    }

    /** Returns whether {@link #parse} accepts a list. */
    public static boolean isValid(String text) {
        try {
            parse(text);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /** Returns whether an entry with a leading {@code !} contains the address. */
    boolean excludes(InetAddress address) {
        byte[] bytes = address.getAddress();
        return networks.stream().anyMatch(one -> !one.isAllowed() && one.contains(bytes));
    }

    public boolean contains(InetAddress address) {
        byte[] bytes = address.getAddress();
        for (Network network : networks) {
            if (network.contains(bytes)) {
                return network.isAllowed();
            }
        }
        return false;
    }
}
