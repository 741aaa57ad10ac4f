package dev.pharos.server.api.console;

import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.FindingJson;
import dev.pharos.server.spi.client.ClientDirectory.NodeLoad;
import dev.pharos.server.spi.client.ClientDirectory.NodeResources;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.finding.Diagnosis;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of the cluster and their problems.
 *
 * @param refusal why the cluster accepts no writes, or null if it accepts writes
 * @param noLeaderZh why the cluster has no leader, in Chinese
 * @param noLeaderMillis how long this node has had no leader. Absent if it has a leader.
 * @param hasHadLeader comes with noLeaderMillis. False if this node has had no leader since it
 *     started.
 * @param noDatabaseMillis how long this node has been unable to use its database. Absent if it can.
 * @param hasHadDatabase comes with noDatabaseMillis. False if this node has not used its database
 *     since it started.
 * @param database the addresses of the database servers, separated by commas. Absent if this node
 *     uses no database, or if the caller is not an administrator.
 */
public record ClusterStatus(
        boolean standalone,
        @Nullable String refusal,
        List<WriteRefusals.Refusal> refusals,
        List<ClusterNode> nodes,
        List<Finding> findings,
        Optional<String> noLeaderZh,
        Optional<Duration> noLeaderMillis,
        Optional<Boolean> hasHadLeader,
        Optional<Duration> noDatabaseMillis,
        Optional<Boolean> hasHadDatabase,
        Optional<String> database) {
    /**
     * One node.
     *
     * @param self whether this is the node that has answered the request
     * @param sinceMillis how long the node has been reachable, or unreachable
     * @param problem empty if the node has no problem
     * @param role a LEARNER is catching up and cannot vote yet. NONE means that the node is not a
     *     member yet.
     * @param applied the index of the last log entry that the node has applied
     * @param resources null if the node does not answer
     */
    public record ClusterNode(
            String address,
            boolean self,
            boolean reachable,
            Duration sinceMillis,
            Phrase problem,
            int grpcPort,
            RaftRole role,
            @Nullable Long term,
            @Nullable Long applied,
            @Nullable Resources resources) {
        static ClusterNode of(Node node, NodeId self, @Nullable Resources resources) {
            boolean isSelf = node.id().equals(Optional.of(self));
            return new ClusterNode(
                    node.address().toString(),
                    isSelf,
                    isSelf || node.liveness() == PeerLiveness.UP,
                    node.since(),
                    node.problem(),
                    node.grpcPort(),
                    node.status().map(RaftStatus::role).orElse(RaftRole.UNKNOWN),
                    node.status().map(RaftStatus::term).orElse(null),
                    node.status().map(RaftStatus::applied).orElse(null),
                    resources);
        }
    }

    /** The load of a node. The sizes are in bytes. */
    @JsonTypeName("NodeResources")
    public record Resources(
            String version,
            int clients,
            double cpu,
            long heapUsed,
            long heapMax,
            long diskFree,
            long diskTotal,
            Duration uptimeMillis) {
        static Resources of(NodeResources found, List<NodeLoad> loads) {
            var load = loads.stream().filter(one -> one.node().equals(found.node())).findFirst();
            return new Resources(
                    found.version(),
                    load.map(NodeLoad::clients).orElse(0),
                    load.map(NodeLoad::cpu).orElse(0.0),
                    found.memory().used(),
                    found.memory().total(),
                    found.disk().total() - found.disk().used(),
                    found.disk().total(),
                    found.uptime());
        }
    }

    /** A finding, as {@link FindingJson} writes it for the health endpoints on an event loop. */
    public record Finding(@JsonValue @JsonRawValue String json) {
        static Finding of(Diagnosis.Entry entry) {
            return new Finding(JsonWriter.string(json -> FindingJson.write(json, entry)));
        }
    }
}
