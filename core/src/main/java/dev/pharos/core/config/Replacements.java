package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import java.util.List;
import java.util.Optional;

/**
 * A list of new texts for stored contents, such as their encrypted form. Each replacement
 * identifies its content by md5. So it still finds a content that has since moved to the history,
 * and applying it twice has no further effect.
 */
public record Replacements(List<Replacement> all) implements ContentMapping {
    /** The new text for every version of a configuration that has the given md5. */
    public record Replacement(ConfigKey key, String md5, String text) {}

    public Replacements {
        all = List.copyOf(all);
    }

    public List<ConfigKey> keys() {
        return all.stream().map(Replacement::key).distinct().toList();
    }

    /** Returns the new text for a content, or empty if the content is not replaced. */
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
