package dev.pharos.server.service.naming;

import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.InstanceWithDigest;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PersistentCommand.CreateService;
import dev.pharos.core.naming.PersistentCommand.DropMetadata;
import dev.pharos.core.naming.PersistentCommand.MarkHealth;
import dev.pharos.core.naming.PersistentCommand.MergeMetadata;
import dev.pharos.core.naming.PersistentCommand.RemoveService;
import dev.pharos.core.naming.PersistentCommand.UpdateCluster;
import dev.pharos.core.naming.PersistentCommand.UpdateService;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.state.NamingStateMachine;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Lets operators create, update, remove and list services, and override the properties of their
 * instances.
 *
 * <p>An invalid request throws a {@code FaultException}, and a later error fails the returned stage
 * with that exception. Reads fail until this node has caught up with the cluster. The class is
 * thread-safe and never blocks.
 */
public record ServiceCatalogService(
        NamingValidator validator, NamingWriter writer, NamingStateMachine stateMachine) {
    /** The numbers of registered services and instances. */
    public record Counts(int services, int instances) {}

    public CompletionStage<Void> create(
            Caller caller, ServiceName service, ServiceDefinition definition) {
        writer.requireWrite(caller, service);
        if (stateMachine.find(service).isPresent()) {
            throw FaultException.failedPrecondition(
                    Topic.SERVICE, service.grouped(), new Phrase("it exists already"));
        }
        FaultException.throwIfPresent(validator.createdService(service));
        return writer.append(caller, new CreateService(service, definition));
    }

    public CompletionStage<Void> update(
            Caller caller, ServiceName service, ServiceDefinition definition) {
        writer.requireWrite(caller, service);
        return appendIfExists(caller, new UpdateService(service, definition));
    }

    public CompletionStage<Void> remove(Caller caller, ServiceName service) {
        writer.requireWrite(caller, service);
        if (!stateMachine.instances(service).isEmpty()) {
            throw FaultException.failedPrecondition(
                    Topic.SERVICE,
                    service.grouped(),
                    new Phrase("it has instances; deregister them first"));
        }
        return appendIfExists(caller, new RemoveService(service));
    }

    /**
     * Updates the settings of one cluster of a service's instances. If the update turns off health
     * checks, the cluster's unhealthy instances are marked healthy. Without health checks, they
     * would never become healthy again.
     */
    public CompletionStage<Void> updateCluster(
            Caller caller, ServiceName service, InstanceCluster cluster) {
        writer.requireWrite(caller, service);
        FaultException.throwIfPresent(validator.cluster(cluster.name()));
        boolean hadHealthCheck = hasHealthCheck(stateMachine.view(service), cluster.name());
        CompletionStage<Void> updated = appendIfExists(caller, new UpdateCluster(service, cluster));
        return cluster.hasHealthCheck() || !hadHealthCheck
                ? updated
                : updated.thenCompose(
                        _ ->
                                markAllHealthy(
                                        caller.expecting(ExpectedVersion.ANY),
                                        service,
                                        cluster.name()));
    }

    private CompletionStage<Void> markAllHealthy(
            Caller caller, ServiceName service, String cluster) {
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        for (Instance instance : stateMachine.instances(service)) {
            if (instance.cluster().equals(cluster)
                    && !instance.ephemeral()
                    && !instance.healthy()) {
                CompletionStage<Void> one =
                        writer.append(caller, new MarkHealth(service, instance.address(), true));
                done = done.thenCombine(one, (_, _) -> null);
            }
        }
        return done;
    }

    private static boolean hasHealthCheck(Optional<ServiceView> view, String cluster) {
        return view.isEmpty() || view.get().cluster(cluster).hasHealthCheck();
    }

    public CompletionStage<Void> mergeMetadata(
            Caller caller,
            ServiceName service,
            List<Instance.Address> targets,
            NavigableMap<String, String> metadata) {
        writer.requireWrite(caller, service);
        writer.requireOriginals(service, targets);
        for (Instance one : stateMachine.instances(service)) {
            if (targets.contains(one.address())) {
                FaultException.throwIfPresent(validator.addedMetadata(one, metadata));
            }
        }
        return appendIfExists(caller, new MergeMetadata(service, targets, metadata));
    }

    public CompletionStage<Void> dropMetadata(
            Caller caller, ServiceName service, List<Instance.Address> targets, List<String> keys) {
        writer.requireWrite(caller, service);
        writer.requireOriginals(service, targets);
        return appendIfExists(caller, new DropMetadata(service, targets, keys));
    }

    /**
     * Sets the health of a persistent instance. Fails with {@code FailedPrecondition} if the
     * instance's cluster has health checks.
     *
     * <p>A request for a missing or ephemeral instance succeeds, but is only logged. The health of
     * an ephemeral instance depends on its heartbeats alone. Nacos 2.5.1 and 3.0.3 also ignore such
     * requests.
     */
    public CompletionStage<Void> markHealth(
            Caller caller, ServiceName service, Instance.Address target, boolean isHealthy) {
        writer.requireWrite(caller, service);
        Optional<ServiceView> view =
                stateMachine.findConclusively(service).map(EncodedValue::value);
        if (hasHealthCheck(view, target.cluster())) {
            throw FaultException.failedPrecondition(
                    Topic.SERVICE,
                    service.grouped(),
                    new Phrase(
                                    "the health of an instance cannot be set manually, because the"
                                            + " cluster {cluster} has health checks; turn off the"
                                            + " health checks first")
                            .with("cluster", target.cluster()));
        }
        Optional<Instance> instance = view.flatMap(all -> all.find(target));
        if (instance.filter(one -> !one.ephemeral()).isPresent()) {
            return writer.append(caller, new MarkHealth(service, target, isHealthy));
        }
        String address = target.ip() + ":" + target.port();
        String reason =
                instance.isPresent()
                        ? "the health of this instance is determined by its heartbeats"
                        : "the instance is not registered";
        String line = "mark-health service=" + service + " instance=" + address;
        writer.decisions().logIgnored(caller, line, reason);
        return CompletableFuture.completedStage(null);
    }

    /**
     * Returns the weights, enabled states and metadata that operators have set for the instances of
     * a service, by instance address.
     */
    public CompletionStage<Map<Instance.Address, InstanceOverride>> overrides(
            Caller caller, ServiceName service) {
        writer.access().requireRead(caller, service);
        return stateMachine.overrides(service);
    }

    /** Returns instances with their overrides, and with their digests for a later write. */
    public CompletionStage<List<InstanceWithDigest>> edited(
            Caller caller, ServiceName service, List<Instance> instances) {
        writer.access().requireRead(caller, service);
        return stateMachine.edited(service, instances);
    }

    /**
     * Removes the weight, enabled state and metadata that an operator has set for an instance
     * address. The values that the client registered then apply again.
     */
    public CompletionStage<Void> resetOverride(
            Caller caller, ServiceName service, Instance.Address target) {
        writer.requireWrite(caller, service);
        return appendIfExists(
                caller,
                new PersistentCommand.OverrideInstances(
                        service, List.of(target), InstanceOverride.NONE));
    }

    /** Throws a {@code Denied} fault unless the caller may read the service. */
    public void requireRead(Caller caller, ServiceName service) {
        writer.access().requireRead(caller, service);
    }

    /** Returns the current state of a service, or empty if the service does not exist. */
    public Optional<EncodedValue<ServiceView>> find(Caller caller, ServiceName service) {
        writer.access().requireRead(caller, service);
        return stateMachine.findConclusively(service);
    }

    /**
     * Returns the current state of a service. Throws a {@code NotFound} fault if the service does
     * not exist.
     */
    public ServiceView get(Caller caller, ServiceName service) {

        return find(caller, service)
                .orElseThrow(() -> FaultException.notFound(Topic.SERVICE, service.grouped()))
                .value();
    }

    /** Returns the services of a namespace, ordered by group and name. */
    public Collection<EncodedValue<ServiceView>> services(Caller caller, Namespace namespace) {
        stateMachine.requireCaughtUp();
        return readable(caller, namespace, stateMachine.services(namespace));
    }

    /** Returns all services, ordered by namespace, group and name. */
    public Collection<EncodedValue<ServiceView>> services(Caller caller) {
        stateMachine.requireCaughtUp();
        return readable(caller, new Namespace("*"), stateMachine.services());
    }

    /** Returns the names of the services in a group that the caller may read. */
    public List<String> names(Caller caller, Namespace namespace, String group) {
        return services(caller, namespace).stream()
                .map(view -> view.value().name())
                .filter(name -> name.group().equals(group))
                .map(ServiceName::name)
                .toList();
    }

    private Collection<EncodedValue<ServiceView>> readable(
            Caller caller, Namespace namespace, Collection<EncodedValue<ServiceView>> views) {
        Resource all = Resource.services(namespace);
        AccessControl access = writer.access();
        if (access.checkWholeList(caller, all)) {
            return views;
        }
        return access.readable(
                caller, all, List.copyOf(views), view -> Resource.of(view.value().name()));
    }

    /**
     * Returns an address in the spelling with which it is registered, or unchanged if it is
     * unknown. Commands need that spelling, because the state machines of all releases identify an
     * instance by its text.
     */
    public Instance.Address asRegistered(ServiceName service, Instance.Address address) {
        if (address.ip().indexOf(':') < 0) {
            return address;
        }
        List<String> spellings =
                stateMachine.instances(service).stream()
                        .filter(one -> one.port() == address.port())
                        .map(Instance::ip)
                        .toList();
        if (spellings.contains(address.ip())) {
            return address;
        }
        return spellings.stream()
                .filter(ip -> IpAddresses.same(ip, address.ip()))
                .findFirst()
                .map(ip -> new Instance.Address(ip, address.port(), address.cluster()))
                .orElse(address);
    }

    /** Counts the services and instances on this node, even if it has not caught up yet. */
    public Counts counts() {
        int services = 0;
        int instances = 0;
        for (EncodedValue<ServiceView> view : stateMachine.services()) {
            services++;
            instances += view.value().instances().size();
        }
        return new Counts(services, instances);
    }

    /** Counts the distinct addresses of persistent instances. This scans all instances. */
    public int persistentAddresses() {
        return (int)
                stateMachine.services().stream()
                        .flatMap(view -> view.value().instances().stream())
                        .filter(one -> !one.ephemeral())
                        .map(one -> one.ip() + ":" + one.port())
                        .distinct()
                        .count();
    }

    private CompletionStage<Void> appendIfExists(
            Caller caller, PersistentCommand.OfService command) {
        ServiceName service = command.service();
        if (stateMachine.findConclusively(service).isEmpty()) {
            throw FaultException.notFound(Topic.SERVICE, service.grouped());
        }
        FaultException.throwIfPresent(validator.service(service));
        return writer.append(caller, command);
    }
}
