package dev.pharos.testkit.contract;

import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.snapshot.SnapshotSource;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogStorage;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommitHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Starts replicated logs on the disk, with the same settings for all contract tests. */
final class RaftLogs {
    private static final Duration ALONE_TIMEOUT = Duration.ofMillis(500);
    private static final Duration GROUP_TIMEOUT = Duration.ofMillis(1500);

    private RaftLogs() {}

    /**
     * Starts the log of a node without others. Its id is random, since the library finds members by
     * id in one table for all tests of a process.
     */
    static RaftLog alone(
            NodeRuntime runtime,
            Path folder,
            CommitHandler handler,
            Optional<SnapshotSource> snapshotSource)
            throws IOException {
        String id = UUID.randomUUID().toString();
        return RaftLog.start(
                runtime,
                settings(id, folder, ALONE_TIMEOUT),
                parts(handler, snapshotSource, Optional.empty()));
    }

    /** Starts the log of a node of a group that is not formed yet. */
    static RaftLog member(
            NodeRuntime runtime,
            String id,
            Path folder,
            CommitHandler handler,
            ClusterAccess cluster)
            throws IOException {
        return RaftLog.start(
                runtime,
                settings(id, folder, GROUP_TIMEOUT),
                parts(handler, Optional.empty(), Optional.of(cluster)));
    }

    private static RaftSettings settings(String id, Path folder, Duration timeout) {
        return new RaftSettings(
                new RaftMemberSettings(id, List.of(id), folder, timeout, timeout),
                new RaftSettings.QueueLimits(1024, 1 << 20),
                Duration.ofMinutes(1),
                new RaftSettings.SnapshotPolicy(1 << 20, 1000, Duration.ofHours(1)));
    }

    private static RaftLog.Dependencies parts(
            CommitHandler handler,
            Optional<SnapshotSource> snapshotSource,
            Optional<ClusterAccess> cluster) {
        LogMeter meter = LogMeter.fresh();
        return new RaftLog.Dependencies(
                handler,
                snapshotSource,
                (folder, diskSpace) ->
                        new SegmentLogStorage(
                                folder, new SegmentLogSettings(1 << 20), meter, diskSpace),
                cluster,
                meter,
                Subjects.STANDARD);
    }
}
