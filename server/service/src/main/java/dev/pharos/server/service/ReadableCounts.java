package dev.pharos.server.service;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * Counts the services, instances and configurations that a caller may read.
 *
 * <p>Each call iterates over all services and configurations. The class is thread-safe.
 */
public record ReadableCounts(
        NamingStateMachine naming, ConfigStateMachine configs, AccessControl access) {
    /**
     * The numbers of services, instances and configurations that a caller may read. A configuration
     * that has only gray releases is not counted. Neither is an {@link InternalConfig}.
     */
    public record Counts(long services, long instances, long configs) {}

    public Counts inAllNamespaces(Caller caller) {
        return count(caller, naming.services(), configs.configs());
    }

    public Counts in(Caller caller, Namespace namespace) {
        return count(caller, naming.services(namespace), configs.configs(namespace));
    }

    private Counts count(
            Caller caller,
            Collection<EncodedValue<ServiceView>> allServices,
            Collection<EncodedValue<ConfigView>> allConfigs) {
        boolean isAdmin = access.isAdmin(caller);
        Predicate<Resource> mayRead = access.mayRead(caller);
        List<ServiceView> services =
                allServices.stream()
                        .map(EncodedValue::value)
                        .filter(view -> isAdmin || mayRead.test(Resource.of(view.name())))
                        .toList();
        return new Counts(
                services.size(),
                services.stream().mapToLong(view -> view.instances().size()).sum(),
                allConfigs.stream()
                        .map(EncodedValue::value)
                        .filter(
                                view ->
                                        view.formal()
                                                .filter(one -> !InternalConfig.is(one))
                                                .isPresent())
                        .filter(view -> isAdmin || mayRead.test(Resource.of(view.key())))
                        .count());
    }
}
