package dev.pharos.server.service.link.side;

import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Repeats the weight and the enabled state of an exported copy in its metadata.
 *
 * <p>A link always writes the values together with this entry, and an operator changes only the
 * values. So every node can tell an edit from the write of another node, which may be outdated. The
 * entry does not name the node, because Nacos would list an address twice if the copies of two
 * nodes differed.
 */
public final class WrittenValues {
    /** The number of characters of metadata that Nacos accepts by default. */
    private static final int METADATA_MAX = 1_024;

    private static final Pattern FORMAT = Pattern.compile("(\\d+\\.\\d+(?:E-?\\d+)?)/(on|off)");

    private WrittenValues() {}

    /** Adds the entry, unless Nacos would refuse the copy only because of the entry. */
    public static Instance addTo(Instance copy) {
        Map<String, String> metadata = new TreeMap<>(copy.metadata());
        metadata.put(CopyMark.VALUES_KEY, copy.weight() + (copy.enabled() ? "/on" : "/off"));
        return fits(copy.metadata()) && !fits(metadata) ? copy : copy.withMetadata(metadata);
    }

    private static boolean fits(Map<String, String> metadata) {
        return metadata.entrySet().stream()
                        .mapToInt(one -> one.getKey().length() + one.getValue().length())
                        .sum()
                <= METADATA_MAX;
    }

    /**
     * Returns a listed copy with the values that a link has written, or empty if it has no entry.
     */
    public static Optional<Instance> of(Instance listed) {
        return Optional.ofNullable(listed.metadata().get(CopyMark.VALUES_KEY))
                .map(FORMAT::matcher)
                .filter(Matcher::matches)
                .map(
                        parts ->
                                listed.withWeight(Double.parseDouble(parts.group(1)))
                                        .withEnabled(parts.group(2).equals("on")));
    }

    /** Returns the entry alone, or an empty map if the copy has no entry. */
    public static Map<String, String> entryOf(Instance copy) {
        String values = copy.metadata().get(CopyMark.VALUES_KEY);
        return values == null ? Map.of() : Map.of(CopyMark.VALUES_KEY, values);
    }

    /** Returns the metadata of a copy without the entry. */
    public static Map<String, String> otherMetadata(Instance copy) {
        Map<String, String> metadata = new TreeMap<>(copy.metadata());
        metadata.remove(CopyMark.VALUES_KEY);
        return metadata;
    }
}
