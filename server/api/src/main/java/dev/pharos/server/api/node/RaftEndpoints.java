package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Field.textOrJson;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.RaftControl;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Runs operations on the Raft group, with the API of Nacos 2.5.1. These endpoints cannot add or
 * remove members.
 *
 * <p>Pharos has only one Raft group. The names of Nacos' groups are accepted as aliases for it.
 */
public record RaftEndpoints(ClusterView view, RaftControl control) implements Endpoints {
    private static final Set<String> GROUPS =
            Set.of(
                    "pharos",
                    "naming_persistent_service",
                    "naming_persistent_service_v2",
                    "naming_service_metadata",
                    "naming_instance_metadata",
                    "nacos_config",
                    "lock_acquire_service_v2");

    private static final Param<String> COMMAND =
            textOrJson("command")
                    .known("transferLeader", "doSnapshot")
                    .requiredByHandler()
                    .map(sent -> sent.orElse(""));
    private static final Param<String> GROUP = textOrJson("groupId").or("pharos");
    private static final Param<Optional<String>> NODE =
            textOrJson("value").about("the ip:port of a node").optional();

    @Override
    public List<Endpoint> endpoints() {

        return List.of(
                post(ADMIN, "Transfers the leadership to a node, or takes a snapshot")
                        .at("/v1/core/ops/raft", "/v2/core/ops/raft", "/v3/admin/core/ops/raft")
                        .takes(COMMAND, NODE, GROUP)
                        .async(this::answer),
                get(
                                ADMIN,
                                "Shows the current value of the id generators. In Pharos, that"
                                        + " value is a position in the Raft log")
                        .at("/v1/core/ops/idInfo", "/v2/core/ops/ids", "/v3/admin/core/ops/ids")
                        .immediate(new IdGenerators(view)::show));
    }

    /**
     * Runs the requested Raft operation. In API v1 and v2, an error response also has HTTP status
     * 200.
     */
    private CompletionStage<HttpResponse> answer(Request request) {
        if (request.api() == Api.ADMIN_V3) {
            return run(request).thenApply(_ -> Results.none());
        }
        return Responses.recover(
                run(request).thenApply(_ -> ResultsV1.of(ResultsV1.NO_DATA)),
                Fault.class,
                fault -> ResultsV1.refusal(500, fault.message()));
    }

    private CompletionStage<Void> run(Request request) {
        String command = request.get(COMMAND);
        String group = request.get(GROUP);
        if (!GROUPS.contains(group)) {
            return refused("groupId", group, Phrase.of("pharos"));
        }
        Optional<String> value = request.get(NODE);
        return switch (command) {
            case "doSnapshot" -> snapshot(value);
            case "transferLeader" -> transfer(value);
            default -> refused("command", command, new Phrase("transferLeader or doSnapshot"));
        };
    }

    /**
     * Takes a snapshot on this node. A request with the address of another node is refused. If the
     * cluster has only one node, the address is not checked.
     */
    private CompletionStage<Void> snapshot(Optional<String> at) {
        Cluster cluster = view.now();
        boolean isHere =
                cluster.nodes().size() == 1
                        || at.isEmpty()
                        || find(cluster, at.get()).filter(cluster.ownNode()::equals).isPresent();
        return isHere
                ? control.takeSnapshot()
                : refused(
                        "value",
                        at.orElse(""),
                        new Phrase(
                                "the address of this node; to take a snapshot on another node, send"
                                        + " the request to that node"));
    }

    private CompletionStage<Void> transfer(Optional<String> to) {
        Cluster cluster = view.now();
        Optional<Node> target = to.flatMap(address -> find(cluster, address));
        if (target.flatMap(Node::id).isEmpty()) {
            return refused("value", to.orElse(""), new Phrase("the ip:port of a node"));
        }
        if (cluster.leader().equals(target)) {
            return completedStage(null);
        }
        if (!cluster.isLeading()) {
            Phrase leader =
                    cluster.leader()
                            .map(node -> Phrase.of(node.address()))
                            .orElse(new Phrase("the leader"));
            return failedStage(
                    FaultException.unavailable(
                            new Phrase("this node is not the leader"),
                            new Phrase("send the request to {leader}").with("leader", leader)));
        }
        return control.transferLeadership(target.get().id().orElseThrow());
    }

    /** Finds a node by its host and either its HTTP port or its peer port. */
    private static Optional<Node> find(Cluster cluster, String address) {
        return cluster.nodes().stream()
                .filter(
                        node ->
                                node.address().isSpelled(address)
                                        || new NodeAddress(node.address().host(), node.peerPort())
                                                .isSpelled(address))
                .findFirst();
    }

    private static CompletionStage<Void> refused(String field, String value, Phrase expected) {
        return failedStage(FaultException.invalid(field, value, expected));
    }
}
