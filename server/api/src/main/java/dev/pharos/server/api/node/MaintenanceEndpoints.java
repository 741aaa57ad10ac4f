package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.ListPreview;
import dev.pharos.server.spi.cluster.Maintenance;
import dev.pharos.server.spi.cluster.RecoveryPlan;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Previews the effect of a new node list, transfers the leadership, drains this node before
 * maintenance, and recovers a cluster that has lost its majority. Nacos has no such endpoints.
 *
 * @param maintenance the cluster operations, or empty on a standalone node
 * @param moves returns the progress of moving the gRPC clients to other nodes
 * @param runsLinks returns whether this node still runs a link to another server
 */
public record MaintenanceEndpoints(
        ClusterView view,
        Optional<Maintenance> maintenance,
        Supplier<Maintenance.MoveProgress> moves,
        BooleanSupplier runsLinks)
        implements Endpoints {
    private static final String DRAIN = "/v3/admin/core/cluster/drain";
    private static final Param<Optional<String>> LIST =
            raw("list")
                    .about("the content of a cluster.conf; the default is this node's own file")
                    .optional();
    private static final Param<Optional<NodeAddress>> TO =
            text("to")
                    .about("the ip:port of the new leader; the default is a healthy follower")
                    .as(text -> ConnectedClients.address("to", text))
                    .optional();

    private static final Param<Boolean> CONFIRMED =
            text("confirmed")
                    .about("true to recover the cluster; by default, nothing is changed")
                    .plainFlag()
                    .or(false);

    private static final Param<List<String>> STOPPED =
            text("stopped")
                    .about("the silent members that you know to be stopped, separated by commas")
                    .as(CommaList::parse)
                    .or(List.of());

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(
                                ADMIN,
                                "Previews how a new node list (cluster.conf) would change the"
                                        + " cluster, without changing anything. Nacos has no such"
                                        + " endpoint")
                        .at("/v3/admin/core/cluster/check")
                        .takes(LIST)
                        .blocking(request -> show(cluster().preview(request.get(LIST)))),
                post(
                                ADMIN,
                                "Transfers the leadership to another node. You can send this"
                                        + " request to any node. Nacos has no such endpoint")
                        .at("/v3/admin/core/cluster/leader")
                        .takes(TO)
                        .async(this::transfer),
                post(
                                ADMIN,
                                "Drains this node: moves its clients to other nodes, and transfers"
                                        + " the leadership if this node is the leader. Repeat the"
                                        + " request until the response has drained=true. Nacos has"
                                        + " no such endpoint")
                        .at(DRAIN)
                        .immediate(_ -> drain()),
                delete(ADMIN, "Stops draining this node. Nacos has no such endpoint")
                        .at(DRAIN)
                        .immediate(_ -> undoDrain()),
                post(
                                ADMIN,
                                "Makes the remaining nodes a working cluster after a"
                                        + " majority of the members is lost permanently, or"
                                        + " previews that. Nacos has no such endpoint")
                        .at("/v3/admin/core/cluster/recover")
                        .takes(CONFIRMED, STOPPED)
                        .blocking(
                                request -> recover(request.get(CONFIRMED), request.get(STOPPED))));
    }

    private Maintenance cluster() {
        return maintenance.orElseThrow(
                () ->
                        FaultException.failedPrecondition(
                                new Phrase("node"),
                                view.now().ownNode().address().toString(),
                                new Phrase("it runs standalone, so there is no other node")));
    }

    private static HttpResponse show(ListPreview preview) {
        return Results.object(
                json ->
                        json.objects("nodes", preview.nodes(), MaintenanceEndpoints::node)
                                .number("members", preview.members())
                                .number("majority", preview.majority())
                                .phrases("mistakes", preview.mistakes())
                                .phrases("notes", preview.notes()));
    }

    private static void node(JsonWriter json, ListPreview.Node node) {
        json.text("address", node.address().toString())
                .text("change", node.change().name().toLowerCase(Locale.ROOT))
                .phrase("detail", node.detail());
    }

    private CompletionStage<HttpResponse> transfer(Request request) {
        return cluster()
                .transferLeader(request.get(TO))
                .thenApply(
                        leader -> Results.object(json -> json.text("leader", leader.toString())));
    }

    private HttpResponse drain() {
        cluster().drain();
        Maintenance.MoveProgress progress = moves.get();
        boolean leads = view.isLeading();
        boolean hasLinks = runsLinks.getAsBoolean();
        Phrase warning = cluster().majorityWarning().orElse(Phrase.EMPTY);
        return Results.object(
                json ->
                        json.flag("drained", progress.isDone() && !leads && !hasLinks)
                                .flag("leads", leads)
                                .flag("runsLinks", hasLinks)
                                .number("clients", progress.clients())
                                .flag("holdsMajority", cluster().holdsMajority())
                                .phrase("warning", warning));
    }

    private HttpResponse undoDrain() {
        cluster().undoDrain();
        return Results.ok();
    }

    private HttpResponse recover(boolean isConfirmed, List<String> stopped) {
        RecoveryPlan plan = cluster().recover(isConfirmed, stopped);
        return Results.object(
                json ->
                        json.flag("recovered", isConfirmed)
                                .text("source", plan.source())
                                .texts("remaining", plan.remaining())
                                .texts("lost", plan.lost())
                                .texts("silent", plan.silent())
                                .flag("whole", plan.isWhole())
                                .number("entriesLost", plan.entriesLost()));
    }
}
