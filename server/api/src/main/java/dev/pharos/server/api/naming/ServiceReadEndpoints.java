package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.CommonParams.AGGREGATION;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE_NUMBER;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.CommonParams;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.endpoint.VersionDigests;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.NameExpression;
import dev.pharos.server.api.json.naming.NamingJson;
import dev.pharos.server.api.json.naming.ServiceJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.response.ResultsV1;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.SubscribedClient;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Lists and describes services, and finds their subscribers. */
public record ServiceReadEndpoints(
        InstanceService instances, ServiceCatalogService catalog, ClientDirectory clients)
        implements Endpoints {
    private static final Param<String> GROUP = text("groupName").or(ServiceName.DEFAULT_GROUP);

    /**
     * The requested page of the list of service names. With a page size of 0, the response has only
     * the total number of services.
     */
    private static final Param<Page.Request> NAMES_PAGE =
            Param.of(
                            PAGE_NUMBER,
                            text("pageSize").integer().or(20),
                            (number, size) -> new Page.Request(size == 0 ? 1 : number, size))
                    .in(
                            NAMING_V1,
                            Param.of(
                                    text("pageNo").integerOr(0).required(),
                                    text("pageSize").integerOr(0).required(),
                                    CommonParams::lenientPage));

    private static final Param<Page.Request> SUBSCRIBERS_PAGE =
            PAGE.in(
                    NAMING_V1,
                    Param.of(
                            text("pageNo").integerOr(1).or(1),
                            text("pageSize").integerOr(1000).or(1000),
                            CommonParams::lenientPage));
    private static final Param<Optional<Namespace>> ONE_NAMESPACE =
            text("namespaceId")
                    .about("the default is all namespaces")
                    .as(Namespace::ofServices)
                    .optional();
    private static final Param<NameExpression> EXPRESSION = NamingParams.expression("expr");

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(APPLICATION, "Shows a service with its clusters")
                        .at(
                                "/v1/ns/service",
                                "/v2/ns/service",
                                "/v3/admin/ns/service",
                                "/v3/console/ns/service")
                        .takes(SERVICE)
                        .immediate(this::detail),
                get(APPLICATION, "Lists the names of the services of a group")
                        .at("/v1/ns/service/list", "/v2/ns/service/list")
                        .takes(NAMES_PAGE, GROUP, NAMESPACE)
                        .immediate(this::namesOfGroup),
                get(APPLICATION, "Searches for service names, and groups them by namespace")
                        .at("/v1/ns/service/names")
                        .takes(EXPRESSION, ONE_NAMESPACE)
                        .immediate(this::findNames),
                get(
                                APPLICATION,
                                "Lists the names of all services, for Nacos clients older than 0.8")
                        .at("/v1/ns/api/allDomNames")
                        .immediate(this::allNames),
                get(USER, "Lists the subscribers of a service")
                        .at(
                                "/v1/ns/service/subscribers",
                                "/v3/admin/ns/service/subscribers",
                                "/v3/console/ns/service/subscribers")
                        .takes(SERVICE, SUBSCRIBERS_PAGE, AGGREGATION)
                        .async(this::subscribers),
                put(
                                APPLICATION,
                                "Shows a checksum of a service. The value differs from the checksum"
                                        + " that Nacos computes")
                        .at("/v1/ns/service/checksum")
                        .takes(SERVICE)
                        .immediate(this::checksum),
                get(APPLICATION, "Lists the types of selectors")
                        .at(
                                "/v1/ns/service/selector/types",
                                "/v3/admin/ns/service/selector/types",
                                "/v3/console/ns/service/selector/types")
                        .immediate(ServiceReadEndpoints::selectors),
                get(APPLICATION, "Lists the types of health checks with their settings")
                        .at("/v1/ns/health/checkers", "/v3/admin/ns/health/checkers")
                        .immediate(request -> Responses.json(request, NamingJson.checkers())));
    }

    private HttpResponse detail(Request request) {
        ServiceName service = request.get(SERVICE);
        if (request.api() != NAMING_V1) {
            ServiceView view = catalog.get(request.caller(), service);
            return Results.object(
                            json -> ServiceInfoJson.detail(json, view, request.api() == Api.V2))
                    .withHeader(VersionDigests.HEADER, view.definitionOrDefault().digest());
        }
        Phrase name =
                new Phrase("{service} in namespace {id}")
                        .with("service", service.grouped())
                        .with("id", service.namespace().id());
        ServiceView view =
                instances
                        .find(request.caller(), service)
                        .orElseThrow(() -> FaultException.notFound(Fault.Topic.SERVICE, name))
                        .value();
        return Responses.object(request, json -> ServiceInfoJson.detailV1(json, view));
    }

    private HttpResponse namesOfGroup(Request request) {
        // In Nacos 1.4, an asterisk selects all groups, and each name then includes its group.
        List<String> names =
                request.api() == NAMING_V1 && request.get(GROUP).equals("*")
                        ? catalog.services(request.caller(), request.get(NAMESPACE)).stream()
                                .map(view -> view.value().name().grouped())
                                .toList()
                        : catalog.names(
                                request.caller(), request.get(NAMESPACE), request.get(GROUP));
        List<String> page = Page.of(names, request.get(NAMES_PAGE)).items();
        String member = request.api() == NAMING_V1 ? "doms" : "services";
        return Responses.object(
                request, json -> json.number("count", names.size()).texts(member, page));
    }

    /**
     * Lists the matching service names. The JSON field that holds the names is called {@code
     * META-INF/services}, as in Nacos 2.2.1 and later.
     */
    private HttpResponse findNames(Request request) {
        Optional<Namespace> namespace = request.get(ONE_NAMESPACE);
        Map<String, List<String>> names = new TreeMap<>();
        namespace.ifPresent(one -> names.put(one.id(), new ArrayList<>()));
        for (EncodedValue<ServiceView> view :
                namespace.isPresent()
                        ? catalog.services(request.caller(), namespace.get())
                        : catalog.services(request.caller())) {
            ServiceName name = view.value().name();
            List<String> of = names.computeIfAbsent(name.namespace().id(), _ -> new ArrayList<>());
            if (request.get(EXPRESSION).test(name.grouped())) {
                of.add(name.grouped());
            }
        }
        int count = names.values().stream().mapToInt(List::size).sum();
        return Responses.object(
                request,
                json ->
                        json.object("META-INF/services", all -> names.forEach(all::texts))
                                .number("count", count));
    }

    private HttpResponse allNames(Request request) {
        Map<String, List<String>> names = new TreeMap<>();
        for (EncodedValue<ServiceView> view : catalog.services(request.caller())) {
            ServiceName name = view.value().name();
            names.computeIfAbsent(name.namespace().id(), _ -> new ArrayList<>()).add(name.name());
        }
        return Responses.object(
                request,
                json ->
                        json.object("doms", all -> names.forEach(all::texts))
                                .number("count", names.size()));
    }

    private CompletionStage<HttpResponse> subscribers(Request request) {
        ServiceName service = request.get(SERVICE);
        catalog.requireRead(request.caller(), service);
        return (request.get(AGGREGATION) ? clients : clients.local())
                .subscribers(service)
                .thenApply(all -> subscribers(request, all.found()));
    }

    private static HttpResponse subscribers(Request request, List<SubscribedClient> all) {
        Page<SubscribedClient> page = Page.of(all, request.get(SUBSCRIBERS_PAGE));
        ServiceName service = request.get(SERVICE);
        if (request.api() != NAMING_V1) {
            return Results.page(
                    page, (json, one) -> ServiceInfoJson.subscriber(json, service, one.client()));
        }
        BiConsumer<JsonWriter, SubscribedClient> item =
                (json, one) -> ServiceInfoJson.subscriberV1(json, service, one);
        return Responses.object(
                request,
                json ->
                        json.objects("subscribers", page.items(), item)
                                .number("count", page.total()));
    }

    private HttpResponse checksum(Request request) {
        var view = instances.query(request.caller(), request.get(SERVICE), "").view();
        byte[] list = ServiceJson.http(new ServiceList(view, 0), "", false);
        String sum = ConfigContent.of(new String(list, StandardCharsets.UTF_8), "", "").md5();
        return Responses.object(request, json -> json.text("checksum", sum));
    }

    private static HttpResponse selectors(Request request) {
        Consumer<JsonWriter> types = json -> json.texts("data", List.of("label", "none"));
        return request.api() == NAMING_V1
                ? Responses.json(request, ResultsV1.of(types).body())
                : Results.of(types);
    }
}
