package dev.pharos.server.storage.factory;

import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.storage.DatabaseHistory;
import dev.pharos.server.storage.DatabaseReport;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.commandlog.DatabaseLog;
import dev.pharos.server.storage.connection.PoolSettings;
import dev.pharos.server.storage.dialect.DatabaseAddress;
import dev.pharos.server.storage.dialect.InvalidUrlException;
import dev.pharos.server.storage.dialect.ServerUrls;
import dev.pharos.server.storage.tables.DatabaseHistoryStore;
import dev.pharos.server.storage.tables.DatabaseInspector;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Opens, checks and inspects the database that the settings name. */
public final class Databases {
    private Databases() {}

    /**
     * Starts to read the database in the background. {@link DatabaseStore#awaitState} waits for the
     * result.
     */
    public static DatabaseStore open(
            NodeRuntime runtime,
            StorageSettings settings,
            DatabaseStore.Dependencies dependencies) {
        return DatabaseLog.open(runtime, settings, dependencies);
    }

    /**
     * Returns a reader for the history of configurations in the database.
     *
     * @param named a function that adds this node's address to error messages
     */
    public static DatabaseHistory history(StorageSettings settings, UnaryOperator<Fault> named) {
        return new DatabaseHistoryStore(settings, named);
    }

    /**
     * Examines the tables, and changes nothing. Blocks.
     *
     * @throws IOException with one line that says why the database cannot be read
     */
    public static DatabaseReport inspect(StorageSettings settings) throws IOException {
        return DatabaseInspector.inspect(settings);
    }

    /**
     * Checks the addresses and the pool properties. Returns one note for each setting that Pharos
     * ignores. Throws {@code IllegalArgumentException} if a value is invalid.
     */
    public static List<String> check(StorageSettings settings) {
        for (int i = 0; i < settings.databases().size(); i++) {
            try {
                var _ = PoolSettings.of(settings, settings.databases().get(i));
            } catch (InvalidUrlException e) {
                throw e.inSetting("db.url." + i);
            }
        }
        Stream<String> parameters =
                ServerUrls.split(settings.databases()).stream()
                        .flatMap(database -> DatabaseAddress.of(database).ignored().stream())
                        .distinct()
                        .map(name -> "the parameter " + name + " of the database URL");
        Stream<String> properties =
                PoolSettings.unknown(settings).stream().map(name -> "db.pool.config." + name);
        return Stream.concat(parameters, properties)
                .map(what -> what + " is ignored by Pharos")
                .toList();
    }
}
