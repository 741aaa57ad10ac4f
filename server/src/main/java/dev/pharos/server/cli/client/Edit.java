package dev.pharos.server.cli.client;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.JsonWriter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An edit of one configuration in a change request, expressed as the JSON fields that the API
 * expects.
 */
public record Edit(ConfigKey key, Map<String, String> members) {

    /** Sets the content. The type, description, application and tags do not change. */
    public static Edit put(ConfigKey key, String content) {
        return new Edit(key, Map.of("content", content));
    }

    public static Edit remove(ConfigKey key) {
        return new Edit(key, Map.of("remove", "true"));
    }

    /**
     * Returns an edit that takes a configuration out of a change request. The request then does not
     * change that configuration.
     */
    public static Edit keep(ConfigKey key) {
        return new Edit(key, Map.of("keep", "true"));
    }

    /**
     * Copies the configuration from another namespace, provided that the source still has this md5.
     */
    public static Edit copy(ConfigKey key, Namespace from, String md5) {
        return new Edit(key, Map.of("from", from.id(), "fromMd5", md5));
    }

    /** Makes the node refuse the edit if the configuration no longer has this md5. */
    public Edit basedOn(String md5) {
        return with("baseMd5", Optional.of(md5));
    }

    /** Returns a copy with an additional JSON field. An empty value adds nothing. */
    public Edit with(String name, Optional<String> value) {
        Map<String, String> all = new TreeMap<>(members);
        value.ifPresent(text -> all.put(name, text));
        return new Edit(key, all);
    }

    void write(JsonWriter json) {
        json.text("groupName", key.group()).text("dataId", key.dataId());
        members.forEach(json::text);
    }
}
