package dev.pharos.core.model;

import java.util.List;

/** The namespace, group and data id that identify a configuration. */
public record ConfigKey(Namespace namespace, String group, String dataId)
        implements Comparable<ConfigKey> {
    public static final String CIPHER = "cipher-";

    /**
     * The beginnings of the groups that store a skill or a prompt named {@code cipher-*}. The
     * digits are that prefix in hexadecimal.
     */
    public static final List<String> CIPHER_GROUPS =
            List.of("skill_" + CIPHER, "skill_enc.6369706865722d", "prompt__enc.6369706865722d");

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
        // Most keys share their namespace and group, and equals is fast for the same object.
        if (!namespace.id().equals(other.namespace.id())) {
            return namespace.compareTo(other.namespace);
        }
        return group.equals(other.group)
                ? dataId.compareTo(other.dataId)
                : group.compareTo(other.group);
    }

    @Override
    public String toString() {
        return namespace + "/" + group + "/" + dataId;
    }

    /**
     * Returns whether the content is secret. As in Nacos 2.5.1, the prefix {@code cipher-} of a
     * data id marks a secret.
     */
    public boolean isCipher() {
        return dataId.startsWith(CIPHER) || isCipherByGroup();
    }

    /** Returns whether only the group marks the content as secret. */
    private boolean isCipherByGroup() {
        for (int i = 0; i < CIPHER_GROUPS.size(); i++) {
            if (group.startsWith(CIPHER_GROUPS.get(i))) {
                return !dataId.startsWith(CIPHER);
            }
        }
        return false;
    }
}
