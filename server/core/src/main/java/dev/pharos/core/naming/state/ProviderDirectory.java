package dev.pharos.core.naming.state;

import dev.pharos.core.contact.Endpoint;
import dev.pharos.core.contact.Provider;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Shows the registrations to the rule for lost providers. */
record ProviderDirectory(SizedMap<ServiceName, ServiceState> services, long nowMillis)
        implements Provider.Directory {

    @Override
    public List<Provider> providers() {
        List<Provider> all = new ArrayList<>();
        for (ServiceState service : services.values()) {
            service.ephemeral.forEach(
                    (client, one) -> {
                        if (one.isInService() && !one.contact.isScript()) {
                            all.add(provider(service, client, one));
                        }
                    });
        }
        return all;
    }

    /** A client that is moving to another node counts as in contact. */
    @Override
    public List<Provider.Replica> replicas(ServiceName name) {
        ServiceState service = Objects.requireNonNull(services.get(name));
        Map<Instance.Address, Provider> inContact = new LinkedHashMap<>();
        service.ephemeral.forEach(
                (client, one) -> {
                    if (one.isInContact(service, nowMillis) || one.isChangingNode()) {
                        one.addresses()
                                .forEach(at -> inContact.put(at, provider(service, client, one)));
                    }
                });
        return service.view().instances().stream()
                .filter(Instance::isCallable)
                .map(one -> replica(one, Optional.ofNullable(inContact.get(one.address()))))
                .toList();
    }

    private static Provider.Replica replica(Instance instance, Optional<Provider> provider) {
        boolean hasProvider =
                instance.ephemeral() && !(provider.isPresent() && CopyMark.isCopy(instance));
        return new Provider.Replica(
                instance.cluster(), provider.filter(_ -> hasProvider), hasProvider);
    }

    @Override
    public float protectThreshold(ServiceName name) {
        ServiceDefinition definition = Objects.requireNonNull(services.get(name)).definition();
        return definition == null ? 0 : definition.protectThreshold();
    }

    Provider provider(ServiceState service, ClientId client, ClientRegistration registration) {
        return new Registered(service, client, registration, nowMillis);
    }

    private record Registered(
            ServiceState service, ClientId client, ClientRegistration registration, long nowMillis)
            implements Provider {
        @Override
        public ServiceName serviceName() {
            return service.name;
        }

        @Override
        public List<Endpoint> endpoints() {
            return registration.instances.stream().map(Instance::endpoint).toList();
        }

        @Override
        public String path() {
            return registration.contact.path;
        }

        @Override
        public boolean isOwned() {
            return registration.owned;
        }

        @Override
        public boolean isInContact() {
            return registration.isInContact(service, nowMillis);
        }

        /** Uses the time of the last request, for a client that has answered no ping. */
        @Override
        public Witness toWitness() {
            ClientContact contact = registration.contact;
            return new Witness(
                    client,
                    contact.path,
                    contact.sinceMillis,
                    contact.lastContactMillis,
                    contact.hasReturned);
        }
    }
}
