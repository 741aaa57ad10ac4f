package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.service.config.edit.ConfigEdit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides which fields a rollback takes from an earlier version. The console previews the same
 * rules in {@code VersionDialog.tsx}, so change both together.
 *
 * <ul>
 *   <li>A field that the caller has given is used as it is.
 *   <li>A field that is empty in the earlier version becomes empty. Tables older than Nacos 2.5
 *       record no type, tags or description, so these fields then keep their current values.
 *   <li>The patch omits the content, the application, the tags or the description if the rollback
 *       would not change that field. An omitted field is not validated. So an existing value that
 *       exceeds a limit does not block the rollback.
 * </ul>
 *
 * @param current the current version, or empty if the configuration is deleted
 */
record Rollback(HistoryRow.Body former, Optional<Configuration> current) {

    /** Returns the patch with the fields of the earlier version added. */
    ConfigEdit.Patch complete(ConfigEdit.Patch patch) {
        Optional<String> text = patch.text().or(this::changedText);
        // The data key decrypts only the text that it was stored with.
        Optional<String> dataKey =
                text.filter(former.content().text()::equals)
                        .map(_ -> former.content().encryptedKey());
        return new ConfigEdit.Patch(
                patch.key(),
                text,
                patch.type().or(this::type),
                dataKey,
                complete(patch.metadata()),
                patch.expected());
    }

    private Optional<String> changedText() {
        Optional<String> now =
                current.map(Configuration::content)
                        .filter(ConfigContent::isReadable)
                        .map(ConfigContent::text);
        return ifDifferent(Optional.of(former.content().text()), now);
    }

    private Optional<String> type() {
        return Optional.of(former.content().type())
                .filter(_ -> current.isEmpty() || former.hasMetadata());
    }

    /**
     * Adds the earlier metadata. The console does not preview {@code use}, {@code effect} and
     * {@code schema}, so only a deleted configuration gets these fields back.
     */
    private ConfigMetadata complete(ConfigMetadata given) {
        ConfigMetadata hidden = current.isPresent() ? given : former.metadata();
        return new ConfigMetadata(
                given.app().or(() -> changed(ConfigMetadata::app, "")),
                given.tags().or(() -> changed(ConfigMetadata::tags, List.of())),
                given.desc().or(() -> changed(ConfigMetadata::desc, "")),
                hidden.use(),
                hidden.effect(),
                hidden.schema());
    }

    private <T> Optional<T> changed(Function<ConfigMetadata, Optional<T>> field, T empty) {
        Optional<T> earlier = field.apply(former.metadata().withoutEmpty());
        return ifDifferent(
                former.hasMetadata() ? earlier.or(() -> Optional.of(empty)) : earlier,
                Optional.of(current.map(Configuration::metadata).flatMap(field).orElse(empty)));
    }

    private static <T> Optional<T> ifDifferent(Optional<T> earlier, Optional<T> now) {
        return earlier.equals(now) ? Optional.empty() : earlier;
    }
}
