package dev.pharos.core.naming;

import dev.pharos.core.contact.Endpoint;
import dev.pharos.core.contact.LossCensus;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Counts listed providers for one expiry check. Each count is computed when it is first needed. */
final class ProviderCounts {
    private final Collection<ServiceState> services;
    private final LossCensus census;
    private final Map<ServiceName, Set<Endpoint>> lost = new LinkedHashMap<>();
    private final Map<Key, OfService> counts = new LinkedHashMap<>();
    private LossCensus.@Nullable Fleet fleet;

    /** The number of a service's callable instances, and how many of them no loss affects. */
    record OfService(int confirmed, int callable) {}

    private record Key(ServiceName service, LossCensus.Onset onset) {}

    ProviderCounts(
            Collection<ServiceState> services, LossCensus census, List<LostRegistration> all) {
        this.services = services;
        this.census = census;
        for (LostRegistration one : all) {
            var endpoints = lost.computeIfAbsent(one.service().name, _ -> new LinkedHashSet<>());
            one.registration().instances.forEach(instance -> endpoints.add(instance.endpoint()));
        }
    }

    OfService ofService(LostRegistration one) {
        return counts.computeIfAbsent(
                new Key(one.service().name, census.onset(one.client())),
                key -> count(one.service(), key.onset()));
    }

    private OfService count(ServiceState service, LossCensus.Onset onset) {
        Set<Endpoint> lostNow = lost.getOrDefault(service.name, Collections.emptySet());
        int confirmed = 0;
        int callable = 0;
        for (Instance instance : service.view().instances()) {
            if (instance.isCallable()) {
                Endpoint at = instance.endpoint();
                callable++;
                confirmed += lostNow.contains(at) || census.wasLostAround(onset, at) ? 0 : 1;
            }
        }
        return new OfService(confirmed, callable);
    }

    LossCensus.Fleet fleet() {
        if (fleet == null) {
            Map<ClientId, ClientRegistration> clients = new LinkedHashMap<>();
            services.forEach(service -> service.ephemeral.forEach(clients::putIfAbsent));
            Map<Endpoint, ClientRegistration> providers = new LinkedHashMap<>();
            clients.values().stream()
                    .filter(ClientRegistration::isInService)
                    .forEach(one -> providers.put(one.endpoint(), one));
            fleet =
                    new LossCensus.Fleet(
                            providers.size(),
                            count(providers.values(), one -> !one.sendsHeartbeats),
                            count(providers.values(), one -> !one.sendsHeartbeats && one.owned));
        }
        return fleet;
    }

    private static int count(
            Collection<ClientRegistration> providers, Predicate<ClientRegistration> test) {
        return (int) providers.stream().filter(test).count();
    }
}
