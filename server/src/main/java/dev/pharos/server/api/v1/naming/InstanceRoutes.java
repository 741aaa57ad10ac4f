package dev.pharos.server.api.v1.naming;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingSetting;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.GroupedNames;
import dev.pharos.server.api.json.MetadataParser;
import dev.pharos.server.api.json.ServiceJson;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.api.net.UdpSender;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ServiceList;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** {@code /instance}: registers, changes, deregisters and finds instances. */
final class InstanceRoutes {
    private static final String NAMESPACE_END = "##";
    private static final int FEW = 100;

    private final InstanceService instances;
    private final UdpSubscriptions subscriptions;
    private final NamingSettingsService settings;
    private final Executor encoder;

    /** {@code encoder} is a thread for encoding long lists, which would hold up an event loop. */
    InstanceRoutes(NamingV1.Services services, Executor encoder) {
        this.encoder = encoder;
        this.instances = services.instances();
        this.subscriptions = services.udpSubscriptions();
        this.settings = services.settings();
    }

    List<Route> routes(String base) {
        return List.of(
                prompt("POST", base + "/instance", this::register),
                prompt("DELETE", base + "/instance", this::deregister),
                prompt("PUT", base + "/instance", this::update),
                prompt("PATCH", base + "/instance", this::patch),
                prompt("GET", base + "/instance", this::detail),
                prompt("GET", base + "/instance/list", this::list),
                prompt("GET", base + "/instance/statuses", this::statuses));
    }

    private CompletionStage<HttpResponse> register(HttpCall call) {
        ServiceName service = NamingParameters.service(call);
        Instance instance =
                NamingParameters.instance(
                        call, service, settings.current().isOn(NamingSetting.EPHEMERAL));
        return NamingResponses.ok(
                call, instances.register(NamingParameters.caller(call), service, instance));
    }

    private CompletionStage<HttpResponse> deregister(HttpCall call) {
        ServiceName service = NamingParameters.service(call);
        Instance instance =
                NamingParameters.instance(
                        call, service, settings.current().isOn(NamingSetting.EPHEMERAL));
        return NamingResponses.ok(
                call,
                instances.deregister(
                        NamingParameters.caller(call),
                        service,
                        instance.ip(),
                        instance.port(),
                        instance.ephemeral()));
    }

    private CompletionStage<HttpResponse> update(HttpCall call) {
        ServiceName service = NamingParameters.service(call);
        Instance instance =
                NamingParameters.instance(
                        call, service, settings.current().isOn(NamingSetting.EPHEMERAL));
        boolean saysEnabled = NamingParameters.enabled(call).isPresent();
        return NamingResponses.ok(
                call,
                instances.update(NamingParameters.caller(call), service, instance, saysEnabled));
    }

    private CompletionStage<HttpResponse> patch(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        AdjustOverride adjustOverride =
                new AdjustOverride(
                        NamingParameters.service(call),
                        NamingParameters.address(call),
                        parameters.text("enabled").map(TrimmedParameters::isYes),
                        parameters.text("weight").map(_ -> parameters.decimal("weight", 1)),
                        parameters.text("metadata").map(MetadataParser::parse));
        return NamingResponses.ok(
                call, instances.adjust(NamingParameters.caller(call), adjustOverride));
    }

    private CompletionStage<HttpResponse> detail(HttpCall call) {
        ServiceName service = NamingParameters.service(call);
        // `cluster` is ignored here: golden 10/detail-wrong-cluster
        String cluster =
                NamingParameters.params(call).text("clusterName").orElse(Instance.DEFAULT_CLUSTER);
        Instance.Address address = NamingParameters.address(call);
        Instance instance =
                instances
                        .query(NamingParameters.caller(call), service, "")
                        .view()
                        .value()
                        .require(new Instance.Address(address.ip(), address.port(), cluster));
        return NamingResponses.json(
                call,
                json ->
                        json.text("service", service.grouped())
                                .text("ip", instance.ip())
                                .number("port", instance.port())
                                .text("clusterName", instance.cluster())
                                .number("weight", instance.weight())
                                .flag("healthy", instance.healthy())
                                .text("instanceId", instance.id())
                                .texts("metadata", instance.metadata()));
    }

    private CompletionStage<HttpResponse> list(HttpCall call) {
        ServiceName service = NamingParameters.service(call);
        TrimmedParameters parameters = NamingParameters.params(call);
        String clusters = call.parameter("clusters").orElse("");
        boolean healthyOnly = parameters.plainFlag("healthyOnly", false);
        Caller caller = NamingParameters.caller(call);
        if (!caller.isSdk() && !instances.isValidName(service)) {
            return NamingResponses.nothing(
                    call, service, clusters); // no service can have such a name
        }
        Optional<InetSocketAddress> receiver =
                UdpSender.receiver(
                        parameters.text("clientIP").orElse(caller.ip()),
                        parameters.integer("udpPort", 0));
        ServiceList list =
                receiver.filter(_ -> settings.current().isOn(NamingSetting.PUSH))
                        .flatMap(to -> subscriptions.subscribe(caller, service, clusters, to))
                        .orElseGet(() -> instances.query(caller, service, clusters));
        if (list.view().value().instances().size() <= FEW) {
            return NamingResponses.now(
                    NamingResponses.encoded(call, ServiceJson.http(list, clusters, healthyOnly)));
        }
        // Encodes the shared bytes first, so that the list is as new as its response.
        return CompletableFuture.runAsync(
                        () -> ServiceJson.http(list, clusters, healthyOnly), encoder)
                .thenApply(
                        _ ->
                                NamingResponses.encoded(
                                        call,
                                        ServiceJson.http(
                                                instances.list(service), clusters, healthyOnly)));
    }

    private CompletionStage<HttpResponse> statuses(HttpCall call) {
        String key = NamingParameters.params(call).required("key");
        int end = key.lastIndexOf(NAMESPACE_END, key.indexOf(ServiceName.SEPARATOR));
        Namespace namespace = Namespace.ofServices(end < 0 ? "" : key.substring(0, end));
        String name = end < 0 ? key : key.substring(end + NAMESPACE_END.length());
        if (!name.contains(ServiceName.SEPARATOR)) {
            throw new FaultException(new Fault.Invalid("key", key, "groupName@@serviceName"));
        }
        ServiceName service = GroupedNames.service(namespace, null, name);
        List<String> statuses =
                instances.view(NamingParameters.caller(call), service).value().instances().stream()
                        .map(one -> one.ip() + ":" + one.port() + "_" + one.healthy())
                        .toList();
        return NamingResponses.json(call, json -> json.texts("ips", statuses));
    }
}
