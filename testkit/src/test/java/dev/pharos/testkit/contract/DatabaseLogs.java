package dev.pharos.testkit.contract;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.bootstrap.storage.ChangeLogCodec;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.spi.store.Decryption;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.RoutingCommandLog;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.factory.Databases;
import dev.pharos.testkit.database.DatabaseKind;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.database.NoLocalCopy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Logs over a real database. */
public final class DatabaseLogs {
    private DatabaseLogs() {}

    /** Starts a log over an empty database. */
    static CommandLog start(
            DatabaseKind kind, NodeRuntime runtime, CommitHandler handler, Path folder)
            throws IOException {
        DatabaseServer server = kind.start(folder);
        NacosDatabase.create(server);
        DatabaseStore configs =
                startLog(
                        runtime,
                        settings(server),
                        new DatabaseStore.Dependencies(
                                handler,
                                new NoState(),
                                new ChangeLogCodec(),
                                new NoLocalCopy(),
                                new FindingRegistry(),
                                ClusterStore.STANDALONE));
        CommandLog services =
                CommandLogContract.Kind.RAFT.start(runtime, handler, folder.resolve("raft"));
        CommandLog log = new RoutingCommandLog(services, configs);
        return new WithServer(log, server);
    }

    static StorageSettings settings(DatabaseServer server) {
        return new StorageSettings(
                List.of(
                        new StorageSettings.Database(
                                server.url("nacos"), DatabaseServer.USER, DatabaseServer.PASSWORD)),
                Map.of(),
                Duration.ofSeconds(10),
                1024,
                1 << 20,
                StorageSettings.POLL,
                StorageSettings.CATCH_UP_TIME,
                false);
    }

    /** The log of a test ends with its server. */
    private record WithServer(CommandLog log, DatabaseServer server) implements CommandLog {
        @Override
        public <O extends Outcome> CompletionStage<O> append(
                Command<O> command, Deadline deadline) {
            return log.append(command, deadline);
        }

        @Override
        public CompletionStage<Void> barrier(Deadline deadline) {
            return log.barrier(deadline);
        }

        @Override
        public void close() {
            log.close();
            server.close();
        }
    }

    /** State of a handler that only records commands. */
    private static final class NoState implements ConfigReplica {
        @Override
        public CompletionStage<Boolean> has(Map<ConfigKey, String> md5s) {
            return CompletableFuture.completedStage(true);
        }

        @Override
        public Decryption decryption() {
            return (_, content) -> content;
        }

        @Override
        public long bytes() {
            return 0;
        }

        @Override
        public CompletionStage<ConfigState.Snapshot> snapshot() {
            return CompletableFuture.completedStage(new ConfigState().snapshot());
        }

        @Override
        public CompletionStage<Long> restore(ConfigState.Snapshot snapshot) {
            return CompletableFuture.completedStage(snapshot.counters().revision());
        }
    }

    /**
     * Reads the configurations from the database. If it is away, the copy on the disk is used and
     * the database is tried again in the background.
     *
     * @throws IOException with one line that says what an operator must change
     */
    public static DatabaseStore startLog(
            NodeRuntime runtime, StorageSettings settings, DatabaseStore.Dependencies dependencies)
            throws IOException {
        DatabaseStore log = Databases.open(runtime, settings, dependencies);
        try {
            log.awaitState();
        } catch (IOException e) {
            log.close();
            throw e;
        }
        return log;
    }
}
