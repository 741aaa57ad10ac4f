package dev.pharos.server.spi.naming;

import dev.pharos.core.naming.Instance;
import dev.pharos.server.spi.NodeAddress;
import java.util.function.Predicate;

/**
 * Matches instances by their address. Only whole parts of an address match, so 10.0.0.1 does not
 * match 10.0.0.10.
 *
 * @param wanted an IP address or host name with an optional port, or a prefix that ends with a dot
 *     or a colon. An empty string matches all instances.
 */
public record AddressFilter(String wanted) implements Predicate<Instance.Address> {
    public AddressFilter {
        wanted = withoutBrackets(wanted);
    }

    @Override
    public boolean test(Instance.Address address) {
        String ip = withoutBrackets(address.ip());
        if (wanted.isEmpty() || wanted.equalsIgnoreCase(ip)) {
            return true;
        }
        if (isOtherSpelling(ip, address.port())) {
            return true;
        }
        // Compare the prefix first, which rejects most addresses without allocating a string. This
        // matters because a search of the instance events tests the address of every event.
        if (!wanted.regionMatches(true, 0, ip, 0, Math.min(wanted.length(), ip.length()))) {
            return false;
        }
        String whole = ip + ":" + address.port();
        boolean isBeginning = wanted.endsWith(".") || wanted.endsWith(":");
        return isBeginning
                ? whole.regionMatches(true, 0, wanted, 0, wanted.length())
                : whole.equalsIgnoreCase(wanted);
    }

    /** Compares whole addresses, with or without the port, if IPv6 is involved. */
    private boolean isOtherSpelling(String ip, int port) {
        boolean hasIpv6 = ip.indexOf(':') >= 0 || wanted.indexOf(':') != wanted.lastIndexOf(':');
        return hasIpv6 && new NodeAddress(ip, port).isNamedBy(wanted);
    }

    /** Removes brackets, because IPv6 addresses can be written with or without them. */
    private static String withoutBrackets(String address) {
        return address.replace("[", "").replace("]", "");
    }
}
