package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.ANYONE;
import static dev.pharos.server.api.endpoint.Access.MEMBERS;
import static dev.pharos.server.api.endpoint.Access.NEIGHBOUR;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.endpoint.Field.textOrJson;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.NacosVersion;
import dev.pharos.server.api.json.NodeJson;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ClusterView.Cluster;
import dev.pharos.server.spi.cluster.ClusterView.Node;
import dev.pharos.server.spi.cluster.FormationControl;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.RaftRole;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Shows the nodes of the cluster, with the APIs of Nacos 2.5.1 and 3.0.3.
 *
 * <p>Each node reads the node list from its own settings, so requests to change the list are
 * refused.
 */
public record ClusterEndpoints(NodeRuntime runtime, ClusterView view, FormationControl formation)
        implements Endpoints {
    private static final String[] STATES = {"STARTING", "UP", "SUSPICIOUS", "DOWN", "ISOLATION"};
    private static final String NO_REPORTS =
            "a Nacos server cannot join this cluster, because Pharos nodes use a different protocol"
                    + " between themselves";

    private static final HttpResponse NO_REMOVAL =
            ResultsV1.refusal(
                    405,
                    "to remove a node, delete it from the node list (cluster.conf) on every"
                            + " member");

    private static final Param<String> KEYWORD =
            text("keyword").about("a prefix of the node's address").or("");
    private static final Param<String> ADDRESS_START =
            text("address")
                    .about("a prefix of the node's address")
                    .or("")
                    .in(Api.OTHER, KEYWORD)
                    .in(Api.CONSOLE_V3, KEYWORD);
    private static final Param<Optional<String>> STATE =
            text("state")
                    .known(STATES)
                    .as(ClusterEndpoints::state)
                    .optional()
                    .in(Api.OTHER, Param.of(_ -> Optional.empty()));
    private static final Param<String> SOURCE =
            textOrJson("type").known("file", "address-server").required();
    private static final Param<String> WITHOUT =
            raw("without")
                    .about(
                            "the comma-separated addresses of the nodes to skip; the new cluster"
                                    + " forms without waiting for them to start")
                    .or("");
    private static final Param<String> NODES = Field.jsonArray("ip", "port");
    private static final Param<String> ADDRESSES = Field.jsonArray();

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                NEIGHBOUR,
                                "Lists the reachable nodes, one per line. Clients can use this"
                                        + " endpoint as their address server")
                        .at("/serverlist")
                        .immediate(_ -> serverList()),
                get(MEMBERS, "Shows this node")
                        .at(
                                "/v1/core/cluster/self",
                                "/v2/core/cluster/node/self",
                                "/v3/admin/core/cluster/node/self")
                        .immediate(this::self),
                get(MEMBERS, "Lists the nodes with their roles")
                        .at(
                                "/v1/core/cluster/nodes",
                                "/v2/core/cluster/node/list",
                                "/v3/admin/core/cluster/node/list",
                                "/v3/console/core/cluster/nodes")
                        .takes(ADDRESS_START, STATE)
                        .immediate(this::nodes),
                get(MEMBERS, "Lists the addresses of the nodes")
                        .at("/v1/core/cluster/simple/nodes")
                        .immediate(_ -> addresses()),
                get(ANYONE, "Always returns UP, even if the node refuses writes of persistent data")
                        .at("/v1/core/cluster/health")
                        .alsoFor(MEMBERS, "/v2/core/cluster/node/self/health")
                        .immediate(ClusterEndpoints::up),
                post(
                                ADMIN,
                                "Forms a new cluster without waiting for the given nodes to start."
                                        + " Nacos has no such endpoint")
                        .at("/v1/core/cluster/form")
                        .takes(WITHOUT)
                        .blocking(this::form),
                post(
                                ADMIN,
                                "Does nothing. In Nacos, this endpoint switches the source of the"
                                        + " node list. Pharos returns success for type=file, and an"
                                        + " error for other types")
                        .at("/v1/core/cluster/switch/lookup")
                        .alsoAs("PUT", "/v2/core/cluster/lookup", "/v3/admin/core/cluster/lookup")
                        .takes(SOURCE)
                        .immediate(ClusterEndpoints::lookup),
                put(ADMIN, "Always fails. To change the node list, edit conf/cluster.conf")
                        .at("/v2/core/cluster/node/list", "/v3/admin/core/cluster/node/list")
                        .takes(NODES)
                        .immediate(ClusterEndpoints::replaceNodes),
                post(ADMIN, "Always fails. To change the node list, edit conf/cluster.conf")
                        .at("/v1/core/cluster/server/leave")
                        .takes(ADDRESSES)
                        .immediate(ClusterEndpoints::leave),
                delete(ADMIN, "Always fails. To change the node list, edit conf/cluster.conf")
                        .at("/v2/core/cluster/nodes")
                        .takes(text("addresses").required())
                        .immediate(_ -> NO_REMOVAL),
                post(ADMIN, "Always fails, because a Nacos server cannot join a Pharos cluster")
                        .at("/v1/core/cluster/report")
                        .takes(Field.jsonObject())
                        .immediate(_ -> ResultsV1.refusal(400, NO_REPORTS)));
    }

    /**
     * Lists the reachable cluster members, one per line. Lines end with CR LF, because some SDKs
     * split the text only at CR LF. The other SDKs split at LF and trim each line, so CR LF also
     * works for them.
     */
    private HttpResponse serverList() {
        String lines =
                view.now().nodes().stream()
                        .filter(node -> node.liveness() == PeerLiveness.UP && isMember(node))
                        .map(node -> node.address() + "\r\n")
                        .collect(Collectors.joining());
        return HttpResponse.text(200, lines);
    }

    /**
     * Returns false for a node that is waiting to join, or that was removed but is still running.
     */
    private static boolean isMember(Node node) {
        return node.status()
                .filter(now -> now.role() == RaftRole.NONE || now.role() == RaftRole.LEARNER)
                .isEmpty();
    }

    private static HttpResponse up(Request request) {
        return request.api() == Api.V2 ? Results.text("UP") : ResultsV1.text(200, "UP");
    }

    private HttpResponse self(Request request) {
        Cluster cluster = view.now();
        NodeJson format = format(request, cluster);
        return request.api().generation() == 1
                ? ResultsV1.of(
                        json -> json.object("data", one -> format.write(one, cluster.ownNode())))
                : Results.object(json -> format.writeBrief(json, cluster.ownNode()));
    }

    private HttpResponse nodes(Request request) {
        Cluster cluster = view.now();
        String start = request.get(ADDRESS_START);
        Predicate<String> isWanted = state -> request.get(STATE).map(state::equals).orElse(true);
        List<Node> shown =
                cluster.nodes().stream()
                        .filter(
                                node ->
                                        node.address().toString().startsWith(start)
                                                || node.address().isNamedBy(start))
                        .filter(node -> isWanted.test(NodeJson.state(node.liveness())))
                        .toList();
        NodeJson format = format(request, cluster);
        return request.api().generation() == 1
                ? ResultsV1.of(json -> json.objects("data", shown, format::write))
                : Results.list(shown, format::writeBrief);
    }

    private NodeJson format(Request request, Cluster cluster) {
        return new NodeJson(
                cluster,
                runtime.millis(),
                request.api().generation() == 3 ? NacosVersion.V3 : NacosVersion.V2,
                request.call().wantsCodedErrors());
    }

    private HttpResponse addresses() {
        List<String> all =
                view.now().nodes().stream().map(one -> one.address().toString()).toList();
        return ResultsV1.of(json -> json.texts("data", all));
    }

    private HttpResponse form(Request request) {
        formation.formWithout(request.get(WITHOUT));
        return ResultsV1.text(200, "ok");
    }

    private static HttpResponse lookup(Request request) {
        String type = request.get(SOURCE);
        if (request.api().generation() == 1) {
            return type.equals("file")
                    ? ResultsV1.of(ResultsV1.NO_DATA)
                    : ResultsV1.refusal(500, "type: " + type + " (expected: file)");
        }
        return switch (type) {
            case "file" -> Results.flag(true);
            case "address-server" -> setInFile("an address server");
            default -> throw Field.invalid("type", type, new Phrase("file or address-server"));
        };
    }

    private static HttpResponse replaceNodes(Request request) {
        if (Json.parseObjects(request.get(NODES)).isEmpty()) {
            throw Field.invalid("nodes", "", new Phrase("a list of nodes"));
        }
        return setInFile("the node list");
    }

    private static HttpResponse setInFile(String setting) {
        return Results.refusal(
                501,
                ResultCode.SERVER_ERROR,
                setting
                        + " is set in conf/cluster.conf; edit that file, and each node reloads it"
                        + " automatically");
    }

    private static HttpResponse leave(Request request) {
        String nodes = request.get(ADDRESSES).strip();
        if (!nodes.isEmpty() && !nodes.startsWith("[")) {
            throw Field.invalid("nodes", nodes, new Phrase("a JSON array"));
        }
        return NO_REMOVAL;
    }

    private static String state(String text) {
        String state = text.toUpperCase(Locale.ROOT);
        if (!List.of(STATES).contains(state)) {
            throw Field.invalid(
                    Fault.Topic.NODE_STATE, "state", state, Phrase.list(List.of(STATES)));
        }
        return state;
    }
}
