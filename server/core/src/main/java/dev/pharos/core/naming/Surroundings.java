package dev.pharos.core.naming;

import dev.pharos.core.contact.Absence;
import dev.pharos.core.contact.Endpoint;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.ServiceName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the other registrations on the paths and at the addresses of lost clients. */
final class Surroundings {
    private final Map<String, Path> paths = new LinkedHashMap<>();
    private final Map<Endpoint, List<Occupant>> occupants = new LinkedHashMap<>();

    /** A registration that is in contact, at the address of a lost registration. */
    private record Occupant(ServiceName service, long sinceMillis) {}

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
            one.registration()
                    .instances
                    .forEach(at -> occupants.putIfAbsent(at.endpoint(), new ArrayList<>()));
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
        for (Instance instance : other.instances) {
            List<Occupant> atAddress = occupants.get(instance.endpoint());
            if (atAddress != null && other.isInContact(service, nowMillis)) {
                atAddress.add(new Occupant(service.name, other.contact.sinceMillis));
            }
        }
    }

    private void share(String address, ClientId client, Endpoint endpoint) {
        Path path = paths.get(address);
        if (path != null
                && !path.isShared
                && !path.client.equals(client)
                && !IpAddresses.same(path.host, endpoint.ip())) {
            path.isShared = true;
        }
    }

    /**
     * Records what the path of a lost client looks like. These facts last for the whole absence,
     * even if the other providers leave, or return through another proxy.
     */
    void noteProxy(LostRegistration one) {
        Path path = Objects.requireNonNull(paths.get(one.contact().path));
        one.contact().hasProxy |= path.isShared;
        one.contact().hasBrokenWithOthers |= path.brokenHere.size() > 1;
    }

    /**
     * Returns whether other services have registered all addresses of a lost client after its loss.
     * The client first gets its time to return, because it registers its services one by one.
     */
    boolean isTakenOver(LostRegistration one, Absence absence, long nowMillis) {
        Predicate<Occupant> isSuccessor =
                occupant ->
                        !occupant.service().equals(one.service().name)
                                && occupant.sinceMillis() > absence.sinceMillis()
                                && nowMillis >= absence.returnEndMillis(occupant.sinceMillis());
        return one.registration().instances.stream()
                .allMatch(
                        at ->
                                occupants.getOrDefault(at.endpoint(), List.of()).stream()
                                        .anyMatch(isSuccessor));
    }
}
