package dev.pharos.server.api.json;

import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.PeerLiveness;
import java.util.List;

/**
 * Writes a node as JSON, in the format of Nacos' core APIs. Pharos adds some fields of its own.
 *
 * @param version the Nacos version that the nodes report
 */
public record NodeJson(Cluster cluster, long nowMillis, NacosVersion version, boolean withChinese) {
    private static final String GROUP = "naming_persistent_service_v2";

    /** Writes all fields of a node, including the fields that Pharos adds. */
    public void write(JsonWriter json, Node node) {
        write(json, node, true);
    }

    /**
     * Writes only the fields that Nacos has. Adds the field {@code problem} if the node has a
     * problem.
     */
    public void writeBrief(JsonWriter json, Node node) {
        write(json, node, false);
        if (!node.problem().isEmpty()) {
            json.phrase("problem", node.problem(), withChinese);
        }
    }

    private void write(JsonWriter json, Node node, boolean isFull) {
        json.text("ip", node.address().host())
                .number("port", node.address().port())
                .text("state", state(node.liveness()))
                .object("extendInfo", extended -> extended(extended, node, isFull))
                .text("address", node.address().toString())
                .number("failAccessCnt", 0)
                .object("abilities", NodeJson::abilities)
                .flag("grpcReportEnabled", true);
    }

    /** Returns the name that Nacos' APIs use for the state of a node. */
    public static String state(PeerLiveness liveness) {
        return switch (liveness) {
            case UNKNOWN -> "STARTING";
            case UP -> "UP";
            case SUSPECT -> "SUSPICIOUS";
            case DOWN -> "DOWN";
        };
    }

    private void extended(JsonWriter json, Node node, boolean isFull) {
        json.number("lastRefreshTime", nowMillis - node.since().toMillis())
                .object(
                        "raftMetaData",
                        raft -> raft.object("metaDataMap", map -> groups(map, node)))
                .text("raftPort", Integer.toString(node.peerPort()))
                .flag("readyToUpgrade", true)
                .flag("supportGrayModel", true)
                .text("version", version.number());
        if (isFull) {
            node.id().ifPresent(id -> json.text("nodeId", id.value()));
            json.number("sinceMillis", node.since().toMillis())
                    .phrase("problem", node.problem(), withChinese);
            node.status().ifPresent(status -> raftStatus(json, status));
        }
    }

    private static void raftStatus(JsonWriter json, ClusterView.RaftStatus status) {
        json.text("role", status.role().name())
                .number("term", status.term())
                .number("applied", status.applied());
    }

    private void groups(JsonWriter json, Node node) {
        node.status().ifPresent(status -> json.object(GROUP, group -> raftGroup(group, status)));
    }

    private void raftGroup(JsonWriter json, ClusterView.RaftStatus status) {
        json.textOrNull("leader", status.leader().flatMap(cluster::find).map(NodeJson::peer))
                .texts("raftGroupMember", members())
                .number("term", status.term());
    }

    private List<String> members() {
        return cluster.nodes().stream()
                .filter(node -> node.status().isPresent())
                .map(NodeJson::peer)
                .toList();
    }

    private static String peer(Node node) {
        return new NodeAddress(node.address().host(), node.peerPort()).toString();
    }

    private static void abilities(JsonWriter json) {
        json.object(
                        "remoteAbility",
                        remote ->
                                remote.flag("supportRemoteConnection", true)
                                        .flag("grpcReportEnabled", true))
                .object("configAbility", config -> config.flag("supportRemoteMetrics", false))
                .object("namingAbility", naming -> naming.flag("supportJraft", true));
    }
}
