package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.client.ClientRelease;
import dev.pharos.testkit.client.WatchedService;
import java.util.ArrayList;
import java.util.List;

/** A service of gRPC clients and a service of HTTP clients, which know only their proxy. */
final class ProxiedServices implements AutoCloseable {
    private static final int PROVIDERS = 3;

    private final List<WatchedService> services = new ArrayList<>();

    ProxiedServices(FaultCluster cluster) {
        for (ClientRelease release : List.of(ClientRelease.NACOS_2_5, ClientRelease.NACOS_1_4)) {
            WatchedService service =
                    new WatchedService(
                            release,
                            cluster.network(),
                            cluster.folder(),
                            cluster.consumersProxy().address());
            services.add(service);
            for (int i = 0; i < PROVIDERS; i++) {
                service.addProvider(cluster.providersProxy().address());
            }
            service.subscribe();
        }
    }

    /** Returns the lists since the last call in which a provider was missing or unhealthy. */
    List<Promise.Violation> drainMissing() {
        return services.stream()
                .flatMap(service -> service.drainMissing().stream())
                .map(Promise.LIVE_INSTANCES_STAY::broken)
                .toList();
    }

    @Override
    public void close() {
        services.forEach(WatchedService::close);
    }
}
