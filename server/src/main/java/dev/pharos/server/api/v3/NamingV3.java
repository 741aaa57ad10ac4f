package dev.pharos.server.api.v3;

import static dev.pharos.server.api.http.Route.prompt;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.NacosVersion;
import dev.pharos.server.api.shared.ClientRoutes;
import dev.pharos.server.api.shared.HealthMarkRoutes;
import dev.pharos.server.api.shared.InstanceWriteRoutes;
import dev.pharos.server.api.shared.LogLevelRoute;
import dev.pharos.server.api.shared.LogLevelSetter;
import dev.pharos.server.api.shared.NamingCounters;
import dev.pharos.server.api.shared.NamingOpsRoutes;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.api.shared.ServiceWriteRoutes;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.ClientDirectory;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Services and instances in API v3. */
public final class NamingV3 {
    /**
     * The services that this API calls.
     *
     * @param subscriptions counts subscriptions
     * @param clients finds subscribed clients at all nodes
     * @param address {@code ip:port} by which peers and clients know this node
     */
    public record Services(
            InstanceService instances,
            ServiceCatalogService catalog,
            NamingSettingsService settings,
            SubscriptionService subscriptions,
            ClientDirectory clients,
            LogLevelSetter levels,
            String address) {}

    private final ServiceRoutesV3 services;
    private final InstanceRoutesV3 instances;
    private final ServiceWriteRoutes serviceWrites;
    private final InstanceWriteRoutes instanceWrites;
    private final HealthMarkRoutes health;
    private final NamingOpsRoutes operator;
    private final InstanceClientRoutes client;
    private final ClientRoutes clients;
    private final LogLevelSetter levels;
    private final String address;

    NamingV3(Services services) {
        this.services = new ServiceRoutesV3(services);
        this.instances = new InstanceRoutesV3(services);
        ServiceCatalogService catalog = services.catalog();
        NamingSettingsService settings = services.settings();
        this.serviceWrites = new ServiceWriteRoutes(catalog);
        this.instanceWrites = new InstanceWriteRoutes(services.instances(), catalog, settings);
        this.health = new HealthMarkRoutes(catalog);
        this.operator =
                new NamingOpsRoutes(
                        new NamingCounters(
                                services.instances(), catalog, services.subscriptions(), settings),
                        settings,
                        true);
        this.client = new InstanceClientRoutes(services.instances(), instanceWrites);
        this.levels = services.levels();
        this.address = services.address();
        this.clients =
                new ClientRoutes(
                        services.instances(),
                        services.subscriptions(),
                        services.clients(),
                        NacosVersion.V3);
    }

    /** Returns the routes of operators' tools. {@code base} ends in {@code /v3/admin/ns}. */
    List<Route> admin(String base) {
        return Stream.of(
                        services.routes(base),
                        instances.admin(base),
                        serviceWrites.routes(base),
                        instanceWrites.routes(base),
                        List.of(
                                instanceWrites.adjust(base + "/instance/partial"),
                                serviceWrites.cluster(base + "/cluster"),
                                health.mark(base + "/health/instance"),
                                health.checkers(base + "/health/checkers")),
                        operator.routes(base + "/ops"),
                        clients.routes(base),
                        List.of(
                                LogLevelRoute.at(base + "/ops/log", levels),
                                prompt("GET", base + "/client/distro", _ -> owner())
                                        .taking("ip, port")))
                .flatMap(List::stream)
                .toList();
    }

    /** Names this node, as each answers the requests of all clients. */
    private CompletionStage<HttpResponse> owner() {
        return completedStage(Results.object(json -> json.text("responsibleServer", address)));
    }

    /** Returns the routes of clients without gRPC. {@code base} ends in {@code /v3/client/ns}. */
    List<Route> client(String base) {
        return client.routes(base);
    }

    /** Returns the routes of web consoles. {@code base} ends in {@code /v3/console/ns}. */
    List<Route> console(String base) {
        return Stream.of(
                        services.routes(base),
                        instances.console(base),
                        serviceWrites.routes(base),
                        List.of(
                                instanceWrites.update(base),
                                serviceWrites.cluster(base + "/service/cluster")))
                .flatMap(List::stream)
                .toList();
    }
}
