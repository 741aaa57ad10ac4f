package dev.pharos.server.api.console;

import dev.pharos.core.model.IpAddresses;

/** Sorts addresses numerically, so that 10.0.0.2 comes before 10.0.0.10. */
final class AddressOrder {
    private static final int DIGITS = 4;

    private AddressOrder() {}

    /** Returns the sort key of an address, in which each number is padded with leading zeros. */
    static String key(String spelling) {
        String address = IpAddresses.canonical(spelling);
        StringBuilder key = new StringBuilder();
        int start = 0;
        for (int i = 0; i <= address.length(); i++) {
            if (i == address.length() || address.charAt(i) == '.' || address.charAt(i) == ':') {
                key.repeat('0', Math.max(0, DIGITS - (i - start)))
                        .append(address, start, i)
                        .append('.');
                start = i + 1;
            }
        }
        return key.toString();
    }
}
