package dev.pharos.server.api.v1.naming;

import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.shared.LogLevelSetter;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingSettingsService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.ClientDirectory;
import dev.pharos.server.spi.ClusterView;
import dev.pharos.server.spi.NodeRuntime;
import java.util.List;
import java.util.stream.Stream;

/** Everything below {@code /v1/ns}. */
public final class NamingV1 {

    /**
     * The services that this API calls.
     *
     * @param udpSubscriptions subscriptions of clients that are pushed to over UDP
     * @param view the nodes of the cluster
     * @param clients finds subscribed clients at all nodes
     */
    public record Services(
            InstanceService instances,
            ServiceCatalogService catalog,
            SubscriptionService subscriptions,
            UdpSubscriptions udpSubscriptions,
            ClusterView view,
            ClientDirectory clients,
            NamingSettingsService settings,
            LogLevelSetter levels) {}

    /**
     * Location of this node.
     *
     * @param context path before {@code /v1}, empty or with a slash in front
     * @param address {@code ip:port} by which peers and clients know this node
     * @param port the HTTP port
     */
    public record Location(String context, String address, int port) {}

    private NamingV1() {}

    /** Returns the routes. */
    public static Section section(NodeRuntime runtime, Services services, Location location) {
        String base = location.context() + "/v1/ns";
        NamingSettingsService settings = services.settings();
        List<Route> routes =
                Stream.of(
                                new InstanceRoutes(services, runtime.loop("lists")).routes(base),
                                new HeartbeatRoutes(services.instances(), settings).routes(base),
                                new InstanceMetadataRoutes(services).routes(base),
                                new ServiceRoutes(services).routes(base),
                                new CatalogRoutes(services.catalog()).routes(base),
                                new HealthRoutes(services.catalog(), location).routes(base),
                                new NamingOperatorRoutes(runtime, services, location).routes(base),
                                new LegacyRoutes(services).routes(base))
                        .flatMap(List::stream)
                        .map(new NamingGate(settings)::over)
                        .toList();
        return new Section(base, routes, new NamingErrorResponder(runtime));
    }
}
