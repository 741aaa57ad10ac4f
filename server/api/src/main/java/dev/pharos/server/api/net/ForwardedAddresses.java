package dev.pharos.server.api.net;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads the headers in which proxies name the addresses that a request has come through. */
public final class ForwardedAddresses {
    /** The header of RFC 7239. HTTP/2 needs all names in lower case. */
    private static final String STANDARD = "forwarded";

    private static final List<String> HEADERS =
            List.of(STANDARD, "x-forwarded-for", "x-real-ip", "x-envoy-external-address");
    private static final String FOR = "for=";

    private ForwardedAddresses() {}

    /**
     * Returns all entries of these headers. An entry can be any text, because a client can send the
     * headers too.
     *
     * @param lines returns all values of a header
     */
    public static List<String> of(Function<String, List<? extends CharSequence>> lines) {
        List<String> entries = new ArrayList<>();
        for (String header : HEADERS) {
            for (CharSequence line : lines.apply(header)) {
                for (String part : line.toString().split("[,;]", -1)) {
                    String entry = header.equals(STANDARD) ? forValue(part.strip()) : part.strip();
                    if (!entry.isEmpty()) {
                        entries.add(entry);
                    }
                }
            }
        }
        return entries;
    }

    /** Returns the value of a pair such as {@code for="[::1]"}. Other pairs give an empty text. */
    private static String forValue(String pair) {
        return pair.regionMatches(true, 0, FOR, 0, FOR.length())
                ? pair.substring(FOR.length()).replace("\"", "")
                : "";
    }
}
