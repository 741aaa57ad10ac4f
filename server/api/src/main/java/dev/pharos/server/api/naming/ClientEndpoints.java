package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.SubscribedClient;
import dev.pharos.server.spi.client.Subscriber;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** Shows the clients of this node, and the services that they register and subscribe to. */
public record ClientEndpoints(
        AccessControl access,
        InstanceService instances,
        SubscriptionService subscriptions,
        ClientDirectory clients)
        implements Endpoints {
    private static final Param<String> CLIENT_ID = text("clientId").required();
    private static final Param<Optional<String>> ONLY_IP = text("ip").optional();
    private static final Param<Integer> ONLY_PORT = text("port").integer().or(0);

    /** A client of this node, with its registrations. */
    private record Found(ClientId client, List<PublishedService> published) {}

    /** An instance and the client that registers it. */
    private record Publisher(ClientId client, Instance instance) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(ADMIN, "Lists the ids of the clients of this node")
                        .at("/v2/ns/client/list", "/v3/admin/ns/client/list")
                        .async(_ -> instances.published().thenApply(this::ids)),
                get(ADMIN, "Shows a client")
                        .at("/v2/ns/client", "/v3/admin/ns/client")
                        .takes(CLIENT_ID)
                        .async(request -> find(request).thenApply(found -> detail(request, found))),
                get(ADMIN, "Lists the services that a client registers")
                        .at("/v2/ns/client/publish/list", "/v3/admin/ns/client/publish/list")
                        .takes(CLIENT_ID)
                        .async(this::published),
                get(ADMIN, "Lists the services that a client subscribes to")
                        .at("/v2/ns/client/subscribe/list", "/v3/admin/ns/client/subscribe/list")
                        .takes(CLIENT_ID)
                        .async(this::subscribed),
                get(ADMIN, "Lists the clients that register a service")
                        .at("/v2/ns/client/service/publisher/list")
                        .alsoFor(USER, "/v3/admin/ns/client/service/publisher/list")
                        .takes(SERVICE, ONLY_IP, ONLY_PORT)
                        .async(this::publishers),
                get(ADMIN, "Lists the clients that subscribe to a service")
                        .at("/v2/ns/client/service/subscriber/list")
                        .alsoFor(USER, "/v3/admin/ns/client/service/subscriber/list")
                        .takes(SERVICE, ONLY_IP, ONLY_PORT)
                        .async(this::subscribers));
    }

    private HttpResponse ids(List<PublishedService> published) {
        Set<String> ids = new TreeSet<>();
        published.forEach(one -> ids.add(one.client().value()));
        instances.connections().forEach(client -> ids.add(client.value()));
        return Results.of(json -> json.texts("data", ids));
    }

    private HttpResponse detail(Request request, Found found) {
        Optional<Instance.Address> address =
                found.published().stream()
                        .filter(_ -> found.client().value().contains("#"))
                        .map(one -> one.instances().getFirst().address())
                        .findFirst();
        long heardAt = found.published().stream().mapToLong(instances::heardAt).max().orElse(0);
        return Results.object(
                json -> format(request).client(json, found.client(), address, heardAt));
    }

    private CompletionStage<HttpResponse> published(Request request) {
        return find(request)
                .thenApply(found -> Results.list(found.published(), format(request)::published));
    }

    private CompletionStage<HttpResponse> subscribed(Request request) {
        Subscriber subscriber = new Subscriber(request.get(CLIENT_ID), "", 0, "", "");
        BiConsumer<JsonWriter, ServiceName> item =
                (json, name) -> format(request).subscribed(json, name, subscriber);
        return find(request)
                .thenCompose(_ -> subscriptions.subscribedBy(subscriber.id()))
                .thenApply(names -> Results.list(names.orElse(Set.of()), item));
    }

    private CompletionStage<Found> find(Request request) {
        return instances.published().thenApply(all -> find(request.get(CLIENT_ID), all));
    }

    private Found find(String id, List<PublishedService> all) {
        List<PublishedService> published =
                all.stream()
                        .filter(one -> one.client().value().equals(id))
                        .filter(one -> !one.instances().isEmpty())
                        .toList();
        ClientId client = new ClientId(id);
        if (published.isEmpty() && !instances.connections().contains(client)) {
            throw FaultException.notFound(new Phrase("client"), id);
        }
        return new Found(client, published);
    }

    private CompletionStage<HttpResponse> publishers(Request request) {
        access.requireRead(request.caller(), request.get(SERVICE));
        return instances.published().thenApply(all -> publishers(request, all));
    }

    private static HttpResponse publishers(Request request, List<PublishedService> all) {
        List<Publisher> found = new ArrayList<>();
        for (PublishedService one : all) {
            if (one.service().equals(request.get(SERVICE))) {
                one.instances().stream()
                        .filter(at -> isWanted(request, at.ip(), at.port()))
                        .forEach(at -> found.add(new Publisher(one.client(), at)));
            }
        }
        return Results.list(
                found,
                (json, one) -> format(request).publisher(json, one.client(), one.instance()));
    }

    private CompletionStage<HttpResponse> subscribers(Request request) {
        access.requireRead(request.caller(), request.get(SERVICE));
        return clients.subscribers(request.get(SERVICE))
                .thenApply(
                        all ->
                                all.found().stream()
                                        .map(SubscribedClient::client)
                                        .filter(one -> isWanted(request, one.ip(), one.port()))
                                        .toList())
                .thenApply(all -> Results.list(all, format(request)::subscriber));
    }

    private static ClientJson format(Request request) {
        return new ClientJson(request.api() == Api.ADMIN_V3);
    }

    private static boolean isWanted(Request request, String ip, int port) {
        return request.get(ONLY_IP).map(only -> IpAddresses.same(only, ip)).orElse(true)
                && (request.get(ONLY_PORT) == 0 || request.get(ONLY_PORT) == port);
    }
}
