package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.backup.PendingRestore;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.StoreChoice;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.state.StateMachines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Prevents a node from starting with the wrong store for configurations. The store is either the
 * data folder or a database. A node that started with the wrong, empty store would answer 404, and
 * clients would then drop their configurations.
 */
public record StoreGuard(LoadedSettings loaded, DataFolder folder, Findings findings) {

    private static final String FOLDER = "folder";

    /**
     * Decides whether configurations are stored in the data folder or in a database, and returns
     * the settings with that choice. Call this before the node id is created.
     *
     * @throws IOException if the database settings are unusable, and the node has no data from
     *     running without a database, or if {@link TakeoverCheck} refuses a first start
     */
    public LoadedSettings decide() throws IOException {
        TakeoverCheck takeover = new TakeoverCheck(loaded, folder.path());
        if (!folder.hasData()) {
            takeover.requireForFirstStart();
        }
        takeover.findings().forEach(findings::report);
        // This file records whether the node uses the data folder or a database. Looking for the
        // node's copy of the database would not be enough: the copy is missing after a failed start
        // or a restore.
        String marked = DataFolder.read(folder.path(), DataFolder.STORE).orElse("");
        boolean hadFolder = folder.hasRunWithoutDatabase();
        boolean isOnlyRestored = marked.isEmpty() && PendingRestore.read(folder.path()).isPresent();
        switch (loaded.store()) {
            case StoreChoice.Implied implied when hadFolder && !isOnlyRestored -> {
                AtomicFile.write(folder.path(), DataFolder.STORE, FOLDER);
                findings.report(FindingKind.STORE_NOT_SWITCHED.at(implied.variable()));
                return loaded.with(new StoreChoice.DataFolder(true));
            }
            case StoreChoice.Implied _, StoreChoice.Chosen _ ->
                    AtomicFile.write(folder.path(), DataFolder.STORE, DataFolder.STORE_DATABASE);
            case StoreChoice.Unusable unusable when !hadFolder ->
                    throw new FindingException(finding(unusable));
            case StoreChoice.DataFolder _ when unusable(loaded, folder.path()).isEmpty() ->
                    leaveDatabase();
            case StoreChoice.DataFolder _, StoreChoice.Unusable _ -> {}
        }
        return loaded;
    }

    /**
     * Returns a problem for the operator if the settings name a database that cannot be used.
     * Changes nothing.
     */
    public static Optional<Findings.Finding> check(LoadedSettings loaded, Path folder) {
        return unusable(loaded, folder).map(StoreGuard::finding);
    }

    /**
     * Adds a startup check to the storage if the database settings are unusable.
     *
     * <p>The check looks for configurations in the data folder. If it finds some, the node uses the
     * data folder. Otherwise the node refuses to start.
     */
    public DurableStorage.Factory guard(DurableStorage.Factory storage) {
        Optional<StoreChoice.Unusable> unusable = unusable(loaded, folder.path());
        return unusable.isEmpty()
                ? storage
                : () -> new Guarded(storage.open(), unusable.get(), this);
    }

    /**
     * Returns the problem with the database settings, if there is one.
     *
     * <p>If a node used a database before and now has no database settings, that is a problem too.
     * To leave the database, the operator must choose the data folder explicitly.
     */
    private static Optional<StoreChoice.Unusable> unusable(LoadedSettings loaded, Path folder) {
        return switch (loaded.store()) {
            case StoreChoice.Unusable unusable -> Optional.of(unusable);
            case StoreChoice.DataFolder(boolean isAsked)
                    when !isAsked && Files.exists(DataFolder.configCopy(folder)) ->
                    Optional.of(
                            new StoreChoice.Unusable(
                                    "db.url.0",
                                    Phrase.inContext("setting", "missing"),
                                    new Phrase(
                                            "the address of the database that this node last used."
                                                    + " To store configurations in the data folder"
                                                    + " instead, set"
                                                    + " spring.sql.init.platform=derby")));
            case StoreChoice.DataFolder _, StoreChoice.Chosen _, StoreChoice.Implied _ ->
                    Optional.empty();
        };
    }

    /**
     * Switches the node from a database to the data folder. Deletes the node's copy of the
     * database, and the file that records which store is in use.
     *
     * <p>If the node later returns to a database, it imports its new changes from the data folder.
     */
    private void leaveDatabase() throws IOException {
        Files.deleteIfExists(folder.configCopy());
        Files.deleteIfExists(folder.path().resolve(DataFolder.STORE));
    }

    private static Findings.Finding finding(StoreChoice.Unusable unusable) {
        return FindingKind.STORE_REFUSED.at(unusable.setting()).with("reason", unusable.message());
    }

    private record Guarded(DurableStorage storage, StoreChoice.Unusable unusable, StoreGuard guard)
            implements DurableStorage {
        @Override
        public ConfigHistoryStore historyStore() {
            return storage.historyStore();
        }

        @Override
        public DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter)
                throws IOException {
            DurableLog log = storage.start(runtime, state, meter);
            if (state.configs().configs().isEmpty()) {
                log.commands().close();
                throw new FindingException(finding(unusable));
            }
            guard.leaveDatabase();
            guard.findings.report(
                    FindingKind.STORE_UNUSABLE
                            .at(unusable.setting())
                            .with("reason", unusable.message()));
            return log;
        }
    }
}
