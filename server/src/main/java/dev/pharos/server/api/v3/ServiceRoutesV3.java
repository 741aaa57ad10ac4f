package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.NameExpression;
import dev.pharos.server.api.shared.RequestFields;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.ClientDirectory;
import dev.pharos.server.spi.EncodedValue;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** {@code ns/service}: lists and describes services, and finds their subscribers. */
final class ServiceRoutesV3 {
    private static final List<String> SELECTORS = List.of("label", "none");

    private final ServiceCatalogService catalog;
    private final ClientDirectory clients;

    ServiceRoutesV3(NamingV3.Services services) {
        this.catalog = services.catalog();
        this.clients = services.clients();
    }

    /** Returns the routes, which the admin and the console API share. */
    List<Route> routes(String base) {
        return List.of(
                prompt("GET", base + "/service", this::detail)
                        .taking("serviceName*, groupName, namespaceId"),
                prompt("GET", base + "/service/list", this::list)
                        .taking(
                                "namespaceId, serviceNameParam, groupNameParam, ignoreEmptyService,"
                                        + " withInstances, pageNo, pageSize"),
                prompt("GET", base + "/service/subscribers", this::subscribers)
                        .taking(
                                "serviceName*, groupName, namespaceId, aggregation, pageNo,"
                                        + " pageSize"),
                prompt("GET", base + "/service/selector/types", _ -> selectors()));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceView view = catalog.get(fields.caller(), fields.service());
        return completedStage(Results.object(json -> ServiceInfoJson.detail(json, view)));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        Page.Request page = fields.page();
        boolean isUsed = fields.flag("ignoreEmptyService", false);
        NameExpression name = pattern(fields, "serviceNameParam");
        NameExpression group = pattern(fields, "groupNameParam");
        List<ServiceView> found =
                catalog.services(fields.caller(), fields.namespace()).stream()
                        .map(EncodedValue::value)
                        .filter(view -> name.test(view.name().name()))
                        .filter(view -> group.test(view.name().group()))
                        .filter(view -> !isUsed || !view.instances().isEmpty())
                        .toList();
        return completedStage(
                Results.page(
                        Page.of(found, page),
                        fields.flag("withInstances", false)
                                ? ServiceInfoJson::withInstances
                                : ServiceInfoJson::summary));
    }

    private static NameExpression pattern(RequestFields fields, String name) {
        return new NameExpression(name, fields.text(name, ""));
    }

    /** Returns the subscribers at all nodes; with {@code aggregation=false}, those at this node. */
    private CompletionStage<HttpResponse> subscribers(HttpCall call) {
        RequestFields fields = new RequestFields(call);
        ServiceName service = fields.service();
        Page.Request page = fields.page();
        catalog.requireRead(fields.caller(), service);
        return (fields.flag("aggregation", true) ? clients : clients.local())
                .subscribers(service)
                .thenApply(
                        all ->
                                Results.page(
                                        Page.of(all, page),
                                        (json, one) ->
                                                ServiceInfoJson.subscriber(
                                                        json, service, one.client())));
    }

    private static CompletionStage<HttpResponse> selectors() {
        return completedStage(Results.of(json -> json.texts("data", SELECTORS)));
    }
}
