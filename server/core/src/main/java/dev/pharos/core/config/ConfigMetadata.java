package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The metadata that is published with a configuration.
 *
 * <p>If a publish omits {@code app} or {@code tags}, that field keeps its previous value. Any other
 * omitted field is cleared. Nacos does the same.
 */
public record ConfigMetadata(
        Optional<String> app,
        Optional<List<String>> tags,
        Optional<String> desc,
        Optional<String> use,
        Optional<String> effect,
        Optional<String> schema) {
    public static final ConfigMetadata NONE =
            of(Optional.empty(), Optional.empty(), Optional.empty());

    private static final int SCHEMA_BRIEF_MAX = 256;

    public ConfigMetadata {
        tags = tags.map(List::copyOf);
    }

    /** Returns metadata without the fields {@code use}, {@code effect} and {@code schema}. */
    public static ConfigMetadata of(
            Optional<String> app, Optional<List<String>> tags, Optional<String> desc) {
        return new ConfigMetadata(
                app, tags, desc, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public ConfigMetadata withAppAndTags(Optional<String> newApp, Optional<List<String>> newTags) {
        return new ConfigMetadata(newApp, newTags, desc, use, effect, schema);
    }

    /** Returns the tags as one comma-separated text. */
    public Optional<String> joinedTags() {
        return tags.map(all -> String.join(",", all));
    }

    /** Returns the memory that the metadata uses, in bytes. */
    public long bytes() {
        long sum = bytes(app) + bytes(desc) + bytes(use) + bytes(effect) + bytes(schema);
        for (String tag : tags.orElse(List.of())) {
            sum += MemorySize.of(tag);
        }
        return sum;
    }

    private static long bytes(Optional<String> text) {
        return text.isPresent() ? MemorySize.of(text.get()) : 0;
    }

    /**
     * Returns this metadata without its schema if the schema is long. The schema is the only field
     * that can be large.
     */
    public ConfigMetadata withoutLargeSchema() {
        return schema.filter(text -> text.length() > SCHEMA_BRIEF_MAX).isEmpty()
                ? this
                : new ConfigMetadata(app, tags, desc, use, effect, Optional.empty());
    }

    /**
     * Returns a copy without the empty fields, because a database does not distinguish empty fields
     * from missing fields.
     */
    public ConfigMetadata withoutEmpty() {
        Predicate<String> isGiven = text -> !text.isEmpty();
        return new ConfigMetadata(
                app.filter(isGiven),
                tags.filter(all -> !all.isEmpty()),
                desc.filter(isGiven),
                use.filter(isGiven),
                effect.filter(isGiven),
                schema.filter(isGiven));
    }

    /**
     * Returns a digest of this metadata and the given type. It ignores empty fields and duplicate
     * tags, so that it stays the same after a round trip through the database, which drops them.
     */
    String digest(String type) {
        List<String> fields = new ArrayList<>(List.of(type));
        List.of(app, desc, use, effect, schema).forEach(field -> fields.add(field.orElse("")));
        fields.addAll(tags.orElse(List.of()).stream().distinct().toList());
        return ConfigContent.md5(
                fields.stream()
                        .map(field -> field.length() + ":" + field)
                        .collect(Collectors.joining()));
    }

    /**
     * Returns the metadata to store for a publish. If this metadata has no {@code app} or {@code
     * tags}, they are taken from {@code before}.
     */
    public ConfigMetadata mergedOver(ConfigMetadata before) {
        return withAppAndTags(app.or(before::app), tags.or(before::tags));
    }
}
