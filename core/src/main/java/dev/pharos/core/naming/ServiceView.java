package dev.pharos.core.naming;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import java.util.List;
import java.util.Optional;

/**
 * Immutable view of a service, for readers and subscribers.
 *
 * @param definition absent unless the service was created or described explicitly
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

    /** Returns whether a later view shows the same; may miss that, but is quick for long lists. */
    public boolean isKnownSame(ServiceView later) {
        return definition.equals(later.definition) && instances.sharesAllWith(later.instances);
    }

    public ServiceDefinition definitionOrDefault() {
        return definition.orElse(ServiceDefinition.DEFAULT);
    }

    public Optional<Instance> find(Instance.Address address) {
        return instances.find(address.ip(), address.port(), address.cluster());
    }

    /** Returns the instance at an address. Fails: {@code NotFound}. */
    public Instance require(Instance.Address address) {
        return find(address).orElseThrow(() -> missing(address));
    }

    private FaultException missing(Instance.Address at) {
        String place = at.ip() + ":" + at.port() + " of " + at.cluster() + " in " + name.grouped();
        return new FaultException(new Fault.NotFound(Topic.INSTANCE, place));
    }
}
