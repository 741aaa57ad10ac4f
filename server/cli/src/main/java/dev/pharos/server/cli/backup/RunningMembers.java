package dev.pharos.server.cli.backup;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.cluster.StateProbe;
import dev.pharos.server.cli.options.StartOptions;
import dev.pharos.server.cluster.membership.ClusterStateFile;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the running members of the cluster that a stopped node's data folder belongs to. */
final class RunningMembers {
    private RunningMembers() {}

    /**
     * Throws if a member is running. A restore starts a new cluster, which would lack the newer
     * writes of that member, and would compete with it for the clients and the database.
     */
    static void requireNone(DataFolder folder) throws IOException {
        Map<NodeId, NodeAddress> members = members(folder);
        HttpProbe probe = members.size() > 1 ? probe() : HttpProbe.NONE;
        List<NodeAddress> running =
                members.entrySet().stream()
                        .filter(
                                one ->
                                        probe.ask(one.getValue())
                                                .filter(answer -> mayBe(one.getKey(), answer))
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

    /** A node that does not tell its id may be the member. */
    private static boolean mayBe(NodeId member, HttpProbe.Answer answer) {
        return !answer.isStandalone() && answer.id().map(member::equals).orElse(true);
    }

    /** A damaged folder is a common reason for a restore, so it must not stop the restore. */
    private static Map<NodeId, NodeAddress> members(DataFolder folder) {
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
}
