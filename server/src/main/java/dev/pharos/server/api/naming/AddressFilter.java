package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.endpoint.Param;
import java.util.function.Predicate;

/**
 * Search for instances by their address. It is exact, so that 10.0.0.1 does not find 10.0.0.10.
 *
 * @param wanted an IP address or host, with or without a port; or its beginning, up to a dot or
 *     colon; empty for all
 */
public record AddressFilter(String wanted) implements Predicate<Instance.Address> {
    private static final String ABOUT =
            "IP, IP:port, or the beginning of an IP up to a dot or colon";

    public static final Param<AddressFilter> OPTIONAL =
            text("address").about(ABOUT).or("").map(AddressFilter::new);
    static final Param<AddressFilter> REQUIRED =
            text("address").about(ABOUT).required().map(AddressFilter::new);

    public AddressFilter {
        wanted = withoutBrackets(wanted);
    }

    @Override
    public boolean test(Instance.Address address) {
        String ip = withoutBrackets(address.ip());
        if (wanted.isEmpty() || wanted.equalsIgnoreCase(ip)) {
            return true;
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
