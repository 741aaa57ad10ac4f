package dev.pharos.server.service.naming;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.Subscriber;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
     * @param name the reported name. An unnamed client gets its IP address, or an empty name if it
     *     provides services.
     * @param services the services that the application provides
     * @param byAddress whether the services were matched only by the IP address
     */
    public record Application(String name, List<ServiceName> services, boolean byAddress) {}

    /**
     * A service to which the providers of the given service subscribe.
     *
     * @param byAddress whether only an IP address connects the clients with the service
     */
    public record Callee(@JsonUnwrapped ServiceName service, boolean byAddress) {}

    /** A neighbour of the service, with its number of subscribing clients. */
    public record Subscriptions<T>(@JsonUnwrapped T neighbour, long clients) {}

    /**
     * The neighbours of a service.
     *
     * @param silentNodes the nodes that did not answer. Their clients are not counted.
     */
    public record Dependencies(
            List<Subscriptions<Application>> callers,
            List<Subscriptions<Callee>> callees,
            List<String> silentNodes) {}

    /** Returns the neighbours, without the services that the caller may not read. Blocks. */
    public Dependencies of(Caller caller, ServiceName service) {
        access.requireRead(caller, service);
        Predicate<ServiceName> mayRead = name -> access.mayRead(caller).test(Resource.of(name));
        Map<String, Set<ServiceName>> provided = new HashMap<>();
        Set<String> providers = new HashSet<>();
        for (PublishedService registered : StageFailures.await(instances.published())) {
            Optional<Instance> original = firstOriginal(registered);
            if (original.isPresent()) {
                String id = registered.client().value();
                // The id of a registration without a connection has the form IP:PORT#EPHEMERAL.
                String owner = id.contains("#") ? IpAddresses.canonical(original.get().ip()) : id;
                provided.computeIfAbsent(owner, _ -> new TreeSet<>()).add(registered.service());
                if (registered.service().equals(service)) {
                    providers.addAll(List.of(owner, original.get().ip()));
                }
            }
        }
        Function<Subscriber, Set<ServiceName>> servicesOf =
                client ->
                        provided.getOrDefault(
                                client.isGrpc() ? client.id() : IpAddresses.canonical(client.ip()),
                                Set.of());
        // Both queries run at the same time, so that a silent node costs only one timeout.
        var askedInterests = clients.interests(List.copyOf(providers));
        var subscribers = StageFailures.await(clients.subscribers(service));
        var interests = StageFailures.await(askedInterests);
        Predicate<Subscriber> isProvider = client -> servicesOf.apply(client).contains(service);
        Stream<Application> callers =
                subscribers.found().stream()
                        .map(ClientDirectory.SubscribedClient::client)
                        .distinct()
                        // Spring applications subscribe to their own service, without calling it.
                        .filter(client -> !(client.isGrpc() && isProvider.test(client)))
                        .map(client -> application(client, servicesOf.apply(client), mayRead));
        Stream<Callee> callees =
                interests.found().stream()
                        .filter(one -> isProvider.test(one.client()))
                        .distinct()
                        .flatMap(DependencyService::callees)
                        .filter(
                                one ->
                                        !one.service().equals(service)
                                                && mayRead.test(one.service()));
        Stream<NodeAddress> silent =
                Stream.concat(subscribers.silent().stream(), interests.silent().stream());
        return new Dependencies(
                count(callers),
                count(callees),
                silent.distinct().map(NodeAddress::toString).toList());
    }

    /** Skips copies, because a link registers the instances of many unrelated applications. */
    private static Optional<Instance> firstOriginal(PublishedService registered) {
        return registered.instances().stream()
                .filter(one -> !one.metadata().containsKey(CopyMark.ORIGIN_KEY))
                .findFirst();
    }

    private static Application application(
            Subscriber client, Set<ServiceName> provided, Predicate<ServiceName> mayRead) {
        List<ServiceName> services = provided.stream().filter(mayRead).toList();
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

    private static <T> List<Subscriptions<T>> count(Stream<T> all) {
        return all
                .collect(Collectors.groupingBy(one -> one, Collectors.counting()))
                .entrySet()
                .stream()
                .map(one -> new Subscriptions<>(one.getKey(), one.getValue()))
                .toList();
    }
}
