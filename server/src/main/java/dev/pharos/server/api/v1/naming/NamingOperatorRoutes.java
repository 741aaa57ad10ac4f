package dev.pharos.server.api.v1.naming;

import static dev.pharos.server.api.http.Route.prompt;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.PeerLiveness;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.NamingSettingsJson;
import dev.pharos.server.api.json.TrimmedParameters;
import dev.pharos.server.api.shared.LogLevelSetter;
import dev.pharos.server.api.shared.NamingCounters;
import dev.pharos.server.api.shared.NamingSettingChange;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.spi.ClusterView;
import dev.pharos.server.spi.ClusterView.Node;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /operator}, and {@code /ops} as its other name: counters, settings and servers. */
final class NamingOperatorRoutes {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private static final String SITE = "unknown";

    private static final Logger LOG = LoggerFactory.getLogger(NamingOperatorRoutes.class);

    private final NodeRuntime runtime;
    private final InstanceService instances;
    private final NamingCounters counters;
    private final UdpSubscriptions pushes;
    private final NamingSettingsService settings;
    private final NamingV1.Location location;
    private final ClusterView view;
    private final LogLevelSetter levels;

    NamingOperatorRoutes(
            NodeRuntime runtime, NamingV1.Services services, NamingV1.Location location) {
        this.runtime = runtime;
        this.instances = services.instances();
        this.counters =
                new NamingCounters(
                        services.instances(),
                        services.catalog(),
                        services.subscriptions(),
                        services.settings());
        this.pushes = services.udpSubscriptions();
        this.settings = services.settings();
        this.location = location;
        this.view = services.view();
        this.levels = services.levels();
    }

    List<Route> routes(String base) {
        return Stream.of(base + "/operator", base + "/ops")
                .flatMap(
                        path ->
                                Stream.of(
                                        prompt("GET", path + "/metrics", this::metrics),
                                        prompt("GET", path + "/switches", this::switches),
                                        prompt("PUT", path + "/switches", this::set),
                                        prompt("GET", path + "/push/state", this::pushState),
                                        prompt("GET", path + "/servers", this::servers),
                                        prompt("GET", path + "/distro/client", this::ownerOfClient),
                                        prompt(
                                                "GET",
                                                path + "/distro/server",
                                                this::ownerOfService),
                                        prompt("GET", path + "/distro/status", this::sites),
                                        prompt("PUT", path + "/log", this::log)))
                .toList();
    }

    private CompletionStage<HttpResponse> metrics(HttpCall call) {
        if (NamingParameters.params(call).plainFlag("onlyStatus", true)) {
            return NamingResponses.json(
                    call,
                    json -> json.text("status", NamingSettingsJson.status(settings.current())));
        }
        return counters.read()
                .thenApply(
                        read ->
                                NamingResponses.encoded(
                                        call,
                                        JsonWriter.object(
                                                json -> {
                                                    read.registered(json);
                                                    json.number(
                                                            "responsibleInstanceCount",
                                                            read.counts().instances());
                                                    NamingCounters.system(json);
                                                })));
    }

    private CompletionStage<HttpResponse> switches(HttpCall call) {
        return NamingResponses.now(
                NamingResponses.encoded(call, NamingSettingsJson.json(settings.requireCurrent())));
    }

    private CompletionStage<HttpResponse> set(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        return NamingResponses.ok(
                call,
                NamingSettingChange.of(call::parameter)
                        .apply(
                                NamingParameters.caller(call),
                                settings,
                                parameters.plainFlag("debug", false)));
    }

    private CompletionStage<HttpResponse> pushState(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        boolean isDetailed = parameters.strictFlag("detail", false);
        boolean isReset = parameters.strictFlag("reset", false);
        CompletionStage<HttpResponse> response =
                NamingResponses.json(
                        call, json -> pushes.statistics().members(json, isDetailed, isReset));
        if (isReset) {
            pushes.statistics().reset();
        }
        return response;
    }

    /** Returns the nodes in the format of 1.1.3. */
    private CompletionStage<HttpResponse> servers(HttpCall call) {
        boolean healthyOnly = NamingParameters.params(call).plainFlag("healthy", false);
        List<Node> shown =
                view.now().nodes().stream()
                        .filter(node -> !healthyOnly || node.liveness() == PeerLiveness.UP)
                        .toList();
        return NamingResponses.json(call, json -> servers(json, "servers", shown));
    }

    /**
     * Returns the nodes by site, of which there is one: golden
     * 16-naming-v1-operator/distro-status*.
     */
    private CompletionStage<HttpResponse> sites(HttpCall call) {
        boolean isView = NamingParameters.params(call).text("action").orElse("view").equals("view");
        return NamingResponses.json(
                call,
                json -> {
                    if (isView) {
                        json.object("status", sites -> servers(sites, SITE, view.now().nodes()));
                    }
                });
    }

    private void servers(JsonWriter json, String name, List<Node> nodes) {
        json.array(name, nodes, (array, node) -> array.element(server -> server(server, node)));
    }

    private void server(JsonWriter json, Node node) {
        boolean alive = node.liveness() == PeerLiveness.UP;
        long lastHeardMillis = runtime.millis() - (alive ? 0 : node.since().toMillis());
        json.text("ip", node.address().host())
                .number("servePort", node.address().port())
                .text("site", SITE)
                .number("weight", 1)
                .number("adWeight", 0)
                .flag("alive", alive)
                .number("lastRefTime", lastHeardMillis)
                .text("lastRefTimeStr", STAMP.format(Instant.ofEpochMilli(lastHeardMillis)))
                .text("key", node.address().toString());
    }

    private CompletionStage<HttpResponse> ownerOfClient(HttpCall call) {
        TrimmedParameters parameters = NamingParameters.params(call);
        parameters.required("ip");
        parameters.required("port");
        return owner(call);
    }

    private CompletionStage<HttpResponse> ownerOfService(HttpCall call) {
        ServiceName service = NamingParameters.service(call);
        if (instances.find(NamingParameters.caller(call), service).isEmpty()) {
            throw new FaultException(
                    new Fault.Invalid("serviceName", service.name(), "one that is here"));
        }
        return owner(call);
    }

    /** Names this node, as each answers requests for all clients and services. */
    private CompletionStage<HttpResponse> owner(HttpCall call) {
        return NamingResponses.json(
                call, json -> json.text("responsibleServer", location.address()));
    }

    /** An unknown file or level is no error: golden 16-naming-v1-operator/log-*. */
    private CompletionStage<HttpResponse> log(HttpCall call) {
        String file = NamingParameters.params(call).required("logName");
        String level = NamingParameters.params(call).required("logLevel");
        levels.setOrWarn(file, level, LOG);
        return NamingResponses.ok(call);
    }
}
