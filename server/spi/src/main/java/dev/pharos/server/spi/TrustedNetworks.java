package dev.pharos.server.spi;

import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The networks whose callers can be served without a login.
 *
 * <p>The list has the format of {@link AllowedNetworks}. The word {@value #DEFAULT} stands for the
 * private networks, and for the addresses of this node and of the other members.
 */
public final class TrustedNetworks {
    public static final String DEFAULT = "default";

    /** Loopback, RFC 1918, shared (RFC 6598), unique local and link-local addresses. */
    private static final String PRIVATE =
            AllowedNetworks.LOOPBACK
                    + ",10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,100.64.0.0/10,fc00::/7"
                    + ",169.254.0.0/16,fe80::/10";

    private final AllowedNetworks listed;
    private final Predicate<InetAddress> isTrustedNode;

    /**
     * Parses a list. Throws an {@code IllegalArgumentException} if an entry is invalid.
     *
     * @param isNode tests whether an address belongs to this node or to another member
     */
    public TrustedNetworks(String text, Predicate<InetAddress> isNode) {
        List<String> entries = List.of(text.split("[,\\s]+", -1));
        this.listed =
                AllowedNetworks.parse(
                        entries.stream()
                                .map(entry -> entry.equals(DEFAULT) ? PRIVATE : entry)
                                .collect(Collectors.joining(",")));
        this.isTrustedNode = entries.contains(DEFAULT) ? isNode : _ -> false;
    }

    /** Returns whether the constructor accepts a list. */
    public static boolean isValid(String text) {
        try {
            var _ = new TrustedNetworks(text, _ -> false);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /** Returns whether an address is trusted. An exclusion also applies to a node's address. */
    public boolean contains(InetAddress address) {
        return listed.contains(address)
                || (!listed.excludes(address) && isTrustedNode.test(address));
    }
}
