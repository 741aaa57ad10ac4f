package dev.pharos.server.api.dns;

import io.netty.util.NetUtil;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name that an SRV or NS record points to.
 *
 * <p>An IP address is encoded in a name such as {@code 0a000005.ip-address.nacos}. Such a name
 * still resolves after its instance is gone, which matters while clients have the record in their
 * cache.
 *
 * @param address the IP address, or empty for a host name that other DNS servers resolve
 */
record Target(String name, Optional<byte[]> address) {
    /** The parent label of the names that encode an IP address. */
    static final String PARENT = "ip-address";

    private static final int NAME_MAX = 253;
    private static final Pattern HOST = Pattern.compile("[\\w-]{1,63}(\\.[\\w-]{1,63})*");
    private static final Pattern HEX = Pattern.compile("[0-9a-f]{8}|[0-9a-f]{32}");

    /**
     * Returns the target for a host. The result is empty if the host is neither an IP address nor a
     * valid host name.
     */
    static Optional<Target> of(String host, String zone) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            String name = HexFormat.of().formatHex(address) + "." + PARENT + "." + zone;
            return Optional.of(new Target(name, Optional.of(address)));
        }
        String name = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        return name.length() <= NAME_MAX && HOST.matcher(name).matches()
                ? Optional.of(new Target(name.toLowerCase(Locale.ROOT), Optional.empty()))
                : Optional.empty();
    }

    /** Decodes the IP address from a label below {@link #PARENT}. */
    static Optional<byte[]> addressOf(String label) {
        return HEX.matcher(label).matches()
                ? Optional.of(HexFormat.of().parseHex(label))
                : Optional.empty();
    }
}
