package dev.pharos.server.service.versioned;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceCluster.HealthChecker;
import dev.pharos.core.naming.ServiceDefinition;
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
 * Stores the addresses of an MCP server or agent version as the instances of a service.
 *
 * <p>Errors are reported as a {@code FaultException}. The class is thread-safe. Only {@link
 * #replace} and {@link #remove} block.
 */
public record VersionEndpoints(InstanceService instances, ServiceCatalogService catalog) {
    public static final String MCP_GROUP = "mcp-endpoints";
    public static final String AGENT_GROUP = "agent-endpoints";

    /**
     * Instance cluster settings that turn health checks off. This node may be unable to reach an
     * endpoint that clients can reach, so a check could wrongly mark the endpoint as unhealthy.
     */
    private static final InstanceCluster UNCHECKED =
            new InstanceCluster(
                    Instance.DEFAULT_CLUSTER,
                    HealthChecker.NONE,
                    InstanceCluster.DEFAULT_CHECK_PORT,
                    true,
                    new TreeMap<>());

    /** The connection of a client that serves one version of an MCP server or an agent. */
    public record Connection(Caller caller, ClientId id) {}

    /**
     * Returns whether the instances of a service are the endpoints of an MCP server or an agent.
     */
    public static boolean areIn(ServiceName service) {
        return service.group().equals(MCP_GROUP) || service.group().equals(AGENT_GROUP);
    }

    /** Returns the instances that are healthy and enabled. */
    public List<Instance> usable(Caller caller, ServiceName service) {
        return instances.view(caller, service).value().instances().stream()
                .filter(instance -> instance.healthy() && instance.enabled())
                .toList();
    }

    /**
     * Registers an address as a persistent instance, and removes the service's earlier persistent
     * instances. This is used when a version is published with a fixed address.
     */
    public void replace(Caller caller, ServiceName service, Instance.Address address) {
        String ip = address.ip();
        int port = address.port();
        String cluster = address.cluster();
        String id = Instance.defaultId(ip, port, cluster, service);
        Instance instance =
                new Instance(ip, port, cluster, 1, true, true, false, new TreeMap<>(), id);
        ServiceDefinition definition =
                ServiceDefinition.DEFAULT.withClusters(
                        new TreeMap<>(Map.of(UNCHECKED.name(), UNCHECKED)));
        List<Instance> former =
                given(service).stream().filter(one -> !one.address().equals(address)).toList();
        try {
            StageFailures.await(catalog.create(caller, service, definition));
        } catch (FaultException _) {
            StageFailures.await(catalog.updateCluster(caller, service, UNCHECKED));
        }
        StageFailures.await(instances.register(caller, service, instance));
        deregister(caller, service, former);
    }

    /**
     * Registers the addresses of a client, replacing its earlier addresses. They stay registered
     * while the client is connected.
     */
    public CompletionStage<Void> register(
            Connection connection, ServiceName service, List<Instance> offered) {
        return instances.register(connection.caller(), service, connection.id(), offered);
    }

    /** Ends the registration of a client. Does nothing if the address is not registered. */
    public CompletionStage<Void> deregister(
            Connection connection, ServiceName service, Instance.Address address) {
        boolean isRegistered =
                instances
                        .localView(service)
                        .value()
                        .instances()
                        .findEphemeral(address.ip(), address.port())
                        .isPresent();
        // A deregistration removes all instances that the client has in the service. Skip it for an
        // unknown address, so that the client keeps its other addresses.
        return isRegistered
                ? instances.deregister(
                        connection.caller(), service, connection.id(), List.of(address))
                : CompletableFuture.completedStage(null);
    }

    /** Removes the endpoint service of a version, unless clients still have instances in it. */
    public void remove(Caller caller, ServiceName service) {
        try {
            deregister(caller, service, given(service));
            StageFailures.await(catalog.remove(caller, service));
        } catch (FaultException _) {
            // The version is already removed. Its service stays if it still has instances.
        }
    }

    private List<Instance> given(ServiceName service) {
        return instances.localView(service).value().instances().stream()
                .filter(instance -> !instance.ephemeral())
                .toList();
    }

    private void deregister(Caller caller, ServiceName service, List<Instance> removed) {
        for (Instance one : removed) {
            StageFailures.await(instances.deregister(caller, service, one.ip(), one.port(), false));
        }
    }
}
