package dev.pharos.server.service.link.side;

import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    private static final String PROBE_KEY = "pharos.link.probe";

    private WrittenValues() {}

    /** Adds the entry, unless Nacos would refuse the copy only because of the entry. */
    public static Instance addTo(Instance copy) {
        Map<String, String> metadata = new TreeMap<>(copy.metadata());
        metadata.put(CopyMark.VALUES_KEY, CopyMark.valuesOf(copy));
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
                .flatMap(values -> CopyMark.withValues(listed, values));
    }

    /**
     * Returns a <i>probe</i>, which is a copy with a flag instead of the entry. If a server lists a
     * probe with an entry, that entry comes from an override. So the override was made for a copy,
     * and not for an earlier instance.
     */
    public static Instance asProbe(Instance copy) {
        Map<String, String> metadata = otherMetadata(copy);
        metadata.put(PROBE_KEY, "true");
        return copy.withMetadata(metadata);
    }

    public static boolean isProbe(Instance listed) {
        return listed.metadata().containsKey(PROBE_KEY);
    }

    /** Returns the entry alone, or an empty map if the copy has no entry. */
    public static Map<String, String> entryOf(Instance copy) {
        String values = copy.metadata().get(CopyMark.VALUES_KEY);
        return values == null ? Map.of() : Map.of(CopyMark.VALUES_KEY, values);
    }

    /** Returns the metadata of a copy without the entry and without the flag of a probe. */
    public static Map<String, String> otherMetadata(Instance copy) {
        Map<String, String> metadata = new TreeMap<>(copy.metadata());
        metadata.remove(CopyMark.VALUES_KEY);
        metadata.remove(PROBE_KEY);
        return metadata;
    }
}
