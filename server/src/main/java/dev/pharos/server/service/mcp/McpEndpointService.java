package dev.pharos.server.service.mcp;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceCluster.HealthChecker;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.server.service.mcp.McpSpecification.Endpoints;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Addresses of remote MCP servers: instances of the service that a version names, or of one that is
 * made for it.
 *
 * <p>Fails: every stage with {@code FaultException}. Thread: any; never blocks.
 */
final class McpEndpointService {
    /** The addresses may only be reachable for clients, and are then listed all the same. */
    private static final InstanceCluster UNCHECKED =
            new InstanceCluster(
                    Instance.DEFAULT_CLUSTER,
                    HealthChecker.NONE,
                    InstanceCluster.DEFAULT_CHECK_PORT,
                    true,
                    new TreeMap<>());

    private final InstanceService instances;
    private final ServiceCatalogService catalog;

    McpEndpointService(InstanceService instances, ServiceCatalogService catalog) {
        this.instances = instances;
        this.catalog = catalog;
    }

    /** Returns the instances that clients can use. */
    List<Instance> usable(Caller caller, Endpoints endpoints) {
        return instances.view(caller, endpoints.service()).value().instances().stream()
                .filter(instance -> instance.healthy() && instance.enabled())
                .toList();
    }

    /** Registers an address that a publisher has given, in place of earlier ones. */
    CompletionStage<Void> replace(Caller caller, ServiceName service, Instance.Address address) {
        Instance instance =
                new Instance(
                        address.ip(),
                        address.port(),
                        address.cluster(),
                        1,
                        true,
                        true,
                        false,
                        new TreeMap<>(),
                        Instance.defaultId(
                                address.ip(), address.port(), address.cluster(), service));
        ServiceDefinition definition =
                ServiceDefinition.DEFAULT.withClusters(
                        new TreeMap<>(Map.of(UNCHECKED.name(), UNCHECKED)));
        List<Instance> former =
                given(service).stream().filter(one -> !one.address().equals(address)).toList();
        return catalog.create(caller, service, definition)
                .exceptionallyCompose(_ -> catalog.updateCluster(caller, service, UNCHECKED))
                .thenCompose(_ -> instances.register(caller, service, instance))
                .thenCompose(_ -> deregister(caller, service, former));
    }

    /** Registers the address of a client, for as long as its connection lasts. */
    CompletionStage<Void> register(
            Caller caller, ClientId connection, Endpoints endpoints, Instance.Address address) {
        Instance instance = Instance.at(endpoints.service(), address.ip(), address.port());
        return instances.register(caller, endpoints.service(), connection, List.of(instance));
    }

    /** Deregisters the address of a client; no effect if it is not registered. */
    CompletionStage<Void> deregister(
            Caller caller, ClientId connection, Endpoints endpoints, Instance.Address address) {
        ServiceName service = endpoints.service();
        boolean isRegistered =
                instances
                        .localView(service)
                        .value()
                        .instances()
                        .findEphemeral(address.ip(), address.port())
                        .isPresent();
        // Without this check, a client that has another address here would lose it.
        return isRegistered
                ? instances.deregister(caller, service, connection, List.of(address))
                : CompletableFuture.completedStage(null);
    }

    /** Removes the service that was made for a version, unless other instances are there. */
    CompletionStage<Void> remove(Caller caller, ServiceName service) {
        return deregister(caller, service, given(service))
                .thenCompose(_ -> catalog.remove(caller, service))
                .exceptionallyCompose(
                        failure ->
                                StageFailures.fault(failure).isPresent()
                                        ? CompletableFuture.completedStage(null)
                                        : CompletableFuture.failedStage(failure));
    }

    private List<Instance> given(ServiceName service) {
        return instances.localView(service).value().instances().stream()
                .filter(instance -> !instance.ephemeral())
                .toList();
    }

    private CompletionStage<Void> deregister(
            Caller caller, ServiceName service, List<Instance> removed) {
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        for (Instance one : removed) {
            done =
                    done.thenCompose(
                            _ ->
                                    instances.deregister(
                                            caller, service, one.ip(), one.port(), false));
        }
        return done;
    }
}
