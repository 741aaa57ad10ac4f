package dev.pharos.server.api.console;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.client.ClientDirectory.NodeLoad;
import dev.pharos.server.spi.client.ClientDirectory.NodeResources;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.PeerLiveness;
import java.util.List;
import java.util.Optional;

/** Writes the nodes of a cluster as JSON, with the resources and load that each node reports. */
record NodeStatusJson(List<NodeResources> resources, List<NodeLoad> loads) {
    void write(JsonWriter json, Cluster cluster) {
        json.flag("standalone", cluster.standalone())
                .textOrNull("refusal", cluster.refusal().map(Fault::message).orElse(null));
        json.objects(
                "nodes",
                cluster.nodes(),
                (members, node) ->
                        write(members, node, node.id().equals(Optional.of(cluster.self()))));
    }

    private void write(JsonWriter json, Node node, boolean self) {
        json.text("address", node.address().toString())
                .flag("self", self)
                .flag("reachable", self || node.liveness() == PeerLiveness.UP)
                .number("sinceMillis", node.since().toMillis())
                .text("problem", node.problem().english())
                .text("problemZh", node.problem().chinese())
                .number("grpcPort", node.grpcPort());
        if (node.status().isPresent()) {
            write(json, node.status().get());
        } else {
            json.text("role", "UNKNOWN").nullMember("term").nullMember("applied");
        }
        resources.stream()
                .filter(one -> one.node().equals(node.address()))
                .findFirst()
                .ifPresentOrElse(
                        found -> json.object("resources", members -> write(members, found)),
                        () -> json.nullMember("resources"));
    }

    private static void write(JsonWriter json, RaftStatus status) {
        json.text("role", status.role().name())
                .number("term", status.term())
                .number("applied", status.applied());
    }

    private void write(JsonWriter json, NodeResources found) {
        Optional<NodeLoad> load =
                loads.stream().filter(one -> one.node().equals(found.node())).findFirst();
        json.text("version", found.version())
                .number("clients", load.map(NodeLoad::clients).orElse(0))
                .number("cpu", load.map(NodeLoad::cpu).orElse(0.0))
                .number("heapUsed", found.memory().used())
                .number("heapMax", found.memory().total())
                .number("diskFree", found.disk().total() - found.disk().used())
                .number("diskTotal", found.disk().total())
                .number("uptimeMillis", found.uptime().toMillis());
    }
}
