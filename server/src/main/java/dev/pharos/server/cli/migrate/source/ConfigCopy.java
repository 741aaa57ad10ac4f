package dev.pharos.server.cli.migrate.source;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.api.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A configuration, as read from a server.
 *
 * @param md5 the md5 that the server has stored, or empty if it has none
 * @param metadata the metadata fields that are not blank, keyed by their parameter names in a
 *     publish request
 * @param author the user who made the last change, or empty if unknown
 */
public record ConfigCopy(
        ConfigContent content, String md5, SortedMap<String, String> metadata, String author) {
    private static final String TAGS = "config_tags";

    /** The metadata fields that have the same name in a response and in a publish request. */
    private static final List<String> SAME_NAMES =
            List.of("appName", "desc", "use", "effect", "schema");

    /** Reads a configuration from the JSON fields that all Nacos versions have in common. */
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
        String author = json.text("createUser", "");
        return new ConfigCopy(contentOf(json), json.text("md5", ""), metadata, author);
    }

    static ConfigContent contentOf(JsonObject json) {
        String key = json.text("encryptedDataKey", "");
        return ConfigContent.of(json.text("content", ""), json.text("type", ""), key);
    }

    /** Returns whether both copies have the same content and metadata. */
    public boolean isSame(ConfigCopy other) {
        return content.equals(other.content) && metadata.equals(other.metadata);
    }

    /** Returns the parameters of a request that publishes this content and metadata. */
    public SortedMap<String, String> toParameters() {
        SortedMap<String, String> form = new TreeMap<>(metadata);
        // Sends empty values explicitly. Without them, the node would keep the old application name
        // and tags of the configuration.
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
