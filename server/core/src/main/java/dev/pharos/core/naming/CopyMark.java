package dev.pharos.core.naming;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The metadata that marks an instance as a copy of an instance on another server.
 *
 * <p>The tool nacos-sync uses the same key for the origin. So neither Pharos nor nacos-sync copies
 * a copy that the other has made.
 *
 * @param link the id of the link that has made the copy
 * @param origin the name of the server that has the original instance
 */
public record CopyMark(String link, String origin) {
    public static final String ORIGIN_KEY = "sourceClusterId";
    public static final String LINK_KEY = "pharos.link";

    /** Holds the weight and the enabled state that a link has given a copy on the other side. */
    public static final String VALUES_KEY = "pharos.link.values";

    private static final String NACOS_SYNC_KEY = "sync.instance.tag";

    private static final Pattern VALUES = Pattern.compile("(\\d+\\.\\d+(?:E-?\\d+)?)/(on|off)");

    /** Returns the weight and the enabled state in the format of {@link #VALUES_KEY}. */
    public static String valuesOf(Instance instance) {
        return instance.weight() + (instance.enabled() ? "/on" : "/off");
    }

    /** Applies a result of {@link #valuesOf} to a copy. Returns empty for any other text. */
    public static Optional<Instance> withValues(Instance copy, String values) {
        Matcher parts = VALUES.matcher(values);
        return parts.matches()
                ? Optional.of(
                        copy.withWeight(Double.parseDouble(parts.group(1)))
                                .withEnabled(parts.group(2).equals("on")))
                : Optional.empty();
    }

    /** Returns whether a link or nacos-sync has made this instance. */
    public static boolean isCopy(Instance instance) {
        Map<String, String> metadata = instance.metadata();
        return !metadata.getOrDefault(ORIGIN_KEY, "").isBlank()
                || !metadata.getOrDefault(NACOS_SYNC_KEY, "").isBlank();
    }

    /**
     * Returns the id of the link that has made this instance, or an empty string if no link has.
     */
    public static String linkOf(Instance instance) {
        return instance.metadata().getOrDefault(LINK_KEY, "");
    }

    /** Returns whether the link of this mark has made the instance. */
    public boolean isOn(Instance instance) {
        return linkOf(instance).equals(link);
    }

    public Instance addTo(Instance original) {
        Map<String, String> metadata = new TreeMap<>(original.metadata());
        metadata.put(ORIGIN_KEY, origin);
        metadata.put(LINK_KEY, link);
        metadata.remove(VALUES_KEY);
        return original.withMetadata(metadata);
    }

    public static Instance removeFrom(Instance copy) {
        return copy.withMetadata(withoutLinkMark(copy.metadata()));
    }

    /**
     * Returns metadata without the mark of a link. A script may read a copy and send its metadata
     * back as an override. That override must not make a later original at this address look like a
     * copy.
     */
    static Map<String, String> withoutLinkMark(Map<String, String> metadata) {
        if (!metadata.containsKey(LINK_KEY)) {
            return metadata;
        }
        Map<String, String> others = new TreeMap<>(metadata);
        others.remove(ORIGIN_KEY);
        others.remove(LINK_KEY);
        return others;
    }
}
