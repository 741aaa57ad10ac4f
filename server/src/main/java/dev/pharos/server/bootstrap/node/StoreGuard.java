package dev.pharos.server.bootstrap.node;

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
     * @throws IOException if the settings name an unusable database, and the node cannot use the
     *     data folder instead because the folder is new or has only a copy of a database
     */
    public LoadedSettings decide() throws IOException {
        // A marker file records whether the node uses the data folder or a database. The node's
        // local copy of the database cannot serve as this marker, because the copy is missing after
        // a start that failed early, or after a backup was restored.
        Path mark = folder.path().resolve(DataFolder.STORE);
        String marked = Files.exists(mark) ? Files.readString(mark).strip() : "";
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
            case StoreChoice.Unusable unusable when !hadFolder -> throw refusal(unusable);
            case StoreChoice.DataFolder _ when unusable().isEmpty() -> leaveDatabase(folder);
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
     * Returns the components with an extra startup check if the settings name an unusable database,
     * and unchanged otherwise. With the check, the node falls back to the data folder if the folder
     * contains configurations, and refuses to start if it contains none.
     */
    public NodeComponents guard(NodeComponents components) {
        StoreChoice.Unusable unusable = unusable().orElse(null);
        if (unusable == null) {
            return components;
        }
        return components.with(
                () -> new Guarded(components.storageFactory().open(), unusable, folder, findings));
    }

    /**
     * Returns why the database settings cannot be used, or empty if there is no problem. Missing
     * settings are also a problem if the node last used a database, unless the settings explicitly
     * choose the data folder.
     */
    private Optional<StoreChoice.Unusable> unusable() {
        return unusable(loaded, folder.path());
    }

    private static Optional<StoreChoice.Unusable> unusable(LoadedSettings loaded, Path folder) {
        return switch (loaded.store()) {
            case StoreChoice.Unusable unusable -> Optional.of(unusable);
            case StoreChoice.DataFolder(boolean isAsked)
                    when !isAsked && Files.exists(DataFolder.configCopy(folder)) ->
                    Optional.of(
                            new StoreChoice.Unusable(
                                    "db.url.0",
                                    "missing",
                                    "the address of the database that this node last used; to use"
                                            + " the data folder instead, set"
                                            + " spring.sql.init.platform=derby"));
            case StoreChoice.DataFolder _, StoreChoice.Chosen _, StoreChoice.Implied _ ->
                    Optional.empty();
        };
    }

    /**
     * Switches the node from a database to the data folder, by deleting the local copy of the
     * database and the marker file that records the store. If the node later switches back, it
     * imports into the database the changes that were made in the data folder in the meantime.
     */
    private static void leaveDatabase(DataFolder folder) throws IOException {
        Files.deleteIfExists(folder.configCopy());
        Files.deleteIfExists(folder.path().resolve(DataFolder.STORE));
    }

    private static IOException refusal(StoreChoice.Unusable unusable) {
        return new FindingException(finding(unusable));
    }

    private static Findings.Finding finding(StoreChoice.Unusable unusable) {
        return FindingKind.STORE_REFUSED.at(unusable.setting(), unusable.message());
    }

    private record Guarded(
            DurableStorage storage,
            StoreChoice.Unusable unusable,
            DataFolder folder,
            Findings findings)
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
                throw refusal(unusable);
            }
            leaveDatabase(folder);
            findings.report(FindingKind.STORE_UNUSABLE.at(unusable.setting(), unusable.message()));
            return log;
        }
    }
}
