package dev.pharos.server.cli.migrate.source;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.api.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Configuration as a server shows it.
 *
 * @param md5 as the server has stored it; empty if it has none
 * @param metadata description, application, tags and others, by their names in a publish; without
 *     blank ones
 * @param author user of the last change; empty if unknown
 */
public record ConfigCopy(
        ConfigContent content, String md5, SortedMap<String, String> metadata, String author) {
    private static final String TAGS = "config_tags";

    /** Metadata in responses that have the same names in a publish. */
    private static final List<String> SAME_NAMES =
            List.of("appName", "desc", "use", "effect", "schema");

    /** Reads the form that all versions have in common. */
    static ConfigCopy of(JsonObject json) {
        SortedMap<String, String> metadata = new TreeMap<>();
        for (String name : SAME_NAMES) {
            json.text(name)
                    .filter(value -> !value.isBlank())
                    .ifPresent(value -> metadata.put(name, value));
        }
        String tags =
                Arrays.stream(json.text("configTags", "").split(",", -1))
                        .map(String::strip)
                        .filter(tag -> !tag.isEmpty())
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(","));
        if (!tags.isEmpty()) {
            metadata.put(TAGS, tags);
        }
        return new ConfigCopy(
                ConfigContent.of(
                        json.text("content", ""),
                        json.text("type", ""),
                        json.text("encryptedDataKey", "")),
                json.text("md5", ""),
                metadata,
                json.text("createUser", ""));
    }

    /** Returns whether clients and operators see the same. */
    public boolean isSame(ConfigCopy other) {
        return content.equals(other.content) && metadata.equals(other.metadata);
    }

    /** Returns the parameters of a publish that lead to this content and metadata. */
    public SortedMap<String, String> toParameters() {
        SortedMap<String, String> form = new TreeMap<>(metadata);
        // An absent application or tag list would keep the former one.
        form.putIfAbsent("appName", "");
        form.putIfAbsent(TAGS, "");
        form.put("content", content.text());
        form.put("type", content.type());
        if (!content.encryptedKey().isEmpty()) {
            form.put("encryptedDataKey", content.encryptedKey());
        }
        return form;
    }
}
