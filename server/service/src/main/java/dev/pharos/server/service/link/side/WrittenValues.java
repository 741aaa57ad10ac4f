package dev.pharos.server.service.link.side;

import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Repeats the values of an exported copy in one entry of its metadata: the weight, the enabled
 * state, and a hash of the other metadata.
 *
 * <p>A link always writes the values together with this entry, and an operator changes only the
 * values. So a listed copy itself shows which of its values were edited, even to a node that has
 * just started, and even if the list is out of date. The entry does not name the node, because
 * Nacos would list an address twice if the copies of two nodes differed.
 */
public final class WrittenValues {
    private static final String SEPARATOR = "/";

    private WrittenValues() {}

    public static Instance addTo(Instance copy) {
        return withEntryOf(copy, copy);
    }

    /** Gives a copy the entry that describes the values of {@code written}. */
    public static Instance withEntryOf(Instance copy, Instance written) {
        Map<String, String> metadata = new TreeMap<>(copy.metadata());
        metadata.put(CopyMark.VALUES_KEY, String.join(SEPARATOR, describe(written)));
        return copy.withMetadata(metadata);
    }

    private static List<String> describe(Instance copy) {
        return List.of(
                Double.toString(copy.weight()),
                copy.enabled() ? "on" : "off",
                HexFormat.of().toHexDigits(otherMetadata(copy).toString().hashCode()));
    }

    /**
     * Returns what the link may write without overwriting an edit. The result has each edited value
     * of the listed copy, and otherwise the wanted values.
     */
    public static Instance keepingEdits(Instance wanted, Instance listed) {
        String entry = listed.metadata().getOrDefault(CopyMark.VALUES_KEY, "");
        List<String> written = List.of(entry.split(SEPARATOR, -1));
        List<String> shown = describe(listed);
        Instance kept = wanted;
        if (!written.contains(shown.get(0))) {
            kept = kept.withWeight(listed.weight());
        }
        if (!written.contains(shown.get(1))) {
            kept = kept.withEnabled(listed.enabled());
        }
        if (!written.contains(shown.get(2))) {
            kept = kept.withMetadata(listed.metadata());
        }
        return withEntryOf(kept, wanted);
    }

    /**
     * Leaves out the registered metadata, because an override would hide its later changes. The
     * entry stays with the values that it describes.
     */
    public static Instance asOverride(Instance values, Map<String, String> registered) {
        Map<String, String> metadata = new TreeMap<>(values.metadata());
        registered.forEach(
                (key, value) -> {
                    if (!key.equals(CopyMark.VALUES_KEY)) {
                        metadata.remove(key, value);
                    }
                });
        return values.withMetadata(metadata);
    }

    private static Map<String, String> otherMetadata(Instance copy) {
        Map<String, String> metadata = new TreeMap<>(copy.metadata());
        metadata.remove(CopyMark.VALUES_KEY);
        return metadata;
    }
}
