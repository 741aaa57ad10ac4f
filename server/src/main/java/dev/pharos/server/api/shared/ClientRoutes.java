package dev.pharos.server.api.shared;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.NacosVersion;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.ClientDirectory;
import dev.pharos.server.spi.Subscriber;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

/** {@code ns/client}: clients of this node, and what they register and subscribe to. */
public final class ClientRoutes {
    private static final String SERVICE = "serviceName*, groupName, namespaceId, ip, port";

    private final InstanceService instances;
    private final SubscriptionService subscriptions;
    private final ClientDirectory clients;
    private final ClientJson clientJson;

    /** {@code version} is that of the Nacos server whose API this is. */
    public ClientRoutes(
            InstanceService instances,
            SubscriptionService subscriptions,
            ClientDirectory clients,
            NacosVersion version) {
        this.instances = instances;
        this.subscriptions = subscriptions;
        this.clients = clients;
        this.clientJson = new ClientJson(version);
    }

    /** Returns the routes. {@code base} ends in {@code ns}. */
    public List<Route> routes(String base) {
        String path = base + "/client";
        return List.of(
                prompt("GET", path + "/list", _ -> list()),
                prompt("GET", path, this::detail).taking("clientId*"),
                prompt("GET", path + "/publish/list", this::published).taking("clientId*"),
                prompt("GET", path + "/subscribe/list", this::subscribed).taking("clientId*"),
                prompt("GET", path + "/service/publisher/list", this::publishers).taking(SERVICE),
                prompt("GET", path + "/service/subscriber/list", this::subscribers)
                        .taking(SERVICE));
    }

    private CompletionStage<HttpResponse> list() {
        return instances
                .published()
                .thenApply(
                        published -> {
                            Set<String> ids = new TreeSet<>();
                            published.forEach(one -> ids.add(one.client().value()));
                            instances.connections().forEach(client -> ids.add(client.value()));
                            return Results.of(json -> json.texts("data", ids));
                        });
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        return found(call)
                .thenApply(
                        found ->
                                Results.object(
                                        json ->
                                                clientJson.client(
                                                        json,
                                                        found.client(),
                                                        found.address(),
                                                        found.published().stream()
                                                                .mapToLong(instances::heardAt)
                                                                .max()
                                                                .orElse(0))));
    }

    private CompletionStage<HttpResponse> published(HttpCall call) {
        return found(call)
                .thenApply(
                        found ->
                                Results.list(
                                        found.published(),
                                        (json, one) ->
                                                clientJson.published(
                                                        json,
                                                        one.service(),
                                                        one.instances().getFirst())));
    }

    private CompletionStage<HttpResponse> subscribed(HttpCall call) {
        return found(call).thenCompose(found -> subscribed(found.client().value()));
    }

    private CompletionStage<HttpResponse> subscribed(String id) {
        Subscriber subscriber = new Subscriber(id, "", 0, "", "");
        return subscriptions
                .subscribedBy(id)
                .thenApply(
                        names ->
                                Results.list(
                                        names.orElse(Set.of()),
                                        (json, name) ->
                                                clientJson.subscribed(json, name, subscriber)));
    }

    /** A client of this node, with what it has registered. */
    private record Found(ClientId client, List<PublishedService> published) {
        Optional<Instance.Address> address() {
            return client.value().contains("#")
                    ? published.stream()
                            .map(one -> one.instances().getFirst().address())
                            .findFirst()
                    : Optional.empty();
        }
    }

    private CompletionStage<Found> found(HttpCall call) {
        String id = new RequestFields(call).required("clientId");
        return instances
                .published()
                .thenApply(
                        all -> {
                            List<PublishedService> published =
                                    all.stream()
                                            .filter(one -> one.client().value().equals(id))
                                            .filter(one -> !one.instances().isEmpty())
                                            .toList();
                            ClientId client = new ClientId(id);
                            if (published.isEmpty() && !instances.connections().contains(client)) {
                                throw new FaultException(new Fault.NotFound("client", id));
                            }
                            return new Found(client, published);
                        });
    }

    /** An instance and the client that registers it. */
    private record Publisher(ClientId client, Instance instance) {}

    /** Returns the clients that register a service, or those at the address that is named. */
    private CompletionStage<HttpResponse> publishers(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        Optional<String> ip = fields.text("ip");
        int port = fields.values().integer("port", 0);
        return instances
                .published()
                .thenApply(all -> publishers(all, service))
                .thenApply(
                        all ->
                                all.stream()
                                        .filter(
                                                one ->
                                                        ip.map(one.instance().ip()::equals)
                                                                .orElse(true))
                                        .filter(one -> port == 0 || port == one.instance().port())
                                        .toList())
                .thenApply(
                        found ->
                                Results.list(
                                        found,
                                        (json, one) ->
                                                clientJson.publisher(
                                                        json, one.client(), one.instance())));
    }

    private static List<Publisher> publishers(List<PublishedService> all, ServiceName service) {
        List<Publisher> found = new ArrayList<>();
        for (PublishedService one : all) {
            if (one.service().equals(service)) {
                one.instances().forEach(at -> found.add(new Publisher(one.client(), at)));
            }
        }
        return found;
    }

    private CompletionStage<HttpResponse> subscribers(HttpCall call) {
        return clients.subscribers(new RequestFields(call).service())
                .thenApply(
                        all ->
                                Results.list(
                                        all,
                                        (json, one) -> clientJson.subscriber(json, one.client())));
    }
}
