package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.Access.ANYONE;
import static dev.pharos.server.api.endpoint.Access.MEMBERS;
import static dev.pharos.server.api.endpoint.Access.NEIGHBOUR;
import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.IP;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;
import static java.util.concurrent.CompletableFuture.completedStage;

import com.sun.management.OperatingSystemMXBean;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.NamingSettingsJson;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.udp.PushStatistics;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.NodeAddress;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the counters and the settings of the naming module. In v1 and v2 paths, {@code operator}
 * is an alias for {@code ops}.
 *
 * @param node the address by which peers and clients know this node
 */
public record NamingOperatorEndpoints(
        InstanceService instances,
        ServiceCatalogService catalog,
        SubscriptionService subscriptions,
        NamingSettingsService settings,
        PushStatistics pushes,
        NodeAddress node)
        implements Endpoints {
    private static final Logger LOG = LoggerFactory.getLogger(NamingOperatorEndpoints.class);
    private static final String[] SWITCHES = {
        "/v1/ns/operator/switches",
        "/v1/ns/ops/switches",
        "/v2/ns/operator/switches",
        "/v2/ns/ops/switches"
    };

    private static final Param<Boolean> ONLY_STATUS = text("onlyStatus").plainFlag().or(true);
    private static final Param<String> ENTRY = text("entry").required();
    private static final Param<String> VALUE = raw("value").required();
    private static final Param<Boolean> DEBUG =
            text("debug")
                    .about("if true, the change applies only to this node")
                    .plainFlag()
                    .or(false);
    private static final Param<Boolean> DETAIL = text("detail").strictFlag().or(false);
    private static final Param<Boolean> RESET = text("reset").strictFlag().or(false);

    @Override
    public List<Endpoint> endpoints() {
        Endpoint.Start ownerOfClient =
                get(
                        ADMIN,
                        "Shows which server is responsible for a client. This is always the"
                                + " node that you ask, because every node serves all"
                                + " clients");
        return List.of(
                get(
                                NEIGHBOUR,
                                "Shows the status of the naming module, and the numbers of services"
                                        + " and clients")
                        .at(
                                "/v1/ns/operator/metrics",
                                "/v1/ns/ops/metrics",
                                "/v2/ns/operator/metrics",
                                "/v2/ns/ops/metrics")
                        .alsoFor(MEMBERS, "/v3/admin/ns/ops/metrics")
                        .takes(ONLY_STATUS)
                        .async(this::metrics),
                get(USER, "Shows the naming settings")
                        .at(SWITCHES)
                        .alsoFor(ADMIN, "/v3/admin/ns/ops/switches")
                        .immediate(this::switches),
                put(
                                USER,
                                "Changes a naming setting. An unknown setting is ignored. For"
                                        + " administrators only")
                        .at(SWITCHES)
                        .alsoFor(ADMIN, "/v3/admin/ns/ops/switches")
                        .takes(ENTRY, VALUE, DEBUG)
                        .async(Responses.okAfter(this::set)),
                get(ADMIN, "Shows push statistics")
                        .at("/v1/ns/operator/push/state", "/v1/ns/ops/push/state")
                        .takes(DETAIL, RESET)
                        .immediate(this::pushState),
                ownerOfClient
                        .at("/v1/ns/operator/distro/client", "/v1/ns/ops/distro/client")
                        .takes(IP, text("port").required())
                        .immediate(this::owner),
                ownerOfClient
                        .at("/v3/admin/ns/client/distro")
                        .takes(text("ip").optional(), text("port").optional())
                        .immediate(this::owner),
                get(
                                ADMIN,
                                "Shows which server is responsible for a service. This is always"
                                        + " the node that you ask, because every node serves all"
                                        + " services")
                        .at("/v1/ns/operator/distro/server", "/v1/ns/ops/distro/server")
                        .takes(SERVICE)
                        .immediate(this::ownerOfService),
                get(ANYONE, "Returns a greeting and the number of services")
                        .at("/v1/ns/health/server")
                        .immediate(this::greeting),
                get(ANYONE, "Always returns ok").at("/v1/ns/api/hello").immediate(Responses::ok));
    }

    private CompletionStage<HttpResponse> metrics(Request request) {
        String status = NamingSettingsJson.status(settings.current());
        if (request.get(ONLY_STATUS)) {
            return completedStage(Responses.object(request, json -> json.text("status", status)));
        }
        Api api = request.api();
        BiFunction<Integer, Integer, Consumer<JsonWriter>> counters =
                (subscribed, addresses) ->
                        json -> counters(json.text("status", status), api, subscribed, addresses);
        return subscriptions
                .subscriptionCount()
                .thenCombine(instances.heartbeatClients(), counters)
                .thenApply(members -> Responses.object(request, members));
    }

    /**
     * Writes the counters. The client count is the sum of the gRPC connections, the addresses that
     * send heartbeats, and the addresses of persistent instances.
     */
    private void counters(JsonWriter json, Api api, int subscribed, int addresses) {
        ServiceCatalogService.Counts counts = catalog.counts();
        int connections = instances.connectionCount();
        int persistent = catalog.persistentAddresses();
        long clients = (long) connections + addresses + persistent;
        json.number("serviceCount", counts.services())
                .number("instanceCount", counts.instances())
                .number("subscribeCount", subscribed)
                .number("clientCount", clients)
                .number("connectionBasedClientCount", connections)
                .number("ephemeralIpPortClientCount", addresses)
                .number("persistentIpPortClientCount", persistent)
                .number("responsibleClientCount", clients);
        if (api == NAMING_V1) {
            json.number("responsibleInstanceCount", counts.instances());
        }
        if (api != Api.ADMIN_V3) {
            Runtime runtime = Runtime.getRuntime();
            OperatingSystemMXBean system =
                    ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
            double used = runtime.totalMemory() - (double) runtime.freeMemory();
            json.number("cpu", Math.max(0, system.getCpuLoad()))
                    .number("load", system.getSystemLoadAverage())
                    .number("mem", used / runtime.maxMemory());
        }
    }

    private HttpResponse switches(Request request) {
        boolean isV3 = request.api() == Api.ADMIN_V3;
        return Responses.object(
                request, NamingSettingsJson.fields(settings.requireCurrent(), isV3));
    }

    private CompletionStage<?> set(Request request) {
        String entry = request.get(ENTRY);
        String value = request.get(VALUE);
        var change = NamingSettingsJson.setting(entry, value).orElse(null);
        if (change == null) {
            LOG.warn("ignored an unknown naming setting entry={} value={}", entry, value);
            return completedStage(null);
        }
        return request.get(DEBUG)
                ? settings.setLocally(request.caller(), change.setting(), change.value())
                : settings.set(request.caller(), change.setting(), change.value());
    }

    private HttpResponse pushState(Request request) {
        HttpResponse response =
                Responses.object(
                        request,
                        json -> pushes.members(json, request.get(DETAIL), request.get(RESET)));
        if (request.get(RESET)) {
            pushes.reset();
        }
        return response;
    }

    private HttpResponse ownerOfService(Request request) {
        ServiceName service = request.get(SERVICE);
        if (instances.find(request.caller(), service).isEmpty()) {
            throw Field.invalid(
                    "serviceName", service.name(), new Phrase("the name of an existing service"));
        }
        return owner(request);
    }

    private HttpResponse owner(Request request) {
        return Responses.object(request, json -> json.text("responsibleServer", node.toString()));
    }

    private HttpResponse greeting(Request request) {
        String text =
                "Hello! I am Nacos-Naming and healthy! total services: %d, local port:%d"
                        .formatted(catalog.counts().services(), node.port());
        return Responses.object(request, json -> json.text("msg", text));
    }
}
