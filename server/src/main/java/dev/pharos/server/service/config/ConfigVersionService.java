package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Lists the versions of a configuration, and publishes partial edits and rollbacks.
 *
 * <p>Errors are reported as in {@link ConfigService}. The class is thread-safe, and only {@link
 * #version} blocks.
 */
public record ConfigVersionService(ConfigService configs) {

    /** Returns the versions of a configuration, newest first. */
    public List<ConfigVersions.Version> versions(Caller caller, ConfigKey key) {
        return ConfigVersions.of(
                configs.findStored(caller, key), configs.history().rows(caller, key));
    }

    /**
     * Returns the content and metadata of a history row. Blocks the caller. Throws a {@code
     * NotFound} fault if the row does not exist.
     */
    public HistoryRow.Body version(Caller caller, ConfigKey key, long row) {
        Fault missing = new Fault.NotFound(new Phrase("history row", "历史记录"), Long.toString(row));
        return configs.history()
                .row(caller, key, row)
                .orElseThrow(() -> new FaultException(missing))
                .body();
    }

    /**
     * Changes some fields of a configuration. The caller needs both read and write permission.
     *
     * @param former the version to roll back to, or empty for a normal edit. A field that is absent
     *     in {@code patch} gets its value from that version. If that version has no value either,
     *     the field keeps its current value.
     */
    public CompletionStage<Void> edit(
            Caller caller, ConfigEdit.Patch patch, Optional<HistoryRow.Body> former) {
        return configs.catchUp().thenCompose(_ -> write(caller, patch, former));
    }

    private CompletionStage<Void> write(
            Caller caller, ConfigEdit.Patch patch, Optional<HistoryRow.Body> former) {
        boolean exists =
                configs.find(caller, patch.key())
                        .flatMap(view -> view.value().formal())
                        .isPresent();
        return configs.write(
                caller, former.map(body -> rolledBack(patch, body, exists)).orElse(patch));
    }

    private static ConfigEdit.Patch rolledBack(
            ConfigEdit.Patch patch, HistoryRow.Body former, boolean exists) {
        ConfigContent old = former.content();
        String text = patch.text().orElseGet(old::text);
        boolean keepsType = exists && old.type().equals(ConfigContent.DEFAULT_TYPE);
        return new ConfigEdit.Patch(
                patch.key(),
                Optional.of(text),
                keepsType ? patch.type() : Optional.of(patch.type().orElse(old.type())),
                text.equals(old.text()) ? Optional.of(old.encryptedKey()) : Optional.empty(),
                rolledBack(patch.metadata(), former.metadata().withoutEmpty(), exists),
                patch.expected());
    }

    /**
     * Fills the absent fields of {@code given} from {@code old}. The console does not show use,
     * effect and schema, so these fields are restored only for a deleted configuration.
     */
    private static ConfigMetadata rolledBack(
            ConfigMetadata given, ConfigMetadata old, boolean exists) {
        ConfigMetadata hidden = exists ? given : old;
        return new ConfigMetadata(
                given.app().or(old::app),
                given.tags().or(old::tags),
                given.desc().or(old::desc),
                hidden.use(),
                hidden.effect(),
                hidden.schema());
    }
}
