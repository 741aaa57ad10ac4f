package dev.pharos.core.naming;

import dev.pharos.core.contact.Endpoint;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Finds the other registrations on the paths and at the addresses of lost clients. */
final class Surroundings {
    private final Map<String, Path> paths = new LinkedHashMap<>();
    private final Map<Endpoint, List<Tenant>> tenants = new LinkedHashMap<>();

    /** A registration that is in contact, at the address of a lost registration. */
    private record Tenant(ServiceName service, long sinceMillis) {}

    private static final class Path {
        private final ClientId client;
        private final String host;
        private boolean isShared;

        /** The providers whose connections to this node have broken. */
        private final Set<Endpoint> brokenHere = new LinkedHashSet<>();

        Path(LostRegistration first) {
            this.client = first.client();
            this.host = first.registration().endpoint().ip();
        }
    }

    Surroundings(Collection<ServiceState> services, List<LostRegistration> lost, long nowMillis) {
        for (LostRegistration one : lost) {
            Endpoint endpoint = one.registration().endpoint();
            tenants.putIfAbsent(endpoint, new ArrayList<>());
            Path path = paths.computeIfAbsent(one.contact().path, _ -> new Path(one));
            if (one.registration().owned && one.loss().cause() == LossCause.CONNECTION_BROKE) {
                path.brokenHere.add(endpoint);
            }
        }
        for (ServiceState service : services) {
            service.ephemeral.forEach((client, one) -> add(service, client, one, nowMillis));
        }
    }

    private void add(
            ServiceState service, ClientId client, ClientRegistration other, long nowMillis) {
        if (!other.isInService() || other.contact.isOneOff) {
            return;
        }
        Endpoint endpoint = other.endpoint();
        share(other.contact.path, client, endpoint);
        // An unknown path may be the path of any other provider.
        share("", client, endpoint);
        List<Tenant> there = tenants.get(endpoint);
        if (there != null && other.isInContact(service, nowMillis)) {
            there.add(new Tenant(service.name, other.contact.sinceMillis));
        }
    }

    private void share(String address, ClientId client, Endpoint endpoint) {
        Path path = paths.get(address);
        if (path != null && !path.client.equals(client) && !path.host.equals(endpoint.ip())) {
            path.isShared = true;
        }
    }

    /** Returns whether the path carries providers of several hosts, as a proxy does. */
    boolean isShared(String path) {
        Path known = paths.get(path);
        return known != null && known.isShared;
    }

    /** Returns whether the connections of several providers to this node have broken on a path. */
    boolean hasSeveralBrokenHere(String path) {
        Path known = paths.get(path);
        return known != null && known.brokenHere.size() > 1;
    }

    /**
     * Returns when a client first registered the address of a lost instance for another service,
     * after that instance was lost.
     */
    OptionalLong findTakeOverMillis(LostRegistration one) {
        return tenants.getOrDefault(one.registration().endpoint(), List.of()).stream()
                .filter(tenant -> !tenant.service().equals(one.service().name))
                .mapToLong(Tenant::sinceMillis)
                .filter(sinceMillis -> sinceMillis > one.sinceMillis())
                .min();
    }
}
