package dev.pharos.core.naming;

import java.util.Map;
import java.util.TreeMap;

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

    /** Describes the values that a link has given a copy on the other side. */
    public static final String VALUES_KEY = "pharos.link.values";

    private static final String NACOS_SYNC_KEY = "sync.instance.tag";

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

    /** Returns whether a link has made this instance. Such a copy cannot be edited. */
    public static boolean isOfLink(Instance instance) {
        return !linkOf(instance).isEmpty();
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
        others.remove(VALUES_KEY);
        return others;
    }
}
