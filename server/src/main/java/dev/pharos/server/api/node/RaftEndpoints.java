package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Field.textOrJson;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.failedStage;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.RaftControl;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Operations on the Raft group. Members are changed by {@code pharos cluster} alone.
 *
 * <p>There is one group. The groups that Nacos has in its place are accepted as names of it.
 * Source: Nacos 2.5.1.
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
            textOrJson("value").about("ip:port of a node").optional();

    @Override
    public List<Endpoint> endpoints() {
        IdGenerators ids = new IdGenerators(view);
        return List.of(
                post(ADMIN, "Moves the lead to a node, or takes a snapshot")
                        .at("/v1/core/ops/raft", "/v2/core/ops/raft", "/v3/admin/core/ops/raft")
                        .takes(COMMAND, NODE, GROUP)
                        .async(this::answer),
                get(ADMIN, "Shows the last id, which is a position in the log")
                        .at("/v1/core/ops/idInfo")
                        .immediate(_ -> ResultsV1.of(ids::byName)),
                get(ADMIN, "Shows the last id, which is a position in the log")
                        .at("/v2/core/ops/ids", "/v3/admin/core/ops/ids")
                        .immediate(
                                r ->
                                        r.api() == Api.V2
                                                ? ResultsV1.of(ids::list)
                                                : Results.of(ids::list)));
    }

    /** Before v3 a refusal has status 200 too. */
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
            return refused("groupId", group, "pharos");
        }
        Optional<String> value = request.get(NODE);
        return switch (command) {
            case "doSnapshot" -> snapshot(value);
            case "transferLeader" -> transfer(value);
            default -> refused("command", command, "transferLeader or doSnapshot");
        };
    }

    /**
     * A node takes its own snapshots, so it must be the one that is named; a lone node always is.
     */
    private CompletionStage<Void> snapshot(Optional<String> at) {
        Cluster cluster = view.now();
        boolean isHere =
                cluster.nodes().size() == 1
                        || at.isEmpty()
                        || find(cluster, at.get()).filter(cluster.ownNode()::equals).isPresent();
        return isHere
                ? control.takeSnapshot()
                : refused("value", at.orElse(""), "this node, or ask the other one");
    }

    private CompletionStage<Void> transfer(Optional<String> to) {
        Cluster cluster = view.now();
        Optional<Node> target = to.flatMap(address -> find(cluster, address));
        if (target.flatMap(Node::id).isEmpty()) {
            return refused("value", to.orElse(""), "ip:port of a node");
        }
        if (cluster.leader().equals(target)) {
            return completedStage(null);
        }
        if (!cluster.isLeading()) {
            String leader =
                    cluster.leader().map(node -> node.address().toString()).orElse("the leader");
            return failedStage(
                    FaultException.unavailable("this node does not lead", "ask " + leader));
        }
        return control.transferLeadership(target.get().id().orElseThrow());
    }

    /** Finds a node by its HTTP address, or by the one at which other nodes reach it. */
    private static Optional<Node> find(Cluster cluster, String address) {
        return cluster.nodes().stream()
                .filter(
                        node ->
                                address.equals(node.address().toString())
                                        || address.equals(
                                                node.address().host() + ":" + node.peerPort()))
                .findFirst();
    }

    private static CompletionStage<Void> refused(String field, String value, String expected) {
        return failedStage(FaultException.invalid(field, value, expected));
    }
}
