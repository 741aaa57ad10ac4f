package dev.pharos.core.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compares IP addresses whose spellings may differ. For example, Java prints {@code ::1} as {@code
 * 0:0:0:0:0:0:0:1}. This class has its own parser, because {@code core} may not use {@code
 * java.net}.
 */
public final class IpAddresses {
    private static final int GROUPS = 8;
    private static final int LENGTH_MAX = 45;
    private static final List<Integer> MAPPED_IPV4 = List.of(0, 0, 0, 0, 0, 0xffff);
    private static final Pattern GROUP = Pattern.compile("[0-9a-fA-F]{1,4}");
    private static final Pattern IPV4 =
            Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)");

    private IpAddresses() {}

    /** Returns whether two texts are equal, or are spellings of one IP address. */
    public static boolean same(String one, String other) {
        return one.equals(other) || canonical(one).equals(canonical(other));
    }

    /** Returns whether an address, as Java prints it, is the address of {@code localhost}. */
    public static boolean isLocalhost(String address) {
        return address.equals("127.0.0.1") || address.equals("0:0:0:0:0:0:0:1");
    }

    /** Returns {@code HOST:PORT} as a URL needs it, with an IPv6 address in brackets. */
    public static String withPort(String host, int port) {
        boolean isBare = host.indexOf(':') >= 0 && !host.startsWith("[");
        return (isBare ? "[" + host + "]" : host) + ":" + port;
    }

    /** Returns whether a search text is a part of an address, or is the same address. */
    public static boolean matchesSearch(String address, String search) {
        return address.contains(search) || same(address, search);
    }

    /**
     * Returns an IPv6 address as Java prints it, without brackets and without a zone. An
     * IPv4-mapped address becomes an IPv4 address. Any other text is returned unchanged.
     */
    public static String canonical(String text) {
        if (text.indexOf(':') < 0) {
            return text;
        }
        String bare =
                text.startsWith("[") && text.endsWith("]")
                        ? text.substring(1, text.length() - 1)
                        : text;
        int zone = bare.indexOf('%');
        return parse(zone < 0 ? bare : bare.substring(0, zone))
                .map(IpAddresses::format)
                .orElse(text);
    }

    private static Optional<List<Integer>> parse(String text) {
        if (text.length() > LENGTH_MAX) {
            return Optional.empty();
        }
        int gap = text.indexOf("::");
        if (gap < 0) {
            return groups(text, true).filter(all -> all.size() == GROUPS);
        }
        Optional<List<Integer>> head = groups(text.substring(0, gap), false);
        Optional<List<Integer>> tail = groups(text.substring(gap + 2), true);
        if (head.isEmpty() || tail.isEmpty() || head.get().size() + tail.get().size() >= GROUPS) {
            return Optional.empty();
        }
        List<Integer> all = new ArrayList<>(head.get());
        all.addAll(Collections.nCopies(GROUPS - all.size() - tail.get().size(), 0));
        all.addAll(tail.get());
        return Optional.of(all);
    }

    /** Parses groups of 16 bits. Only the end of an address may have the dotted form of IPv4. */
    private static Optional<List<Integer>> groups(String text, boolean isEnd) {
        List<Integer> groups = new ArrayList<>();
        String[] parts = text.isEmpty() ? new String[0] : text.split(":", -1);
        for (int i = 0; i < parts.length; i++) {
            if (GROUP.matcher(parts[i]).matches()) {
                groups.add(Integer.parseInt(parts[i], 16));
            } else if (isEnd && i == parts.length - 1 && IPV4.matcher(parts[i]).matches()) {
                String[] bytes = parts[i].split("\\.", -1);
                groups.add(Integer.parseInt(bytes[0]) * 256 + Integer.parseInt(bytes[1]));
                groups.add(Integer.parseInt(bytes[2]) * 256 + Integer.parseInt(bytes[3]));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(groups);
    }

    private static String format(List<Integer> groups) {
        if (groups.subList(0, MAPPED_IPV4.size()).equals(MAPPED_IPV4)) {
            return groups.stream()
                    .skip(MAPPED_IPV4.size())
                    .map(group -> (group / 256) + "." + (group % 256))
                    .collect(Collectors.joining("."));
        }
        return groups.stream().map(Integer::toHexString).collect(Collectors.joining(":"));
    }
}
