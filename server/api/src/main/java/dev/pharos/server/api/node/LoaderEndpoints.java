package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ClientDirectory.NodeLoad;
import java.util.List;
import java.util.Optional;

/** Lists the gRPC clients and moves them to other nodes, with the APIs of Nacos 2.5.1 and 3.0.3. */
public record LoaderEndpoints(ConnectedClients clients) implements Endpoints {
    private static final Param<Optional<Integer>> COUNT =
            requiredField(
                    text("count").about("the number of clients to keep on this node").integer());
    private static final Param<Optional<String>> CONNECTION = requiredField(text("connectionId"));
    private static final Param<Optional<NodeAddress>> TARGET =
            text("redirectAddress")
                    .about("ip:port")
                    .as(text -> ConnectedClients.address("redirectAddress", text))
                    .optional();

    /**
     * The fraction by which a node may exceed the average number of clients before clients are
     * moved. Nacos' maintainer client 3.0 names this parameter {@code loaderFactorStr}.
     */
    private static final Param<Double> TOLERANCE =
            text("loaderFactor")
                    .formerly("loaderFactorStr")
                    .about(
                            "the tolerance: with 0.1, a node may keep 10 % more clients than the"
                                    + " average node")
                    .decimal()
                    .or(0.1);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ADMIN, "Lists the gRPC clients of this node")
                        .at(
                                "/v1/core/loader/current",
                                "/v2/core/loader/current",
                                "/v3/admin/core/loader/current")
                        .immediate(request -> Responses.object(request, clients::members)),
                get(ADMIN, "Shows the number of gRPC clients of each node")
                        .at(
                                "/v1/core/loader/cluster",
                                "/v2/core/loader/cluster",
                                "/v3/admin/core/loader/cluster")
                        .async(request -> clients.loads().thenApply(load -> loads(request, load))),
                get(
                                ADMIN,
                                "Keeps the given number of clients on this node, and moves the rest"
                                        + " to other nodes")
                        .at("/v1/core/loader/reloadCurrent", "/v2/core/loader/reloadCurrent")
                        .alsoAs("POST", "/v3/admin/core/loader/reloadCurrent")
                        .changesOnGet()
                        .takes(COUNT, TARGET)
                        .immediate(this::keep),
                get(ADMIN, "Moves one client to another node")
                        .at("/v1/core/loader/reloadClient", "/v2/core/loader/reloadClient")
                        .alsoAs("POST", "/v3/admin/core/loader/reloadClient")
                        .changesOnGet()
                        .takes(CONNECTION, TARGET)
                        .immediate(this::reset),
                get(ADMIN, "Balances the gRPC clients across the nodes")
                        .at(
                                "/v1/core/loader/smartReloadCluster",
                                "/v2/core/loader/smartReloadCluster")
                        .alsoAs("POST", "/v3/admin/core/loader/smartReloadCluster")
                        .changesOnGet()
                        .takes(TOLERANCE)
                        .async(
                                r ->
                                        clients.balance(r.get(TOLERANCE))
                                                .thenApply(_ -> done(r, "Ok"))));
    }

    private HttpResponse keep(Request request) {
        if (request.get(COUNT).isEmpty()) {
            return missing("count", new Phrase("the number of clients to keep on this node"));
        }
        clients.keep(request.get(COUNT).orElseThrow(), request.get(TARGET));
        return done(request, "success");
    }

    private HttpResponse reset(Request request) {
        if (request.get(CONNECTION).isEmpty()) {
            return missing(
                    "connectionId", new Phrase("a connection id from the endpoint loader/current"));
        }
        clients.reset(request.get(CONNECTION).orElseThrow(), request.get(TARGET));
        return done(request, "success");
    }

    private static HttpResponse loads(Request request, ConnectedClients.Load load) {
        return Responses.object(
                request,
                json -> {
                    load.members(json);
                    if (request.api() == Api.ADMIN_V3) {
                        json.text("threshold", Double.toString(load.threshold()))
                                .objects("detail", load.nodes(), LoaderEndpoints::node);
                    } else {
                        json.number("threshold", load.threshold())
                                .objects("detail", load.nodes(), LoaderEndpoints::nodeV1);
                    }
                });
    }

    private static void node(JsonWriter json, NodeLoad load) {
        json.text("address", load.node().toString())
                .number("sdkConCount", load.clients())
                .number("conCount", load.connections())
                .text("load", Double.toString(load.load()))
                .text("cpu", Double.toString(load.cpu()));
    }

    private static void nodeV1(JsonWriter json, NodeLoad load) {
        json.text("address", load.node().toString());
        json.object(
                "metric",
                metric ->
                        metric.text("load", Double.toString(load.load()))
                                .text("sdkConCount", Integer.toString(load.clients()))
                                .text("cpu", Double.toString(load.cpu()))
                                .text("conCount", Integer.toString(load.connections())));
    }

    /**
     * Makes a parameter required. API v3 refuses a request without the parameter automatically. In
     * API v1 and v2, the handler gets an empty Optional and must return the error itself, because
     * these APIs use a special error format.
     */
    private static <T> Param<Optional<T>> requiredField(Field<T> field) {
        return field.requiredByHandler().in(Api.ADMIN_V3, field.required().map(Optional::of));
    }

    private static HttpResponse missing(String field, Phrase expected) {
        return ResultsV1.of(
                400, 400, new Fault.Invalid(field, "", expected).message(), ResultsV1.NO_DATA);
    }

    private static HttpResponse done(Request request, String textV1) {
        return request.api() == Api.ADMIN_V3 ? Results.none() : HttpResponse.text(200, textV1);
    }
}
