package dev.pharos.server.service.naming;

import dev.pharos.server.spi.client.Subscriber;
import java.util.function.Function;
import java.util.stream.Collectors;
import dev.pharos.core.model.ServiceName;
import java.util.Optional;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.server.service.AccessControl;
import java.util.Set;
import java.util.HashSet;
import java.util.stream.Stream;
import dev.pharos.server.spi.StageFailures;
import java.util.HashMap;
import java.util.function.Predicate;
import dev.pharos.server.spi.Caller;
import java.util.Map;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.core.naming.CopyMark;
import java.util.TreeSet;
import dev.pharos.core.model.Resource;
import java.util.List;

/**
 * Finds who calls a service and what the service calls, from the subscriptions on all nodes.
 *
 * <p>A gRPC client registers and subscribes on one connection, so its services are known exactly.
 * An HTTP client can be matched only by its IP address, which other programs may share.
 */
public record DependencyService(
        AccessControl access, ClientDirectory clients, InstanceService instances) {
    /**
     * An application that subscribes to the service.
     *
     * @param name the application name. If the client has neither a name nor services, this is its
     *     IP address. Otherwise it may be empty.
     * @param services the services that the application provides
     * @param isByAddress whether the services were matched only by the IP address
     */
    public record Application(String name, List<ServiceName> services, boolean isByAddress) {}

    /** A service to which the providers of the given service subscribe. */
    public record Callee(ServiceName service, boolean isByAddress) {}

    /** The neighbours of a service, each with its number of subscribing clients. */
    public record Dependencies(Map<Application, Long> callers, Map<Callee, Long> callees) {}

    /** Returns the neighbours, without the services that the caller may not read. Blocks. */
    public Dependencies of(Caller caller, ServiceName service) {
        access.requireRead(caller, service);
        Predicate<ServiceName> mayRead = name -> access.mayRead(caller).test(Resource.of(name));
        Map<String, Set<ServiceName>> provided = new HashMap<>();
        Set<String> providerIps = new HashSet<>();
        for (PublishedService registered : StageFailures.await(instances.published())) {
            // A link registers the instances of many applications, so its copies show no
            // dependency.
            registered.instances().stream()
                    .filter(one -> !one.metadata().containsKey(CopyMark.ORIGIN_KEY))
                    .findFirst()
                    .ifPresent(
                            instance -> {
                                String client = registered.client().value();
                                Optional<String> connectedFrom = Subscriber.ipOfConnection(client);
                                provided.computeIfAbsent(
                                                connectedFrom.isPresent() ? client : instance.ip(),
                                                _ -> new TreeSet<>())
                                        .add(registered.service());
                                if (registered.service().equals(service)) {
                                    providerIps.add(instance.ip());
                                    connectedFrom.ifPresent(providerIps::add);
                                }
                            });
        }
        Function<Subscriber, Set<ServiceName>> servicesOf =
                client ->
                        provided.getOrDefault(
                                client.isGrpc() ? client.id() : client.ip(), Set.of());
        var subscribers = clients.subscribers(service);
        var interests = clients.interests(List.copyOf(providerIps));
        return new Dependencies(
                count(
                        StageFailures.await(subscribers).stream()
                                .map(ClientDirectory.SubscribedClient::client)
                                .distinct()
                                // Spring applications subscribe to their own service, without
                                // calling it.
                                .filter(
                                        client ->
                                                !(client.isGrpc()
                                                        && servicesOf
                                                                .apply(client)
                                                                .contains(service)))
                                .map(
                                        client ->
                                                application(
                                                        client,
                                                        servicesOf.apply(client).stream()
                                                                .filter(mayRead)
                                                                .toList()))),
                count(
                        StageFailures.await(interests).stream()
                                .filter(one -> servicesOf.apply(one.client()).contains(service))
                                .distinct()
                                .flatMap(DependencyService::callees)
                                .filter(
                                        one ->
                                                !one.service().equals(service)
                                                        && mayRead.test(one.service()))));
    }

    private static Application application(Subscriber client, List<ServiceName> services) {
        String app = ClientDirectory.Program.of(client).app();
        return new Application(
                app.isEmpty() && services.isEmpty() ? client.ip() : app,
                services,
                !client.isGrpc() && !services.isEmpty());
    }

    private static Stream<Callee> callees(ClientDirectory.ClientInterests provider) {
        return provider.services().stream()
                .map(name -> new Callee(name, !provider.client().isGrpc()));
    }

    private static <T> Map<T, Long> count(Stream<T> all) {
        return all.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }
}
