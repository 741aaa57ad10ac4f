package dev.pharos.server.api.review;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigTypes;
import dev.pharos.server.service.config.edit.ProposedEdit;
import dev.pharos.server.service.review.ChangePlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Parses the list {@code changes} in a request body. Fails with {@code Invalid} if it is malformed.
 */
final class EditsJson {

    /**
     * The allowed JSON fields of a change. Other fields are refused, because ignoring a misspelled
     * field would publish an unintended change.
     */
    private static final List<String> MEMBERS = names(Edit.class).toList();

    private EditsJson() {}

    private static Stream<String> names(Class<?> type) {
        return Stream.of(type.getRecordComponents())
                .flatMap(
                        one ->
                                one.getType().isRecord()
                                        ? names(one.getType())
                                        : Stream.of(one.getName()));
    }

    static ChangePlanner.Edits read(
            JsonObject body, Namespace namespace, Predicate<ConfigKey> forced) {
        List<ProposedEdit> edits = new ArrayList<>();
        Map<ConfigKey, ExpectedVersion> seen = new TreeMap<>();

        for (JsonObject one : body.objects("changes")) {
            for (String name : one.names()) {
                if (!MEMBERS.contains(name)) {
                    throw Field.invalid(
                            new Phrase("field name in a change"),
                            name,
                            new Phrase("one of {list}").with("list", String.join(", ", MEMBERS)));
                }
            }
            String group = one.text("groupName", "DEFAULT_GROUP");
            ConfigKey key = new ConfigKey(namespace, group, one.text("dataId", ""));

            edits.add(edit(key, one));
            one.text("baseDigest").ifPresent(digest -> seen.put(key, new ExpectedVersion(digest)));
            if (one.has("fromDigest")) {
                Namespace from =
                        one.text("from")
                                .map(Namespace::of)
                                .orElseThrow(() -> unusable(key, "fromDigest", "from"));
                seen.put(
                        new ConfigKey(from, group, key.dataId()),
                        new ExpectedVersion(one.text("fromDigest", "")));
            }
        }
        return new ChangePlanner.Edits(edits, forced, false, seen);
    }

    private static ProposedEdit edit(ConfigKey key, JsonObject one) {
        Optional<ConfigCommand.Expected> expected =
                one.text("baseMd5").map(md5 -> new ConfigCommand.Expected(md5, true));
        List<ProposedEdit> named = new ArrayList<>();
        if (one.flag("remove", false)) {
            named.add(new ConfigEdit.Remove(key, expected));
        }
        if (one.flag("keep", false)) {
            named.add(new ConfigEdit.Keep(key, expected));
        }
        Optional<Namespace> from = one.text("from").map(Namespace::of);
        if (from.isPresent()) {
            named.add(new ProposedEdit.Copy(key, from.get(), one.text("fromMd5"), expected));
        }
        Optional<Long> row = one.text("historyId").map(EditsJson::row);
        if (row.isPresent()) {
            named.add(new ProposedEdit.Restore(key, row.get(), one.text("fromMd5"), expected));
        }
        if (Stream.of("content", "type", "desc", "appName", "configTags").anyMatch(one::has)) {
            named.add(
                    new ConfigEdit.Patch(
                            key,
                            one.text("content"),
                            one.text("type").filter(type -> !type.isBlank()).map(EditsJson::type),
                            one.text("encryptedDataKey"),
                            ConfigMetadata.of(
                                    one.text("appName").map(String::strip),
                                    one.text("configTags").map(CommaList::parse),
                                    one.text("desc").map(String::strip)),
                            expected));
        }
        if (named.size() != 1) {
            throw Field.invalid(
                    new Phrase("change of {key}").with("key", key),
                    named.isEmpty() ? "" : new Phrase("more than one action"),
                    new Phrase(
                            "exactly one of the fields 'content', 'from', 'historyId',"
                                    + " 'remove' and 'keep'"));
        }
        if (one.has("fromMd5") && from.isEmpty() && row.isEmpty()) {
            throw unusable(key, "fromMd5", "from");
        }
        if (one.has("encryptedDataKey") && !(named.getFirst() instanceof ConfigEdit.Patch)) {
            throw unusable(key, "encryptedDataKey", "content");
        }
        return named.getFirst();
    }

    private static FaultException unusable(ConfigKey key, String field, String needed) {
        return Field.invalid(
                new Phrase("change of {key}").with("key", key),
                field,
                new Phrase("this field only together with '{needed}'").with("needed", needed));
    }

    private static long row(String id) {
        if (!id.matches("\\d{1,18}")) {
            throw Field.invalid("historyId", id, new Phrase("a whole number"));
        }
        return Long.parseLong(id);
    }

    private static String type(String word) {
        Optional<String> type = ConfigTypes.ofWord(word);
        if (type.isEmpty()) {
            throw Field.invalid(
                    "type",
                    word,
                    new Phrase("one of {list}")
                            .with("list", String.join(", ", ConfigContent.TYPES)));
        }
        return type.get();
    }
}
