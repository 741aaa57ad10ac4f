package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.GroupedNames;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.ServiceHistoryService;
import dev.pharos.server.spi.EncodedValue;
import dev.pharos.server.spi.InstanceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where an instance is, and why it has gone: the search by address, and the events of a service.
 */
public record ServiceHistoryEndpoints(
        ServiceHistoryService histories, ServiceCatalogService catalog) implements Endpoints {
    /** Takes a name as logs and clients print it, too: a wrong one would only find no events. */
    private static final Param<ServiceName> SERVICE =
            Param.of(
                    NAMESPACE,
                    text("groupName").or(ServiceName.DEFAULT_GROUP),
                    text("serviceName").about("a name, or groupName@@serviceName").required(),
                    GroupedNames::service);

    private static final Param<Optional<InstanceEvent.Kind>> KIND =
            text("event")
                    .about("only events of this kind")
                    .oneOf(InstanceEvent.Kind.class)
                    .optional();
    private static final Param<Boolean> OLDEST_FIRST = text("oldestFirst").flag().or(false);

    private record Found(ServiceName service, Instance instance) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Lists what has happened to the instances of a service, and why")
                        .at("/v3/admin/ns/service/history", "/v3/console/ns/service/history")
                        .takes(SERVICE, AddressFilter.OPTIONAL, KIND, OLDEST_FIRST, PAGE)
                        .blocking(this::history),
                get(USER, "Finds the instances at an address, in all services and namespaces")
                        .at("/v3/admin/ns/instance/search", "/v3/console/ns/instance/search")
                        .takes(AddressFilter.REQUIRED, PAGE)
                        .blocking(this::search));
    }

    private HttpResponse history(Request request) {
        ServiceHistoryService.History history =
                histories
                        .history(request.caller(), request.get(SERVICE))
                        .toCompletableFuture()
                        .join();
        List<ServiceHistoryService.Entry> found =
                history.entries().stream()
                        .filter(
                                one ->
                                        request.get(AddressFilter.OPTIONAL)
                                                .test(one.event().address()))
                        .filter(
                                one ->
                                        request.get(KIND)
                                                .map(kind -> kind == one.event().kind())
                                                .orElse(true))
                        .toList();
        var page = Page.of(request.get(OLDEST_FIRST) ? found : found.reversed(), request.get(PAGE));
        return Results.object(
                json ->
                        Results.pageMembers(
                                json.texts("silentNodes", history.silentNodes()),
                                page,
                                new EventJson(histories::nameOf)::write));
    }

    private HttpResponse search(Request request) {
        AddressFilter filter = request.get(AddressFilter.REQUIRED);
        List<Found> found = new ArrayList<>();
        for (EncodedValue<ServiceView> view : catalog.services(request.caller())) {
            for (Instance instance : view.value().instances()) {
                if (filter.test(instance.address())) {
                    found.add(new Found(view.value().name(), instance));
                }
            }
        }
        return Results.page(Page.of(found, request.get(PAGE)), ServiceHistoryEndpoints::write);
    }

    private static void write(JsonWriter json, Found found) {
        Instance instance = found.instance();
        json.text("namespaceId", found.service().namespace().id())
                .text("groupName", found.service().group())
                .text("serviceName", found.service().name())
                .text("ip", instance.ip())
                .number("port", instance.port())
                .text("clusterName", instance.cluster())
                .number("weight", instance.weight())
                .flag("healthy", instance.healthy())
                .flag("enabled", instance.enabled())
                .flag("ephemeral", instance.ephemeral());
    }
}
