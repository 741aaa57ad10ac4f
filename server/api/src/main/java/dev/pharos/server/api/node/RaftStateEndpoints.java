package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.MEMBERS;
import static dev.pharos.server.api.endpoint.CommonParams.REQUIRED_PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Shows the nodes and their Raft state in the formats of Nacos 1.1.3. */
public record RaftStateEndpoints(
        NodeRuntime runtime, ClusterView view, ServiceCatalogService catalog) implements Endpoints {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final String SITE = "unknown";
    private static final RaftStatus NOTHING =
            new RaftStatus(
                    RaftRole.NONE,
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    0,
                    Duration.ZERO,
                    Duration.ZERO);

    private static final Param<String> KEYWORD =
            text("keyword").about("a part of the node's address").or("");
    private static final Param<Boolean> HEALTHY = text("healthy").plainFlag().or(false);
    private static final Param<String> ACTION = text("action").known("view").or("view");

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(MEMBERS, "Shows the role and term of each node")
                        .at("/v1/ns/raft/state")
                        .immediate(this::peers),
                get(MEMBERS, "Shows the role and term of this node")
                        .at("/v1/ns/raft/peer", "/v1/ns/operator/cluster/state")
                        .immediate(this::own),
                get(MEMBERS, "Shows the leader").at("/v1/ns/raft/leader").immediate(this::leader),
                get(MEMBERS, "Lists the role and term of each node, with pagination")
                        .at("/v1/ns/operator/cluster/states")
                        .takes(REQUIRED_PAGE, KEYWORD)
                        .immediate(this::page),
                get(MEMBERS, "Lists the nodes, and whether they are alive")
                        .at("/v1/ns/operator/servers", "/v1/ns/ops/servers")
                        .takes(HEALTHY)
                        .immediate(this::servers),
                get(
                                MEMBERS,
                                "Lists the nodes by site (data center). In Pharos, all nodes belong"
                                        + " to the same site")
                        .at("/v1/ns/operator/distro/status", "/v1/ns/ops/distro/status")
                        .takes(ACTION)
                        .immediate(this::sites));
    }

    private HttpResponse peers(Request request) {
        Cluster cluster = view.now();
        BiConsumer<JsonWriter, Node> item = (json, node) -> peer(json, cluster, node);
        int services = catalog.counts().services();
        return Responses.object(
                request,
                json -> json.objects("peers", cluster.nodes(), item).number("services", services));
    }

    /**
     * Returns a page of nodes, with the JSON field names that the console of Nacos 1.1.3 expects.
     */
    private HttpResponse page(Request request) {
        Cluster cluster = view.now();
        List<Node> found =
                cluster.nodes().stream()
                        .filter(
                                node ->
                                        node.address().toString().contains(request.get(KEYWORD))
                                                || node.address().isNamedBy(request.get(KEYWORD)))
                        .toList();
        List<Node> page = Page.of(found, request.get(REQUIRED_PAGE)).items();
        BiConsumer<JsonWriter, Node> item = (json, node) -> entry(json, cluster, node);
        return Responses.object(
                request,
                json -> json.number("count", found.size()).objects("clusterStateList", page, item));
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

    private HttpResponse own(Request request) {
        Cluster cluster = view.now();
        return Responses.object(request, json -> peer(json, cluster, cluster.ownNode()));
    }

    /** Returns the leader as JSON inside a string. If there is no leader, the string is "null". */
    private HttpResponse leader(Request request) {
        Cluster cluster = view.now();
        String peer =
                cluster.leader()
                        .map(node -> JsonWriter.string(json -> peer(json, cluster, node)))
                        .orElse("null");
        return Responses.object(request, json -> json.text("leader", peer));
    }

    /**
     * Writes the Raft state of a node. Nacos' consoles know only the roles leader, candidate and
     * follower. So an unreachable node is shown as a follower with its last known term, as in Nacos
     * 1.1.3. Such a node also gets the field {@code "alive": false}.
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

    private static Optional<String> votedFor(Cluster cluster, RaftStatus status) {
        return status.votedFor().flatMap(cluster::find).map(node -> node.address().toString());
    }

    private static String state(Node node, RaftStatus status) {
        boolean speaksForItself =
                node.liveness() == PeerLiveness.UP
                        && (status.role() == RaftRole.LEADER
                                || status.role() == RaftRole.CANDIDATE);
        return (speaksForItself ? status.role() : RaftRole.FOLLOWER).name();
    }

    private HttpResponse servers(Request request) {
        List<Node> shown =
                view.now().nodes().stream()
                        .filter(node -> !request.get(HEALTHY) || node.liveness() == PeerLiveness.UP)
                        .toList();
        return Responses.object(request, json -> json.objects("servers", shown, this::server));
    }

    private HttpResponse sites(Request request) {
        Consumer<JsonWriter> sites =
                json ->
                        json.object(
                                "status",
                                all -> all.objects(SITE, view.now().nodes(), this::server));
        return Responses.object(request, request.get(ACTION).equals("view") ? sites : _ -> {});
    }

    private void server(JsonWriter json, Node node) {
        boolean alive = node.liveness() == PeerLiveness.UP;
        long lastHeardMillis = runtime.millis() - (alive ? 0 : node.since().toMillis());
        json.text("ip", node.address().host())
                .number("servePort", node.address().port())
                .text("site", SITE)
                .number("weight", 1)
                .number("adWeight", 0)
                .flag("alive", alive)
                .number("lastRefTime", lastHeardMillis)
                .text("lastRefTimeStr", STAMP.format(Instant.ofEpochMilli(lastHeardMillis)))
                .text("key", node.address().toString());
    }
}
