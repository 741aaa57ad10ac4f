package dev.pharos.server.api.v1.naming;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.PeerLiveness;
import dev.pharos.core.model.RaftRole;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ServiceJson;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.ClusterView;
import dev.pharos.server.spi.ClusterView.Cluster;
import dev.pharos.server.spi.ClusterView.Node;
import dev.pharos.server.spi.ClusterView.RaftStatus;
import dev.pharos.server.spi.ServiceList;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Endpoints that only Nacos 1.1.3 has: those for clients before 0.8, and those that show the Raft
 * state.
 */
final class LegacyRoutes {
    private static final RaftStatus NOTHING =
            new RaftStatus(
                    RaftRole.NONE,
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    0,
                    Duration.ZERO,
                    Duration.ZERO);

    private final InstanceService instances;
    private final ServiceCatalogService catalog;
    private final ClusterView view;

    LegacyRoutes(NamingV1.Services services) {
        this.instances = services.instances();
        this.catalog = services.catalog();
        this.view = services.view();
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/api/hello", NamingResponses::ok),
                prompt("GET", base + "/api/srvIPXT", this::hosts),
                prompt("GET", base + "/api/allDomNames", this::names),
                prompt("GET", base + "/raft/state", this::state),
                prompt("GET", base + "/raft/peer", this::own),
                prompt("GET", base + "/raft/leader", this::leader),
                prompt("GET", base + "/operator/cluster/states", this::page),
                prompt("PUT", base + "/service/checksum", this::checksum));
    }

    private CompletionStage<HttpResponse> hosts(HttpCall call) {
        ServiceName service = NamingParameters.service(call, "dom");
        String clusters = call.parameter("clusters").orElse("");
        if (instances.find(NamingParameters.caller(call), service).isEmpty()) {
            return NamingResponses.nothing(call, service, clusters);
        }
        return NamingResponses.now(
                NamingResponses.encoded(
                        call,
                        ServiceJson.http(
                                instances.query(NamingParameters.caller(call), service, clusters),
                                clusters,
                                NamingParameters.params(call).plainFlag("healthyOnly", false))));
    }

    private CompletionStage<HttpResponse> names(HttpCall call) {
        Map<String, List<String>> names = new TreeMap<>();
        catalog.services(NamingParameters.caller(call))
                .forEach(
                        view -> {
                            ServiceName name = view.value().name();
                            names.computeIfAbsent(name.namespace().id(), _ -> new ArrayList<>())
                                    .add(name.name());
                        });
        return NamingResponses.json(
                call,
                json ->
                        json.object("doms", spaces -> names.forEach(spaces::texts))
                                .number("count", names.size()));
    }

    private CompletionStage<HttpResponse> state(HttpCall call) {
        Cluster cluster = view.now();
        return NamingResponses.json(
                call,
                json ->
                        json.array(
                                        "peers",
                                        cluster.nodes(),
                                        (array, node) ->
                                                array.element(one -> peer(one, cluster, node)))
                                .number("services", catalog.counts().services()));
    }

    /** Returns the nodes for the console of 1.1.3, which uses its own names for the members. */
    private CompletionStage<HttpResponse> page(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        Page.Request page = PageParameters.strict(parameters);
        String part = parameters.text("keyword").orElse("");
        Cluster cluster = view.now();
        List<Node> found =
                cluster.nodes().stream()
                        .filter(node -> node.address().toString().contains(part))
                        .toList();
        return NamingResponses.json(
                call,
                json ->
                        json.number("count", found.size())
                                .array(
                                        "clusterStateList",
                                        Page.of(found, page).items(),
                                        (array, node) ->
                                                array.element(one -> entry(one, cluster, node))));
    }

    private static void entry(JsonWriter json, Cluster cluster, Node node) {
        RaftStatus status = node.status().orElse(NOTHING);
        json.text("nodeIp", node.address().toString())
                .text("nodeState", state(node, status))
                .number("clusterTerm", status.term())
                .number("leaderDueMs", status.electionDue().toMillis())
                .textOrNull("voteFor", votedFor(cluster, status))
                .number("heartbeatDueMs", status.heartbeatDue().toMillis());
    }

    private CompletionStage<HttpResponse> own(HttpCall call) {
        Cluster cluster = view.now();
        return NamingResponses.json(call, json -> peer(json, cluster, cluster.ownNode()));
    }

    /**
     * Returns the leader as JSON in a string; without a leader the string is "null", as in 1.1.3.
     */
    private CompletionStage<HttpResponse> leader(HttpCall call) {
        Cluster cluster = view.now();
        String peer =
                cluster.leader()
                        .map(node -> JsonWriter.object(json -> peer(json, cluster, node)))
                        .map(json -> new String(json, StandardCharsets.UTF_8))
                        .orElse("null");
        return NamingResponses.json(call, json -> json.text("leader", peer));
    }

    /**
     * Writes a node. Consoles know three roles, so a node that does not answer is shown as a
     * follower in its last known term, as in 1.1.3; an additional member says that it is not
     * reachable.
     */
    private static void peer(JsonWriter json, Cluster cluster, Node node) {
        RaftStatus status = node.status().orElse(NOTHING);
        json.text("ip", node.address().toString())
                .textOrNull("voteFor", votedFor(cluster, status))
                .number("term", status.term())
                .number("leaderDueMs", status.electionDue().toMillis())
                .number("heartbeatDueMs", status.heartbeatDue().toMillis())
                .text("state", state(node, status));
        if (node.liveness() != PeerLiveness.UP) {
            json.flag("alive", false);
        }
    }

    private static @Nullable String votedFor(Cluster cluster, RaftStatus status) {
        return status.votedFor()
                .flatMap(cluster::find)
                .map(node -> node.address().toString())
                .orElse(null);
    }

    private static String state(Node node, RaftStatus status) {
        boolean speaksForItself =
                node.liveness() == PeerLiveness.UP
                        && (status.role() == RaftRole.LEADER
                                || status.role() == RaftRole.CANDIDATE);
        return (speaksForItself ? status.role() : RaftRole.FOLLOWER).name();
    }

    /**
     * Returns a checksum of the service as this server encodes it. Equal services have equal
     * checksums, but those of Nacos differ.
     */
    private CompletionStage<HttpResponse> checksum(HttpCall call) {
        ServiceName service = NamingParameters.service(call);
        byte[] form =
                ServiceJson.http(
                        new ServiceList(
                                instances.query(NamingParameters.caller(call), service, "").view(),
                                0),
                        "",
                        false);
        String sum = HexFormat.of().formatHex(md5().digest(form));
        return NamingResponses.json(call, json -> json.text("checksum", sum));
    }

    private static MessageDigest md5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
