package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.bootstrap.cluster.CatchUp;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.cluster.raft.history.HistoryFiles;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogStorage;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.NamedRefusals;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.state.StateMachines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Stores the Raft log, the snapshots and the history files in the data folder. */
public record DataFolderStorage(
        RaftSettings settings,
        HistoryFiles historyStore,
        Optional<ClusterRuntime> cluster,
        Subjects subjects)
        implements DurableStorage {

    private static final long HISTORY_FILE_BYTES = 16 << 20;

    /** Opens the storage. Without a cluster, fails if the folder belongs to a cluster. */
    public static DataFolderStorage open(RaftSettings settings, Optional<ClusterRuntime> cluster)
            throws IOException {
        RaftMemberSettings member = settings.member();
        if (cluster.isEmpty()) {
            Path stateFile = member.folder().resolveSibling(DataFolder.CLUSTER_STATE);
            ClusterRuntime.requireStandalone(stateFile, new NodeId(member.self()));
        }
        Path folder = member.history();
        return new DataFolderStorage(
                settings,
                HistoryFiles.open(folder, HISTORY_FILE_BYTES),
                cluster,
                Subjects.STANDARD);
    }

    @Override
    public DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter)
            throws IOException {
        boolean hasData = settings.member().hasData();
        CompletableFuture<SegmentLogStorage> segments = new CompletableFuture<>();
        RaftLog.Dependencies dependencies =
                new RaftLog.Dependencies(
                        state,
                        Optional.of(new NodeSnapshotSource(state, historyStore, subjects)),
                        (folder, diskSpace) -> {
                            historyStore.setDiskSpaceListener(diskSpace);
                            segments.complete(
                                    new SegmentLogStorage(
                                            folder, SegmentLogSettings.STANDARD, meter, diskSpace));
                            return segments.join();
                        },
                        cluster.map(c -> new ClusterAccess(c.network(), c.membership()::noLeader)),
                        meter,
                        subjects);
        RaftLog log = RaftLog.start(runtime, settings, dependencies);
        if (cluster.isPresent()) {
            try {
                cluster.get().membership().start(log.group(), hasData);
            } catch (IOException e) {
                log.close();
                throw e;
            }
            CatchUp.await(log, cluster.get(), state);
        }
        NamedRefusals named = new NamedRefusals(cluster.map(one -> one.self().address()));
        ContentStore contents =
                new FolderContents(state.configs(), log, segments.join(), historyStore);
        var member =
                new DurableLog.Member(
                        log,
                        cluster.map(_ -> log.health()),
                        log::status,
                        log::refusal,
                        List.of(contents));
        return new DurableLog(named.of(log), log, member);
    }
}
