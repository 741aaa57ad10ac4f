package dev.pharos.core.model;

import java.util.List;

/** The namespace, group and data id that identify a configuration. */
public record ConfigKey(Namespace namespace, String group, String dataId)
        implements Comparable<ConfigKey> {
    public static final String CIPHER = "cipher-";

    private static final int NAMED_MAX = 3;

    /** Returns a short text that lists the first few keys and says how many more there are. */
    public static String brief(List<ConfigKey> keys) {
        return briefPhrase(keys).english();
    }

    /** Returns {@link #brief} as a text that can be translated. */
    public static Phrase briefPhrase(List<ConfigKey> keys) {
        List<String> named = keys.stream().limit(NAMED_MAX).map(ConfigKey::toString).toList();
        int others = keys.size() - named.size();
        return others == 0
                ? Phrase.list(named)
                : new Phrase("{named} and {others} more")
                        .with("named", Phrase.list(named))
                        .with("others", others);
    }

    /**
     * Compares by namespace, group and data id. This avoids a {@code Comparator} chain for speed,
     * because every lookup in the state machine calls it.
     */
    @Override
    public int compareTo(ConfigKey other) {
        int order = namespace.compareTo(other.namespace);
        if (order == 0) {
            order = group.compareTo(other.group);
        }
        return order == 0 ? dataId.compareTo(other.dataId) : order;
    }

    @Override
    public String toString() {
        return namespace + "/" + group + "/" + dataId;
    }

    /**
     * Returns whether the data id starts with {@code cipher-}, which marks the content as secret.
     * Nacos 2.5.1 uses the same prefix.
     */
    public boolean isCipher() {
        return dataId.startsWith(CIPHER);
    }
}
