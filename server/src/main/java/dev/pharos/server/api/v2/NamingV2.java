package dev.pharos.server.api.v2;

import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.NacosVersion;
import dev.pharos.server.api.shared.ClientRoutes;
import dev.pharos.server.api.shared.HealthMarkRoutes;
import dev.pharos.server.api.shared.InstanceWriteRoutes;
import dev.pharos.server.api.shared.NamingCounters;
import dev.pharos.server.api.shared.NamingOpsRoutes;
import dev.pharos.server.api.shared.ServiceWriteRoutes;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.ClientDirectory;
import java.util.List;
import java.util.stream.Stream;

/** Services and instances in API v2. */
public final class NamingV2 {
    /**
     * The services that this API calls.
     *
     * @param subscriptions counts subscriptions
     * @param clients finds subscribed clients at all nodes
     */
    public record Services(
            InstanceService instances,
            ServiceCatalogService catalog,
            NamingSettingsService settings,
            SubscriptionService subscriptions,
            ClientDirectory clients) {}

    private final Services services;

    NamingV2(Services services) {
        this.services = services;
    }

    /** Returns the routes. {@code base} ends in {@code /v2/ns}. */
    List<Route> routes(String base) {
        InstanceService instances = services.instances();
        ServiceCatalogService catalog = services.catalog();
        NamingSettingsService settings = services.settings();
        HealthMarkRoutes health = new HealthMarkRoutes(catalog);
        NamingCounters counters =
                new NamingCounters(instances, catalog, services.subscriptions(), settings);
        NamingOpsRoutes operator = new NamingOpsRoutes(counters, settings, false);
        return Stream.of(
                        new InstanceRoutesV2(instances, settings).routes(base),
                        new InstanceWriteRoutes(instances, catalog, settings).routes(base),
                        new ServiceRoutesV2(catalog).routes(base),
                        new ServiceWriteRoutes(catalog).routes(base),
                        List.of(
                                health.mark(base + "/health"),
                                health.mark(base + "/health/instance")),
                        operator.routes(base + "/operator"),
                        operator.routes(base + "/ops"),
                        new ClientRoutes(
                                        instances,
                                        services.subscriptions(),
                                        services.clients(),
                                        NacosVersion.V2)
                                .routes(base))
                .flatMap(List::stream)
                .toList();
    }
}
