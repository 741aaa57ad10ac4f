package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import java.util.List;
import java.util.Optional;

/**
 * A list of new texts, such as encrypted texts, that replace the stored texts of configurations.
 *
 * <p>A replacement finds the old text by key and md5, both in the current version and in the
 * history. So it still works if a new version was published in the meantime. Applying it a second
 * time has no effect.
 */
public record Replacements(List<Replacement> all) implements ContentMapping {
    /**
     * A new text for one configuration. It replaces the text of every version whose md5 is {@code
     * md5}.
     */
    public record Replacement(ConfigKey key, String md5, String text) {}

    public Replacements {
        all = List.copyOf(all);
    }

    public List<ConfigKey> keys() {
        return all.stream().map(Replacement::key).distinct().toList();
    }

    /**
     * Returns the text that replaces the version with this key and md5, or empty if that version is
     * not replaced.
     */
    public Optional<String> find(ConfigKey key, String md5) {
        return all.stream()
                .filter(one -> one.md5().equals(md5) && one.key().equals(key))
                .findFirst()
                .map(Replacement::text);
    }

    @Override
    public ConfigContent apply(ConfigKey key, ConfigContent content) {
        return find(key, content.md5()).map(content::withText).orElse(content);
    }

    /** Returns the memory that the new texts use, in bytes. */
    public long bytes() {
        return all.stream().mapToLong(one -> MemorySize.of(one.text())).sum();
    }
}
