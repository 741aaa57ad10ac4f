package dev.pharos.server.cli.backup;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DataFolderStorage;
import dev.pharos.server.bootstrap.storage.DatabaseStorage;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.cluster.raft.OfflineLogCopy;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.files.OwnerOnly;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.BackupSource;
import dev.pharos.server.spi.log.BackupSource.Backup;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.storage.ConflictException;
import dev.pharos.server.storage.ConflictPolicy;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Loads the state of a stopped node, for a backup or a merge. It opens no ports.
 *
 * <p>For a cluster node, this class reads a temporary copy of the Raft log. Reading a log starts a
 * Raft member, which writes a vote and new entries. These writes must not reach the original log.
 */
public final class OfflineNode implements AutoCloseable {
    private final Deque<Closeable> closing = new ArrayDeque<>();
    private final boolean isMember;
    private final BackupSource backups;
    private @Nullable StateMachines loaded;

    /** Reads the settings of the node, or returns empty if the database must not be used. */
    public interface DatabaseChoice {
        Optional<LoadedSettings> read() throws IOException, SettingException;
    }

    /**
     * Loads the state from a data folder, and from the database if there is one. Blocks.
     *
     * @param folder the folder, which must stay open until this node is closed
     * @param policy what to do if the folder and the database have different configurations
     * @throws IOException if the folder has no readable state
     */
    public OfflineNode(DataFolder folder, DatabaseChoice database, ConflictPolicy policy)
            throws IOException {
        this(folder, database, policy, false);
    }

    /** Loads the state from a copy of the Raft log, without a database. Blocks. */
    static OfflineNode ofCopy(DataFolder folder) throws IOException {
        return new OfflineNode(folder, Optional::empty, ConflictPolicy.STOP, true);
    }

    private OfflineNode(
            DataFolder folder, DatabaseChoice database, ConflictPolicy policy, boolean needsCopy)
            throws IOException {
        String id = folder.nodeId(new SecureRandom());
        Path own = folder.log();
        Path copy = folder.path().resolve("backup-copy");
        isMember = !ClusterRuntime.isStandalone(folder.clusterState(), new NodeId(id));
        boolean isCopy = isMember || needsCopy;
        Path log = isCopy ? copy.resolve(own.getFileName()) : own;
        try {
            if (isCopy) {
                FileUtils.delete(copy); // A killed command may have left its copy behind.
                closing.push(() -> FileUtils.delete(copy));
                OwnerOnly.createFolder(copy);
                OfflineLogCopy.write(own, log, id);
            }
            RaftSettings raft = ComponentSettings.standard().raft(log, id);
            DurableStorage.Factory storage = () -> DataFolderStorage.open(raft, Optional.empty());
            Optional<LoadedSettings> settings = database.read();
            if (settings.isPresent()) {
                Findings ignored = new FindingRegistry();
                storage =
                        new DatabaseStorage.Options(
                                        settings.get(),
                                        folder.path(),
                                        policy,
                                        ignored,
                                        Optional.empty())
                                .over(storage);
            }
            backups = start(storage).backups();
        } catch (IOException | SettingException e) {
            close();
            // The message must name the original Raft log instead of its temporary copy.
            Phrase message =
                    Phrase.messageOf(e).map(text -> text.replace(log.toString(), own.toString()));
            throw e instanceof ConflictException conflict
                    ? conflict
                    : new PhrasedException(message, e);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    private DurableLog start(DurableStorage.Factory factory) throws IOException {
        SystemRuntime runtime = new SystemRuntime(OfflineNode::broken);
        closing.push(runtime::close);
        DurableStorage storage = factory.open();
        closing.push(storage.historyStore()::close);
        var dispatcher = new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
        StateMachines state = storage.stateMachines(runtime, StateSettings.STANDARD, dispatcher);
        state.announceChanges(false);
        DurableLog log = storage.start(runtime, state, LogMeter.fresh());
        closing.push(log.commands()::close);
        loaded = state;
        return log;
    }

    /** Returns whether the folder belongs to a cluster with other members. */
    boolean isMember() {
        return isMember;
    }

    void backUp(Path file) throws IOException {
        try (Backup backup = backups.take().toCompletableFuture().join();
                OutputStream out = Files.newOutputStream(file)) {
            backup.writeTo(out);
        }
    }

    StateSnapshot state() {
        return Objects.requireNonNull(loaded).snapshot().toCompletableFuture().join();
    }

    @Override
    public void close() throws IOException {
        while (!closing.isEmpty()) {
            closing.pop().close();
        }
    }

    private static void broken(String loop, Throwable failure) {
        LoggerFactory.getLogger(OfflineNode.class).error("internal error: loop={}", loop, failure);
    }
}
