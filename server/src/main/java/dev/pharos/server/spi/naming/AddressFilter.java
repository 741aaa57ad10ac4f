package dev.pharos.server.spi.naming;

import dev.pharos.core.naming.Instance;
import java.util.function.Predicate;

/**
 * Search for instances by their address. It is exact, so that 10.0.0.1 does not find 10.0.0.10.
 *
 * @param wanted an IP address or host, with or without a port; or its beginning, up to a dot or
 *     colon; empty for all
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
        // Decides most addresses without a new string, as the search of events tests all of them.
        if (!wanted.regionMatches(true, 0, ip, 0, Math.min(wanted.length(), ip.length()))) {
            return false;
        }
        String whole = ip + ":" + address.port();
        boolean isBeginning = wanted.endsWith(".") || wanted.endsWith(":");
        return isBeginning
                ? whole.regionMatches(true, 0, wanted, 0, wanted.length())
                : whole.equalsIgnoreCase(wanted);
    }

    /** Addresses of IPv6 are written with and without them. */
    private static String withoutBrackets(String address) {
        return address.replace("[", "").replace("]", "");
    }
}
