package dev.pharos.core.hold;

import dev.pharos.core.model.ConfigKey;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * A configuration of which listeners have a content that the store does not know.
 *
 * @param md5s the checksums of these contents. At most {@value #MD5S_MAX} checksums are kept.
 * @param isReleased whether an operator has given up these contents
 */
public record Hold(ConfigKey key, Set<String> md5s, boolean isReleased) {
    public static final int MD5S_MAX = 8;

    public Hold {
        md5s = Collections.unmodifiableSet(new TreeSet<>(md5s));
    }

    public static Hold of(ConfigKey key, String md5) {
        return new Hold(key, Collections.singleton(md5), false);
    }

    public static Hold released(ConfigKey key) {
        return new Hold(key, Collections.emptySet(), true);
    }

    /** Returns whether {@link #merge} would add a checksum. */
    public boolean accepts(String md5) {
        return !isReleased && md5s.size() < MD5S_MAX && !md5s.contains(md5);
    }

    /** Combines two holds of one configuration. A released hold stays released. */
    public Hold merge(Hold other) {
        if (isReleased || other.isReleased) {
            return released(key);
        }
        Set<String> all = new TreeSet<>(md5s);
        for (String md5 : other.md5s) {
            if (all.size() < MD5S_MAX) {
                all.add(md5);
            }
        }
        return new Hold(key, all, false);
    }
}
