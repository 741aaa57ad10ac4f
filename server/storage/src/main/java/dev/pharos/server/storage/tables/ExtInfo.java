package dev.pharos.server.storage.tables;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The metadata of a former version of a configuration, as stored in the JSON column {@code
 * ext_info} of the history table.
 *
 * <p>The JSON fields have the same names as in Nacos 2.5. Pharos adds the times of the publication
 * and of the change. Nacos ignores these fields.
 */
record ExtInfo(Map<String, String> members) {
    private static final String TYPE = "type";
    private static final String TAGS = "config_tags";
    private static final String DESC = "c_desc";
    private static final String USE = "c_use";
    private static final String EFFECT = "effect";
    private static final String SCHEMA = "c_schema";
    private static final String USER = "src_user";
    private static final String GRAY_NAME = "gray_name";
    private static final String GRAY_RULE = "gray_rule";
    private static final String PUBLISHED = "pharos_published";
    private static final String CHANGED = "pharos_changed";

    static ExtInfo read(String text) {
        return new ExtInfo(FlatJson.read(text));
    }

    static String write(HistoryRow.RowWithBody change) {
        HistoryRow row = change.row();
        ConfigMetadata metadata = change.body().metadata();
        Map<String, Object> members = new LinkedHashMap<>();
        members.put(TYPE, row.type());
        metadata.joinedTags().ifPresent(text -> members.put(TAGS, text));
        metadata.desc().ifPresent(text -> members.put(DESC, text));
        metadata.use().ifPresent(text -> members.put(USE, text));
        metadata.effect().ifPresent(text -> members.put(EFFECT, text));
        metadata.schema().ifPresent(text -> members.put(SCHEMA, text));
        if (row.gray().isPresent()) {
            members.put(GRAY_NAME, row.grayName());
            members.put(GRAY_RULE, GrayRuleJson.write(row.gray().get()));
        }
        members.put(USER, row.published().author().user());
        members.put(PUBLISHED, row.published().atMillis());
        members.put(CHANGED, row.changed().atMillis() / 1000 * 1000);
        members.values().removeIf(""::equals);
        return FlatJson.write(members);
    }

    /** Returns false for a row that was written without the column {@code ext_info}. */
    boolean hasMetadata() {
        return !members.isEmpty();
    }

    String type() {
        return find(TYPE).orElse("text");
    }

    ConfigMetadata metadata(Optional<String> app) {
        return new ConfigMetadata(
                app,
                find(TAGS).map(tags -> List.of(tags.split(",", -1))),
                find(DESC),
                find(USE),
                find(EFFECT),
                find(SCHEMA));
    }

    /**
     * Returns the rule of the gray release with this name. If the history row has no rule, the rule
     * is guessed from the name. For example, {@code tag_blue} gives a rule for the tag {@code
     * blue}. A gray release by address gets a rule with an empty address list.
     */
    GrayRelease.Rule rule(String name) {
        return find(GRAY_RULE)
                .flatMap(GrayRuleJson::read)
                .orElseGet(
                        () ->
                                name.equals(GrayRelease.AddressRule.NAME)
                                        ? new GrayRelease.AddressRule("")
                                        : new GrayRelease.TagRule(name.replaceFirst("^tag_", "")));
    }

    /**
     * Returns who published this version of the configuration, and when. The time is 0 if it is
     * unknown.
     *
     * @param previous the author and time of the preceding history row. They are used as the
     *     result, unless {@code ext_info} contradicts them.
     */
    AuditStamp published(Optional<AuditStamp> previous) {
        Optional<String> user = find(USER);
        Optional<Long> millis = millis(PUBLISHED);
        return previous.filter(one -> user.map(one.author().user()::equals).orElse(true))
                .filter(one -> millis.map(at -> at == one.atMillis()).orElse(true))
                .orElseGet(
                        () -> new AuditStamp(new Author(user.orElse(""), ""), millis.orElse(0L)));
    }

    /** Returns the time of the change, which a local time cannot always express. */
    Optional<Long> changedMillis() {
        return millis(CHANGED);
    }

    private Optional<Long> millis(String name) {
        return find(name).filter(text -> text.matches("\\d{1,18}")).map(Long::valueOf);
    }

    private Optional<String> find(String name) {
        return Optional.ofNullable(members.get(name));
    }
}
