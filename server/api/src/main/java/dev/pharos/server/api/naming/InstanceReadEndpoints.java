package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.CommonParams.REQUIRED_PAGE;
import static dev.pharos.server.api.endpoint.Field.pathEnd;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.CLUSTER;
import static dev.pharos.server.api.naming.NamingParams.HEALTHY_ONLY;
import static dev.pharos.server.api.naming.NamingParams.IP;
import static dev.pharos.server.api.naming.NamingParams.PORT;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.ErrorRule;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.json.naming.GroupedNames;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.client.EncodedValue;
import java.util.List;

/** Shows instances to operators, including disabled instances. */
public record InstanceReadEndpoints(InstanceService instances, ServiceCatalogService catalog)
        implements Endpoints {
    private static final String NAMESPACE_END = "##";

    /**
     * The address of the instance to show. Like Nacos 2.5.1, this endpoint reads only {@code
     * clusterName}, and ignores the older parameter {@code cluster}.
     */
    private static final Param<Instance.Address> SHOWN =
            Param.of(IP, PORT, CLUSTER, Instance.Address::new);

    private static final Param<String> KEY =
            pathEnd("key")
                    .required()
                    .in(
                            NAMING_V1,
                            text("key").about("[namespaceId##]groupName@@serviceName").required());
    private static final Param<ServiceName> CATALOG_SERVICE =
            Param.of(
                    NAMESPACE,
                    text("serviceName").required(),
                    (namespace, name) -> GroupedNames.service(namespace, null, name));
    private static final Param<String> LISTED_CLUSTER =
            text("clusterName").about("the default is all clusters").or("");
    private static final Param<Boolean> ENABLED_ONLY = text("enabledOnly").flag().or(false);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(APPLICATION, "Shows an instance")
                        .at("/v1/ns/instance", "/v2/ns/instance", "/v3/admin/ns/instance")
                        .errors(ErrorRule.MISSING_SERVICE_AS_INSTANCE_ERROR)
                        .takes(SERVICE, SHOWN)
                        .immediate(this::detail),
                get(APPLICATION, "Lists all instances of a service")
                        .at("/v3/admin/ns/instance/list")
                        .takes(SERVICE, LISTED_CLUSTER, HEALTHY_ONLY)
                        .immediate(this::list),
                get(APPLICATION, "Lists all instances of a service, with pagination")
                        .at("/v3/console/ns/instance/list")
                        .takes(SERVICE, LISTED_CLUSTER, HEALTHY_ONLY, PAGE)
                        .immediate(this::list),
                get(APPLICATION, "Lists all instances of a service, with pagination")
                        .at("/v2/ns/catalog/instances")
                        .takes(REQUIRED_PAGE, CATALOG_SERVICE, HEALTHY_ONLY, ENABLED_ONLY)
                        .immediate(this::pageV2),
                get(APPLICATION, "Lists the addresses of a service with their health")
                        .at("/v1/ns/instance/statuses", "/v2/ns/instance/statuses/*")
                        .takes(KEY)
                        .immediate(this::statuses));
    }

    private HttpResponse detail(Request request) {
        ServiceName service = request.get(SERVICE);
        boolean isV1 = request.api() == NAMING_V1;
        EncodedValue<ServiceView> view =
                isV1
                        ? instances.query(request.caller(), service, "").view()
                        : instances.view(request.caller(), service);
        Instance found = view.value().require(catalog.asRegistered(service, request.get(SHOWN)));
        if (request.api() == Api.ADMIN_V3) {
            return Results.object(json -> InstanceJson.membersWithoutId(json, service, found));
        }
        return Responses.object(
                request,
                json ->
                        json.text(isV1 ? "service" : "serviceName", service.grouped())
                                .text("ip", found.ip())
                                .number("port", found.port())
                                .text("clusterName", found.cluster())
                                .number("weight", found.weight())
                                .flag("healthy", found.healthy())
                                .textOrNull("instanceId", isV1 ? found.id() : null)
                                .texts("metadata", found.metadata()));
    }

    /** Lists the instances of one cluster or of all clusters. Only the console API has pages. */
    private HttpResponse list(Request request) {
        ServiceName service = request.get(SERVICE);
        if (instances.find(request.caller(), service).isEmpty()) {
            // Nacos 3.0.3 answers an unknown service in the same way: HTTP status 404, with the
            // result code for a server error in the body.
            return Results.refusal(
                    404, ResultCode.SERVER_ERROR, "service " + service.grouped() + " is not found");
        }
        String cluster = request.get(LISTED_CLUSTER);
        List<Instance> all =
                instances.view(request.caller(), service).value().instances().stream()
                        .filter(one -> cluster.isEmpty() || one.cluster().equals(cluster))
                        .filter(one -> one.healthy() || !request.get(HEALTHY_ONLY))
                        .toList();
        return request.api() == Api.CONSOLE_V3
                ? Results.page(Page.of(all, request.get(PAGE)), InstanceJson.withoutId(service))
                : Results.list(all, InstanceJson.withoutId(service));
    }

    private HttpResponse pageV2(Request request) {
        ServiceName service = request.get(CATALOG_SERVICE);
        List<Instance> all =
                catalog.find(request.caller(), service).stream()
                        .flatMap(view -> view.value().instances().stream())
                        .filter(one -> one.healthy() || !request.get(HEALTHY_ONLY))
                        .filter(one -> one.enabled() || !request.get(ENABLED_ONLY))
                        .toList();
        List<Instance> page = Page.of(all, request.get(REQUIRED_PAGE)).items();
        return Results.object(
                json -> {
                    if (!page.isEmpty()) {
                        json.objects("instances", page, InstanceJson.withoutId(service));
                    }
                    json.number("count", all.size());
                });
    }

    private HttpResponse statuses(Request request) {
        boolean isV1 = request.api() == NAMING_V1;
        String key = request.get(KEY);
        int end =
                isV1
                        ? key.lastIndexOf(NAMESPACE_END, key.indexOf(ServiceName.SEPARATOR))
                        : key.indexOf(NAMESPACE_END);
        Namespace namespace = Namespace.ofServices(end < 0 ? "" : key.substring(0, end));
        String name = end < 0 ? key : key.substring(end + NAMESPACE_END.length());
        List<String> statuses =
                instances
                        .view(request.caller(), NamingParams.grouped("key", namespace, name))
                        .value()
                        .instances()
                        .stream()
                        .map(one -> one.ip() + ":" + one.port() + "_" + one.healthy())
                        .toList();
        byte[] json = JsonWriter.object(members -> members.texts("ips", statuses));
        // Content-Disposition sets a fixed file name. Without this header, a crafted URL could
        // choose the file name under which a browser saves the response.
        return isV1
                ? Responses.json(request, json)
                : HttpResponse.json(200, json)
                        .withHeader("Content-Disposition", "inline;filename=f.txt");
    }
}
