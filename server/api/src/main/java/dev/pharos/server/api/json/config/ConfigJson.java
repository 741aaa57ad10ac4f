package dev.pharos.server.api.json.config;

import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.Timestamps;
import dev.pharos.server.service.config.ConfigHistoryService.Successor;
import dev.pharos.server.service.config.GrayClients;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes configurations as JSON, in the format of Nacos 2.5.1. */
public final class ConfigJson {

    private static final String RULE_VERSION = "1.0.0";

    private ConfigJson() {}

    /** Writes a configuration with all its fields. {@code tenant} is the namespace id to write. */
    public static void all(JsonWriter json, Configuration config, String tenant) {
        ConfigContent content = config.content();
        content(
                name(json, config.id(), config.key()),
                content.text(),
                content.md5(),
                content.encryptedKey());
        metadataWithType(json.text("tenant", tenant).text("appName", app(config)), config);
    }

    /** Writes the metadata of a configuration. */
    public static void metadataWithType(JsonWriter json, Configuration config) {
        ConfigMetadata metadata = config.metadata();
        json.textOrNull("type", config.content().type())
                .number("createTime", config.created().atMillis())
                .number("modifyTime", config.modified().atMillis())
                .textOrNull("createUser", orNull(config.modified().author().user()))
                .text("createIp", config.modified().author().ip())
                .textOrNull("desc", metadata.desc())
                .textOrNull("use", metadata.use())
                .textOrNull("effect", metadata.effect())
                .textOrNull("schema", metadata.schema())
                .textOrNull("configTags", metadata.joinedTags());
    }

    /** Writes a search result without the content of the configuration. */
    public static void searchResultWithoutContent(JsonWriter json, Configuration config) {
        name(json, config.id(), config.key())
                .number("contentLength", config.content().text().length());
        origin(json, config.key(), app(config)).textOrNull("type", config.content().type());
    }

    /**
     * Writes a configuration as a search result. As in Nacos, some fields are null depending on the
     * kind of search (exact or fuzzy, with or without a tag). Nacos reads different database
     * columns for each kind.
     */
    public static void searchResult(
            JsonWriter json, Configuration config, boolean like, boolean byTag) {
        String encryptedKey = like && !byTag ? config.content().encryptedKey() : null;
        content(name(json, config.id(), config.key()), config.content().text(), null, encryptedKey);
        origin(json, config.key(), app(config))
                .textOrNull("type", byTag && !like ? null : config.content().type());
    }

    /** Writes an entry for the list of all configurations in a namespace. */
    public static void listed(JsonWriter json, Configuration config) {
        content(name(json, 0, config.key()), null, null, null);
        origin(json, config.key(), app(config))
                .textOrNull("type", config.content().type())
                .number("lastModified", config.modified().atMillis());
    }

    /** Writes a gray release that selects clients by IP address. Nacos calls it a beta release. */
    public static void beta(JsonWriter json, ConfigKey key, GrayRelease gray) {
        ConfigContent content = gray.content();
        content(
                name(json, gray.id(), key),
                content.text(),
                content.md5(),
                orNull(content.encryptedKey()));
        origin(json, key, gray.app())
                .nullMember("type")
                .text("betaIps", GrayClients.of(gray.rule()).rule());
    }

    /** Writes a history row with its content. */
    public static void historyRow(JsonWriter json, HistoryRow.RowWithBody withBody) {
        historyRow(
                json,
                withBody.row(),
                withBody.body().metadata(),
                Optional.of(withBody.body().content()));
    }

    /** Writes a history row without its content, for use in lists. */
    public static void historyRow(JsonWriter json, HistoryRow row) {
        historyRow(json, row, row.metadata(), Optional.empty());
    }

    /**
     * Writes a history row with the "original" and "updated" fields of Nacos. An insertion has no
     * "original" version, and a removal has no "updated" version.
     */
    public static void change(
            JsonWriter json, HistoryRow.RowWithBody withBody, Optional<Successor> after) {
        HistoryRow row = withBody.row();
        boolean isNew = row.operation() == HistoryRow.Operation.INSERT;
        json.number("id", row.number())
                .number("lastId", -1)
                .text("dataId", row.key().dataId())
                .text("group", row.key().group())
                .text("tenant", tenant(row.key().namespace()))
                .text("opType", row.operation().letter())
                .text("publishType", row.gray().isPresent() ? "gray" : "formal")
                .text("grayName", row.grayName())
                .text("appName", withBody.body().metadata().app().orElse(""))
                .text("srcIp", row.changed().author().ip())
                .text("srcUser", row.changed().author().user());
        Optional<HistoryRow.RowWithBody> before = Optional.of(withBody).filter(_ -> !isNew);
        Optional<ConfigContent> original = before.map(one -> one.body().content());
        version(json, "original", "originalExtInfo", original, before);
        Optional<ConfigContent> updated = after.map(Successor::content);
        version(json, "updated", "updateExtInfo", updated, after.flatMap(Successor::row));
        json.text("createdTime", Timestamps.iso(row.published().atMillis()))
                .text("lastModifiedTime", Timestamps.iso(row.changed().atMillis()));
    }

    private static void version(
            JsonWriter json,
            String prefix,
            String extInfoName,
            Optional<ConfigContent> content,
            Optional<HistoryRow.RowWithBody> row) {
        json.textOrNull(prefix + "Md5", content.map(ConfigContent::md5))
                .textOrNull(prefix + "Content", content.map(ConfigContent::text))
                .textOrNull(prefix + "EncryptedDataKey", content.map(ConfigContent::encryptedKey))
                .textOrNull(extInfoName, row.map(one -> extInfo(one.row(), one.body().metadata())));
    }

    /**
     * Writes a history row. The field {@code opType} is padded to ten characters, because Nacos
     * reads it from a fixed-width database column.
     */
    private static void historyRow(
            JsonWriter json,
            HistoryRow row,
            ConfigMetadata metadata,
            Optional<ConfigContent> content) {
        json.text("id", Long.toString(row.number()))
                .number("lastId", -1)
                .text("dataId", row.key().dataId())
                .text("group", row.key().group())
                .text("tenant", tenant(row.key().namespace()))
                .text("appName", metadata.app().orElse(""))
                .textOrNull("md5", content.map(ConfigContent::md5))
                .textOrNull("content", content.map(ConfigContent::text))
                .text("srcIp", row.changed().author().ip())
                .textOrNull("srcUser", user(row))
                .text("opType", "%-10s".formatted(row.operation().letter()))
                .text("publishType", row.gray().isPresent() ? "gray" : "formal")
                .text("grayName", row.grayName())
                .text("extInfo", extInfo(row, metadata))
                .text("createdTime", Timestamps.iso(row.published().atMillis()))
                .text("lastModifiedTime", Timestamps.iso(row.changed().atMillis()))
                .textOrNull("encryptedDataKey", content.map(ConfigContent::encryptedKey));
    }

    /**
     * Returns the user who made the change. If the user is unknown, returns an empty string for a
     * gray release and null for any other change. Nacos does the same.
     */
    private static @Nullable String user(HistoryRow row) {
        String user = row.changed().author().user();
        return row.gray().isPresent() ? user : orNull(user);
    }

    /** Returns the extra metadata of a history row as a JSON string. */
    public static String extInfo(HistoryRow row, ConfigMetadata metadata) {
        return JsonWriter.string(json -> extInfo(json, row, metadata));
    }

    private static void extInfo(JsonWriter json, HistoryRow row, ConfigMetadata metadata) {
        if (row.gray().isPresent()) {
            gray(json, row.gray().get());
            return;
        }
        json.textOrNull("type", row.type())
                .text("src_user", orNull(row.published().author().user()));
        metadata.joinedTags().ifPresent(text -> json.text("config_tags", text));
        metadata.desc().ifPresent(text -> json.text("c_desc", text));
        metadata.use().ifPresent(text -> json.text("c_use", text));
        metadata.effect().ifPresent(text -> json.text("effect", text));
        metadata.schema().ifPresent(text -> json.text("c_schema", text));
    }

    /** Writes the limits of a group or namespace, and how many configurations it has. */
    public static JsonWriter capacity(JsonWriter json, Capacity capacity, long usage) {
        return json.text("id", "0")
                .number("quota", capacity.quota())
                .number("usage", usage)
                .number("maxSize", capacity.contentMax())
                .number("maxAggrCount", capacity.aggregatesMax())
                .number("maxAggrSize", capacity.aggregateMax())
                .nullMember("gmtCreate")
                .nullMember("gmtModified");
    }

    private static void gray(JsonWriter members, GrayRelease.Rule rule) {
        Consumer<JsonWriter> fields =
                json ->
                        json.text("type", kind(rule))
                                .text("expr", GrayClients.of(rule).rule())
                                .text("version", RULE_VERSION)
                                .text("priority", Integer.toString(rule.priority()));
        members.text("gray_name", rule.name()).text("gray_rule", JsonWriter.string(fields));
    }

    /** Returns the rule of a gray release as a JSON string. */
    public static String rule(GrayRelease.Rule rule) {
        return JsonWriter.string(
                json ->
                        json.text("type", kind(rule))
                                .text("version", RULE_VERSION)
                                .text("expr", GrayClients.of(rule).rule())
                                .number("priority", rule.priority()));
    }

    private static JsonWriter name(JsonWriter json, long id, ConfigKey key) {
        return json.text("id", Long.toString(id))
                .text("dataId", key.dataId())
                .text("group", key.group());
    }

    private static void content(
            JsonWriter json,
            @Nullable String text,
            @Nullable String md5,
            @Nullable String encryptedKey) {
        json.textOrNull("content", text)
                .textOrNull("md5", md5)
                .textOrNull("encryptedDataKey", encryptedKey);
    }

    private static JsonWriter origin(JsonWriter json, ConfigKey key, String app) {
        return json.text("tenant", tenant(key.namespace())).text("appName", app);
    }

    private static String app(Configuration config) {
        return config.metadata().app().orElse("");
    }

    private static String kind(GrayRelease.Rule rule) {
        return switch (rule) {
            case GrayRelease.AddressRule _ -> "beta";
            case GrayRelease.TagRule _ -> "tag";
        };
    }

    /**
     * Returns the namespace id for configuration responses. As in Nacos 1.x and 2.x, the public
     * namespace has an empty id.
     */
    public static String tenant(Namespace namespace) {
        return namespace.isPublic() ? "" : namespace.id();
    }

    /**
     * Returns the key {@code dataId+group+namespace}, which identifies a configuration in lists of
     * listeners.
     *
     * @param withPublic whether the key includes the namespace even if it is the public namespace
     */
    public static String groupKey(ConfigKey key, boolean withPublic) {
        String text = escape(key.dataId()) + "+" + escape(key.group());
        return key.namespace().isPublic() && !withPublic
                ? text
                : text + "+" + escape(key.namespace().id());
    }

    /** Escapes one part of a key such as {@code dataId+group+namespace}. */
    public static String escape(String part) {
        return part.replace("%", "%25").replace("+", "%2B");
    }

    public static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
