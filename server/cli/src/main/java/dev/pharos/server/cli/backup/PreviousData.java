package dev.pharos.server.cli.backup;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.cluster.StateProbe;
import dev.pharos.server.cli.options.StartOptions;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cluster.membership.ClusterStateFile;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import dev.pharos.server.storage.ConflictPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The data that a restore replaces in a data folder. */
record PreviousData(DataFolder folder, OutputFormat format) {
    /**
     * Throws if another member of the folder's cluster is running. A restore starts a new cluster,
     * which would lack the newer writes of that member, and would compete with it for the clients
     * and the database.
     */
    void requireStoppedCluster() throws IOException {
        Map<NodeId, NodeAddress> members = otherMembers();
        HttpProbe probe = members.isEmpty() ? HttpProbe.NONE : probe();
        List<NodeAddress> running =
                members.entrySet().stream()
                        .filter(
                                member ->
                                        probe.ask(member.getValue())
                                                .flatMap(HttpProbe.Answer::id)
                                                .filter(member.getKey()::equals)
                                                .isPresent())
                        .map(Map.Entry::getValue)
                        .sorted()
                        .toList();
        if (!running.isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was restored, because these members are"
                                            + " running with the cluster's data: {nodes}. To"
                                            + " repair only this node, start it with an empty"
                                            + " data folder. If the cluster has lost its"
                                            + " majority, run `pharos cluster recover` on a"
                                            + " running member. To take the whole cluster back to"
                                            + " the backup, stop all nodes first")
                            .with("nodes", Phrase.list(running)));
        }
    }

    /** A damaged folder is a common reason for a restore, so it must not stop the restore. */
    private Map<NodeId, NodeAddress> otherMembers() {
        try {
            return ClusterStateFile.open(folder.clusterState()).content().known();
        } catch (IOException _) {
            return Map.of();
        }
    }

    private static HttpProbe probe() {
        try {
            return StateProbe.of(new StartOptions().check().loaded().settings());
        } catch (IOException | SettingException _) {
            return new StateProbe(SettingKeys.CONTEXT_PATH.standard(), Optional.empty());
        }
    }

    /** Loads the state of the folder, or returns empty if it has no readable state. Blocks. */
    Optional<StateSnapshot> load() {
        if (!folder.hasData()) {
            return Optional.empty();
        }
        try (var node = new OfflineNode(folder, Optional::empty, ConflictPolicy.STOP)) {
            return Optional.of(node.state());
        } catch (IOException | RuntimeException damaged) {
            format.note(
                    new Phrase(
                                    "the previous data cannot be read, so it is not"
                                            + " compared with the backup: {reason}")
                            .with("reason", Phrase.messageOf(damaged)));
            return Optional.empty();
        }
    }

    /** Says what the folder has, and what it gets instead. */
    void compare(StateSnapshot state, BackupSummary backup) {
        if (Files.exists(folder.configCopy())) {
            return; // The configurations are in a database, which a restore does not change.
        }
        NodeSnapshotSource.Counts own = NodeSnapshotSource.Counts.of(state);
        format.note(
                new Phrase(
                                "the data folder has {count} configurations at revision"
                                        + " {revision}; a restore replaces them with"
                                        + " {backupCount} configurations at revision"
                                        + " {backupRevision}")
                        .with("count", own.configs())
                        .with("revision", own.revision())
                        .with("backupCount", backup.counts().configs())
                        .with("backupRevision", backup.counts().revision()));
    }
}
