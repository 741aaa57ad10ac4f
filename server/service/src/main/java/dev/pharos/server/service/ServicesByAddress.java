package dev.pharos.server.service;

import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.RegisteredServices;
import dev.pharos.server.state.NamingStateMachine;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the services that are registered at the addresses of clients. Thread-safe. */
public record ServicesByAddress(AccessControl access, NamingStateMachine naming) {
    private static final int NAMED_MAX = 5;

    /**
     * Returns a lookup for these addresses, without the services that the caller may not read. The
     * call scans all instances, so it must not run on an event loop.
     */
    public Function<String, Optional<RegisteredServices>> find(Caller caller, Stream<String> ips) {
        Map<String, Set<ServiceName>> found = new HashMap<>();
        ips.forEach(ip -> found.put(IpAddresses.canonical(ip), new TreeSet<>()));
        if (!found.isEmpty()) {
            naming.services().forEach(view -> add(caller, view.value(), found));
        }
        return ip ->
                Optional.ofNullable(found.get(IpAddresses.canonical(ip)))
                        .filter(all -> !all.isEmpty())
                        .map(
                                all ->
                                        new RegisteredServices(
                                                all.stream().limit(NAMED_MAX).toList(),
                                                all.size()));
    }

    private void add(Caller caller, ServiceView service, Map<String, Set<ServiceName>> found) {
        for (Instance instance : service.instances()) {
            Set<ServiceName> names = found.get(IpAddresses.canonical(instance.ip()));
            if (names != null && access.mayRead(caller).test(Resource.of(service.name()))) {
                names.add(service.name());
            }
        }
    }
}
