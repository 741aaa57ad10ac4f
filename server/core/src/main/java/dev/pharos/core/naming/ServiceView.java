package dev.pharos.core.naming;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import java.util.List;
import java.util.Optional;

/**
 * An immutable view of a service, for readers and subscribers.
 *
 * @param definition the definition, or empty unless the service was created or updated explicitly
 */
public record ServiceView(
        ServiceName name, Optional<ServiceDefinition> definition, InstanceList instances) {
    public ServiceView(
            ServiceName name, Optional<ServiceDefinition> definition, List<Instance> instances) {
        this(name, definition, InstanceList.of(instances));
    }

    /** Returns the view of a service that does not exist. */
    public static ServiceView empty(ServiceName name) {
        return new ServiceView(name, Optional.empty(), List.of());
    }

    /**
     * Compares this view quickly with a later view, even if the service has many instances. True
     * means that the views are equal. False means that they may differ.
     */
    public boolean isKnownSame(ServiceView later) {
        return definition.equals(later.definition) && instances.sharesAllWith(later.instances);
    }

    public ServiceDefinition definitionOrDefault() {
        return definition.orElse(ServiceDefinition.DEFAULT);
    }

    public Optional<Instance> find(Instance.Address address) {
        return instances.find(address.ip(), address.port(), address.cluster());
    }

    /**
     * Returns the instance at an address. Throws a {@code NotFound} fault if there is no such
     * instance.
     */
    public Instance require(Instance.Address address) {
        return find(address).orElseThrow(() -> missing(address));
    }

    private FaultException missing(Instance.Address at) {
        String place =
                "%s:%s in the cluster %s of the service %s"
                        .formatted(at.ip(), at.port(), at.cluster(), name.grouped());
        return new FaultException(new Fault.NotFound(Topic.INSTANCE, place));
    }

    /** Returns the number of instances that can receive calls. */
    public long callableCount() {
        return instances().stream().filter(Instance::isCallable).count();
    }

    /** Returns the settings of a cluster of instances, or the defaults if none are stored. */
    public InstanceCluster cluster(String cluster) {
        InstanceCluster stored = definitionOrDefault().clusters().get(cluster);
        return stored == null ? InstanceCluster.withDefaults(cluster) : stored;
    }
}
