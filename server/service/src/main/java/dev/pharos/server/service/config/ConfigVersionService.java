package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.Optional;

/**
 * Lists the versions of a configuration, and publishes partial edits and rollbacks.
 *
 * <p>Errors are reported as in {@link ConfigService}. The class is thread-safe, and its methods may
 * block.
 */
public record ConfigVersionService(ConfigService configs) {

    /** The rows that are read beyond a page, because a version needs the row before its own. */
    private static final int EXTRA_ROWS = 1_000;

    /** Returns a page of the versions of a configuration, newest first. */
    public Page<ConfigVersions.Version> versions(Caller caller, ConfigKey key, Page.Request page) {
        Optional<ConfigView> current = configs.findStored(caller, key);
        var newest = configs.history().newest(caller, key, page.end() + EXTRA_ROWS);
        List<ConfigVersions.Version> first = ConfigVersions.of(key, current, newest.rows());
        return Page.ofFirst(first, first.size() + newest.total() - newest.rows().size(), page);
    }

    /**
     * Returns the content and metadata of a history row. Blocks the caller. Throws a {@code
     * NotFound} fault if the row does not exist.
     */
    public HistoryRow.Body version(Caller caller, ConfigKey key, long row) {
        Fault missing = new Fault.NotFound(new Phrase("history row"), Long.toString(row));
        return configs.history()
                .row(caller, key, row)
                .orElseThrow(() -> new FaultException(missing))
                .body();
    }

    /**
     * Changes some fields of a configuration. The caller needs both read and write permission.
     *
     * @param row the history row to roll back to, or empty for a normal edit. {@link Rollback}
     *     describes which fields are taken from that row.
     */
    public void edit(Caller caller, ConfigEdit.Patch patch, Optional<Long> row) {
        Optional<HistoryRow.Body> former =
                row.map(number -> asCopy(version(caller, patch.key(), number)));
        StageFailures.await(configs.catchUp());
        Optional<Configuration> current = configs.findFormal(caller, patch.key());
        caller.expected().require(configs.digest(caller, patch.key()), patch.key());
        ConfigEdit.Patch edit =
                former.map(body -> new Rollback(body, current).complete(patch)).orElse(patch);
        StageFailures.await(
                configs.patchWithoutDamage(caller, edit, ConfigEditor.Options.STANDARD));
    }

    /** Removes the main versions of configurations, and keeps their gray releases. */
    public void remove(Caller caller, List<Long> ids) {
        StageFailures.await(configs.catchUp());
        List<ConfigEdit.Remove> edits = configs.selectForRemoval(caller, ids, Optional.empty());
        if (edits.isEmpty()) {
            caller.expected().require(ExpectedVersion.NONE, Phrase.list(ids));
        }
        StageFailures.await(configs.removeWithoutDamage(caller, edits));
    }

    /** Treats a former version as a copy, so that a rollback does not make a skill public again. */
    private HistoryRow.Body asCopy(HistoryRow.Body former) {
        return former.with(
                former.content()
                        .withText(
                                configs.internal().copied(former.key(), former.content().text())));
    }
}
