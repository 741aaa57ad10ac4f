package dev.pharos.server.api.config;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.config.ConfigJson;
import org.jspecify.annotations.Nullable;

/** Writes configurations as JSON for API v3. The format is the same as in Nacos. */
final class ConfigInfoJson {
    private ConfigInfoJson() {}

    /** Writes a configuration without its content, for use in a list. */
    static void summary(JsonWriter json, Configuration config) {
        summary(json, config, config.key().namespace().id());
    }

    private static void summary(JsonWriter json, Configuration config, String namespace) {
        identity(json, config.id(), namespace, config.key(), config.content().md5());
        json.text("type", config.content().type())
                .text("appName", config.metadata().app().orElse(""))
                .number("createTime", config.created().atMillis())
                .number("modifyTime", config.modified().atMillis());
    }

    /** Writes a configuration as an item in the list of all configurations of a namespace. */
    static void listed(JsonWriter json, Configuration config) {
        identity(json, 0, config.key().namespace().id(), config.key(), null);
        json.text("type", config.content().type())
                .text("appName", config.metadata().app().orElse(""))
                .number("createTime", 0)
                .number("modifyTime", config.modified().atMillis());
    }

    /** Writes a configuration with its content and metadata. */
    static void detail(JsonWriter json, Configuration config, String namespace) {
        summary(json, config, namespace);
        json.text("content", config.content().text())
                .textOrNull("desc", config.metadata().desc())
                .text("encryptedDataKey", config.content().encryptedKey())
                .textOrNull("createUser", ConfigJson.orNull(config.modified().author().user()))
                .textOrNull("createIp", config.modified().author().ip())
                .textOrNull("configTags", config.metadata().joinedTags());
    }

    /** Writes a gray release with its content and its rule. */
    static void gray(JsonWriter json, ConfigKey key, GrayRelease gray) {
        identity(json, gray.id(), key.namespace().id(), key, gray.content().md5());
        json.text("type", gray.content().type())
                .text("appName", gray.app())
                .number("createTime", gray.created().atMillis())
                .number("modifyTime", gray.modified().atMillis())
                .text("content", gray.content().text())
                .nullMember("desc")
                .textOrNull("encryptedDataKey", ConfigJson.orNull(gray.content().encryptedKey()))
                .nullMember("createUser")
                .nullMember("createIp")
                .nullMember("configTags")
                .text("grayName", gray.rule().name())
                .text("grayRule", ConfigJson.rule(gray.rule()));
    }

    /** Writes a history row without its content, for use in a list. */
    static void historyRow(JsonWriter json, HistoryRow row) {
        historyRow(json, row, null, row.metadata());
    }

    /** Writes a history row with its content. */
    static void historyRow(JsonWriter json, HistoryRow.RowWithBody withBody) {
        HistoryRow row = withBody.row();
        historyRow(json, row, withBody.body().content().md5(), withBody.body().metadata());
        json.text("content", withBody.body().content().text())
                .text("encryptedDataKey", withBody.body().content().encryptedKey())
                .text("grayName", row.grayName())
                .text("extInfo", ConfigJson.extInfo(row, withBody.body().metadata()));
    }

    /**
     * Writes the common fields of a history row. The field {@code opType} is padded with spaces, as
     * in {@link ConfigJson}.
     */
    private static void historyRow(
            JsonWriter json, HistoryRow row, @Nullable String md5, ConfigMetadata metadata) {
        identity(json, row.number(), row.key().namespace().id(), row.key(), md5);
        json.nullMember("type")
                .text("appName", metadata.app().orElse(""))
                .number("createTime", row.published().atMillis())
                .number("modifyTime", row.changed().atMillis())
                .text("srcIp", row.changed().author().ip())
                .textOrNull("srcUser", ConfigJson.orNull(row.changed().author().user()))
                .text("opType", "%-10s".formatted(row.operation().letter()))
                .text("publishType", row.gray().isPresent() ? "gray" : "formal");
    }

    private static void identity(
            JsonWriter json, long id, String namespace, ConfigKey key, @Nullable String md5) {
        json.text("id", Long.toString(id))
                .text("namespaceId", namespace)
                .text("groupName", key.group())
                .text("dataId", key.dataId())
                .textOrNull("md5", md5);
    }
}
