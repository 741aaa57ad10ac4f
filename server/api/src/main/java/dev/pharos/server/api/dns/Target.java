package dev.pharos.server.api.dns;

import io.netty.util.NetUtil;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name that an SRV or NS record points to.
 *
 * <p>These records cannot point to an IP address, so the address is encoded in a name such as
 * {@code 0a000005.ip-address.nacos}. The server resolves such a name even after its instance is
 * deregistered, because clients may still have a cached SRV record that points to the name.
 *
 * @param address the IP address, or empty for a host name that other DNS servers resolve
 */
record Target(String name, Optional<byte[]> address) {
    /**
     * The DNS label that follows an encoded IP address, as in {@code 0a000005.ip-address.nacos}.
     */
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

    /**
     * Decodes an IP address from its hexadecimal label, such as {@code 0a000005}. The result is
     * empty for any other label.
     */
    static Optional<byte[]> addressOf(String label) {
        return HEX.matcher(label).matches()
                ? Optional.of(HexFormat.of().parseHex(label))
                : Optional.empty();
    }
}
