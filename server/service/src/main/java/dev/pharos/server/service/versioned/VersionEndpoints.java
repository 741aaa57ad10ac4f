package dev.pharos.server.service.versioned;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceCluster.HealthChecker;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.service.naming.HeartbeatRequest;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.EncodedValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Stores the addresses of an MCP server or agent version as the instances of a service.
 *
 * <p>Errors are reported as a {@code FaultException}. The class is thread-safe. Only {@link
 * #replace}, {@link #renew} and {@link #remove} block.
 */
public record VersionEndpoints(InstanceService instances, ServiceCatalogService catalog) {
    public static final String MCP_GROUP = ServiceName.MCP_GROUP;
    public static final String AGENT_GROUP = ServiceName.AGENT_GROUP;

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

    /**
     * The metadata key for the id of an {@link HttpClient}. The id is stored with the instance,
     * because a heartbeat names only the client, and may reach any node.
     */
    private static final String CLIENT_KEY = "pharos.client-id";

    /** A client that serves a version of an MCP server or an agent. */
    public sealed interface Client {
        Caller caller();
    }

    /** A gRPC client. Its endpoints stay registered while it is connected. */
    public record Connection(Caller caller, ClientId id) implements Client {}

    /** An HTTP client. Its endpoints stay registered while it sends heartbeats. */
    public record HttpClient(Caller caller, String id) implements Client {
        private boolean owns(Instance instance) {
            return id.equals(instance.metadata().get(CLIENT_KEY));
        }
    }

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
    public void replace(Caller author, ServiceName service, Instance.Address address) {
        Caller caller = author.expecting(ExpectedVersion.ANY);
        Instance instance = Instance.at(service, address).withEphemeral(false);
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

    /** Throws if {@link #replace} would refuse the address. */
    public void requireValid(Caller caller, ServiceName service, Instance.Address address) {
        FaultException.throwIfPresent(catalog.validator().createdService(service));
        instances.requireValid(
                caller, service, List.of(Instance.at(service, address).withEphemeral(false)));
    }

    /** Registers the addresses of a client. A gRPC client's earlier addresses are replaced. */
    public CompletionStage<Void> register(
            Client client, ServiceName service, List<Instance> offered) {
        return switch (client) {
            case Connection(Caller caller, ClientId id) ->
                    instances.register(caller, service, id, offered);
            case HttpClient(Caller caller, String id) when service.group().equals(MCP_GROUP) ->
                    instances.register(
                            caller,
                            service,
                            offered.getFirst().withMetadata(Map.of(CLIENT_KEY, id)));
            case HttpClient _ ->
                    throw FaultException.invalid(
                            new Phrase("service of the endpoints"),
                            service.grouped(),
                            new Phrase(
                                            "a service in the group {group}; for"
                                                    + " another service, use gRPC")
                                    .with("group", MCP_GROUP));
        };
    }

    /** Renews the endpoints of an HTTP client. Returns false if the client has none. */
    public boolean renew(HttpClient client) {
        boolean isKnown = false;
        for (EncodedValue<ServiceView> view : catalog.services(client.caller())) {
            ServiceName service = view.value().name();
            if (service.group().equals(MCP_GROUP)) {
                for (Instance one :
                        view.value().instances().stream().filter(client::owns).toList()) {
                    var beat = new HeartbeatRequest(one.address(), Optional.empty());
                    isKnown |=
                            StageFailures.await(instances.heartbeat(client.caller(), service, beat))
                                    .known();
                }
            }
        }
        return isKnown;
    }

    /** Ends the registration of a client. Does nothing if the address is not registered. */
    public CompletionStage<Void> deregister(
            Client client, ServiceName service, Instance.Address address) {
        Optional<Instance> registered =
                instances
                        .localView(service)
                        .value()
                        .instances()
                        .findEphemeral(address.ip(), address.port());
        return switch (client) {
            // This removes all instances that the connection has in the service. So it is skipped
            // for an unknown address, and the client keeps its other addresses.
            case Connection(Caller caller, ClientId id) when registered.isPresent() ->
                    instances.deregister(caller, service, id, List.of(address));
            case HttpClient http when registered.map(http::owns).orElse(true) ->
                    instances.deregister(
                            http.caller(), service, address.ip(), address.port(), true);
            case Connection _, HttpClient _ -> CompletableFuture.completedStage(null);
        };
    }

    /** Removes the endpoint service of a version, unless clients still have instances in it. */
    public void remove(Caller author, ServiceName service) {
        Caller caller = author.expecting(ExpectedVersion.ANY);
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
