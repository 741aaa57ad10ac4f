package dev.pharos.server.api.naming;

import static dev.pharos.server.api.endpoint.Access.APPLICATION;
import static dev.pharos.server.api.endpoint.Api.NAMING_V1;
import static dev.pharos.server.api.endpoint.Field.raw;
import static dev.pharos.server.api.endpoint.Field.text;
import static dev.pharos.server.api.naming.NamingParams.DOM;
import static dev.pharos.server.api.naming.NamingParams.HEALTHY_ONLY;
import static dev.pharos.server.api.naming.NamingParams.LISTED_SERVICE_V1;
import static dev.pharos.server.api.naming.NamingParams.SERVICE;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.InstanceFilter;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.IpAddressParser;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.api.json.naming.ServiceJson;
import dev.pharos.server.api.net.UdpSender;
import dev.pharos.server.api.response.Responses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.ServiceList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Serves instance lists to HTTP clients.
 *
 * @param encoder the thread that encodes long lists, so that they do not block an event loop
 */
public record DiscoveryEndpoints(
        InstanceService instances,
        UdpSubscriptions subscriptions,
        NamingSettingsService settings,
        Executor encoder)
        implements Endpoints {
    private static final int FEW = 100;

    private static final String ABOUT_CLUSTERS =
            "comma-separated cluster names; the default is all clusters";
    private static final Param<String> CLUSTERS =
            text("clusterName")
                    .about(ABOUT_CLUSTERS)
                    .or("")
                    .in(NAMING_V1, raw("clusters").about(ABOUT_CLUSTERS).or(""));
    private static final Param<Optional<String>> UDP_IP = text("clientIP").optional();
    private static final Param<Integer> UDP_PORT =
            text("udpPort").about("the client's UDP port for pushes").integer().or(0);

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                APPLICATION,
                                "Lists the enabled instances of a service. If udpPort is given,"
                                        + " also subscribes the Nacos 1.x client to UDP pushes")
                        .at("/v1/ns/instance/list")
                        .takes(LISTED_SERVICE_V1, CLUSTERS, HEALTHY_ONLY, UDP_IP, UDP_PORT)
                        .async(this::listV1),
                get(APPLICATION, "Lists the enabled instances of a service")
                        .at("/v2/ns/instance/list")
                        .takes(
                                SERVICE,
                                text("port").about("ignored").integer().optional(),
                                CLUSTERS,
                                HEALTHY_ONLY)
                        .immediate(request -> list(request, request.get(SERVICE))),
                get(APPLICATION, "Lists the enabled instances of a service")
                        .at("/v3/client/ns/instance/list")
                        .takes(SERVICE, CLUSTERS, HEALTHY_ONLY)
                        .immediate(this::listV3),
                get(
                                APPLICATION,
                                "Lists the enabled instances of a service, for Nacos clients older"
                                        + " than 0.8")
                        .at("/v1/ns/api/srvIPXT")
                        .takes(DOM, CLUSTERS, HEALTHY_ONLY)
                        .immediate(this::oldList));
    }

    private CompletionStage<HttpResponse> listV1(Request request) {
        ServiceName service = request.get(LISTED_SERVICE_V1);
        String clusters = request.get(CLUSTERS);
        Caller caller = request.caller();
        if (!caller.isSdk() && !instances.isValidName(service)) {
            // A service with an invalid name cannot exist, so answer as for an unknown service.
            return completedStage(unknown(request, service));
        }
        ServiceList list =
                UdpSender.receiver(
                                request.get(UDP_IP)
                                        .map(ip -> IpAddressParser.reachable(ip, caller.ip()))
                                        .orElse(caller.ip()),
                                request.get(UDP_PORT))
                        .filter(_ -> settings.current().isOn(NamingSetting.PUSH))
                        .flatMap(to -> subscriptions.subscribe(caller, service, clusters, to))
                        .orElseGet(() -> instances.query(caller, service, clusters));
        if (list.view().value().instances().size() <= FEW) {
            return completedStage(response(request, list));
        }
        // Encoding a long list would block the event loop. So the encoder thread encodes it first,
        // only to fill the cache. The list is then read again for the response, so that its
        // timestamp is current.
        return CompletableFuture.runAsync(
                        () -> ServiceJson.http(list, clusters, request.get(HEALTHY_ONLY)), encoder)
                .thenApply(_ -> response(request, instances.list(service)));
    }

    private HttpResponse list(Request request, ServiceName service) {
        return response(request, instances.query(request.caller(), service, request.get(CLUSTERS)));
    }

    private HttpResponse oldList(Request request) {
        ServiceName service = request.get(DOM);
        return instances.find(request.caller(), service).isEmpty()
                ? unknown(request, service)
                : list(request, service);
    }

    private HttpResponse listV3(Request request) {
        ServiceName service = request.get(SERVICE);
        InstanceFilter filter =
                new InstanceFilter(request.get(CLUSTERS), request.get(HEALTHY_ONLY));
        return Results.list(
                filter.of(instances.view(request.caller(), service).value()).instances(),
                InstanceJson.withoutId(service));
    }

    private static HttpResponse response(Request request, ServiceList list) {
        return Responses.json(
                request, ServiceJson.http(list, request.get(CLUSTERS), request.get(HEALTHY_ONLY)));
    }

    /** Returns the response for a service that does not exist, in the format of Nacos 1.1.3. */
    private static HttpResponse unknown(Request request, ServiceName service) {
        return Responses.object(
                request,
                json ->
                        json.texts("hosts", List.of())
                                .text("name", service.grouped())
                                .text("clusters", request.get(CLUSTERS)));
    }
}
