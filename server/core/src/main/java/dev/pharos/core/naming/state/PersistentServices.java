package dev.pharos.core.naming.state;

import dev.pharos.core.memory.MemoryTotal;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import dev.pharos.core.naming.PersistentCommand.ChangeSetting;
import dev.pharos.core.naming.PersistentCommand.CreateService;
import dev.pharos.core.naming.PersistentCommand.DropMetadata;
import dev.pharos.core.naming.PersistentCommand.MarkHealth;
import dev.pharos.core.naming.PersistentCommand.MergeMetadata;
import dev.pharos.core.naming.PersistentCommand.OverrideInstances;
import dev.pharos.core.naming.PersistentCommand.Persist;
import dev.pharos.core.naming.PersistentCommand.RemoveOverrides;
import dev.pharos.core.naming.PersistentCommand.RemoveService;
import dev.pharos.core.naming.PersistentCommand.Unpersist;
import dev.pharos.core.naming.PersistentCommand.UpdateCluster;
import dev.pharos.core.naming.PersistentCommand.UpdateService;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.settings.EffectiveNamingSettings;
import dev.pharos.core.naming.state.NamingState.Snapshot.DurableService;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The durable part of a {@link NamingState}. It applies committed commands. */
final class PersistentServices {
    /**
     * The maximum number of addresses per service for which an operator can set weight, enabled
     * state or metadata. This is far above normal use, and only protects against faulty scripts.
     */
    private static final int OVERRIDES_MAX = 20_000;

    private final SizedMap<ServiceName, ServiceState> services;
    private final Set<ServiceName> changed;
    private final MemoryTotal total;
    private final EffectiveNamingSettings settings = new EffectiveNamingSettings();

    PersistentServices(
            SizedMap<ServiceName, ServiceState> services,
            Set<ServiceName> changed,
            MemoryTotal total) {
        this.services = services;
        this.changed = changed;
        this.total = total;
    }

    /** Applies a command. Throws a {@code FaultException} if the command is refused. */
    void apply(PersistentCommand command) {
        switch (command) {
            case Persist persist -> persist(persist);
            case Unpersist unpersist -> unpersist(unpersist);
            case CreateService create -> create(create);
            case UpdateService update -> update(update);
            case RemoveService remove -> remove(remove.service());
            case UpdateCluster update -> updateCluster(update);
            case OverrideInstances change ->
                    changeOverrides(change.service(), change.targets(), _ -> change.override());
            case AdjustOverride adjust ->
                    changeOverrides(adjust.service(), List.of(adjust.target()), adjust::applyTo);
            case MergeMetadata merge ->
                    changeMetadata(
                            merge.service(), merge.targets(), all -> all.putAll(merge.metadata()));
            case DropMetadata drop ->
                    changeMetadata(
                            drop.service(),
                            drop.targets(),
                            all -> drop.keys().forEach(all::remove));
            case RemoveOverrides remove -> removeOverrides(remove);
            case MarkHealth mark -> markHealth(mark);
            case ChangeSetting set -> settings.set(set.setting(), set.value());
            case PersistentCommand.IfUnchanged conditional -> {
                requireUnchanged(conditional);
                apply(conditional.command());
            }
        }
    }

    /** Throws if the service or the instance that a command changes is in another version. */
    void requireUnchanged(PersistentCommand.IfUnchanged conditional) {
        ServiceName name = conditional.command().service();
        String found =
                switch (conditional.command()) {
                    case Persist(_, Instance one) ->
                            persistent(name, one.ip(), one.port()).isPresent()
                                    ? digest(name, one.address())
                                    : ExpectedVersion.NONE;
                    case Unpersist(_, String ip, int port) ->
                            persistent(name, ip, port)
                                    .map(one -> digest(name, one.address()))
                                    .orElse(ExpectedVersion.NONE);
                    case AdjustOverride adjust -> digest(name, adjust.target());
                    case OverrideInstances all -> digest(name, all.targets().getFirst());
                    default ->
                            Optional.ofNullable(services.get(name))
                                    .map(ServiceState::definition)
                                    .orElse(ServiceDefinition.DEFAULT)
                                    .digest();
                };
        conditional.expected().require(found, name.grouped());
    }

    /**
     * Returns the digest of an instance. It covers the override and a persistent registration. The
     * health and the values of an ephemeral registration change without any operator.
     */
    String digest(ServiceName name, Instance.Address at) {
        InstanceOverride override =
                Optional.ofNullable(services.get(name))
                        .map(one -> one.findOverride(at))
                        .orElse(InstanceOverride.NONE);
        return ExpectedVersion.digestOf(
                override.enabled(),
                override.weight(),
                override.metadata(),
                persistent(name, at.ip(), at.port())
                        .map(
                                one ->
                                        List.of(
                                                one.cluster(),
                                                one.weight(),
                                                one.enabled(),
                                                new TreeMap<>(one.metadata()))));
    }

    Optional<Instance> persistent(ServiceName name, String ip, int port) {
        return Optional.ofNullable(services.get(name))
                .map(one -> one.persistent.get(ClientId.address(ip, port, false)));
    }

    EffectiveNamingSettings settings() {
        return settings;
    }

    private ServiceState service(ServiceName name) {
        ServiceState service = services.computeIfAbsent(name, _ -> new ServiceState(name, total));
        service.removed = false;
        return service;
    }

    NamingState.Snapshot snapshot() {
        Stream<ServiceState> durable = services.values().stream().filter(ServiceState::isDurable);
        return new NamingState.Snapshot(
                durable.map(ServiceState::durable).toList(), settings.durable());
    }

    void restore(NamingState.Snapshot snapshot) {
        settings.restore(snapshot.settings());
        for (ServiceState service : List.copyOf(services.values())) {
            if (service.isDurable()) {
                service.restore(new DurableService(service.name));
                changed.add(service.name);
            }
            if (service.isDisposable()) {
                services.remove(service.name);
            }
        }
        for (DurableService durable : snapshot.services()) {
            service(durable.name()).restore(durable);
            changed.add(durable.name());
        }
    }

    private void persist(Persist persist) {
        ServiceState service = service(persist.service());
        Instance instance = persist.instance();
        service.idleSinceMillis.remove(instance.address());
        if (service.putPersistent(instance)) {
            changed.add(persist.service());
        }
    }

    private void unpersist(Unpersist unpersist) {
        ServiceState service = services.get(unpersist.service());
        if (service != null && service.removePersistent(unpersist.ip(), unpersist.port())) {
            changed.add(unpersist.service());
        }
    }

    private void create(CreateService create) {
        ServiceState known = services.get(create.service());
        if (known != null && (known.created || !known.persistent.isEmpty())) {
            throw FaultException.failedPrecondition(
                    Topic.SERVICE, create.service().grouped(), new Phrase("it exists already"));
        }
        ServiceState service = service(create.service());
        service.created = true;
        service.setDefinition(create.definition());
        changed.add(create.service());
    }

    private void update(UpdateService update) {
        ServiceState service = service(update.service());
        ServiceDefinition before =
                Objects.requireNonNullElse(service.definition(), ServiceDefinition.DEFAULT);
        service.setDefinition(update.definition().withClusters(before.clusters()));
        changed.add(update.service());
    }

    private void remove(ServiceName name) {
        ServiceState service = services.get(name);
        if (service == null) {
            throw FaultException.notFound(Topic.SERVICE, name.grouped());
        }
        if (!service.persistent.isEmpty()) {
            throw FaultException.failedPrecondition(
                    Topic.SERVICE,
                    name.grouped(),
                    new Phrase("it has instances; deregister them first"));
        }
        service.created = false;
        service.setDefinition(null);
        service.keepOnlyDisabled();
        if (service.isDisposable()) {
            services.remove(name);
        }
        changed.add(name);
    }

    private void updateCluster(UpdateCluster update) {
        ServiceState service = service(update.service());
        ServiceDefinition before =
                Objects.requireNonNullElse(service.definition(), ServiceDefinition.DEFAULT);
        NavigableMap<String, InstanceCluster> clusters = new TreeMap<>(before.clusters());
        clusters.put(update.cluster().name(), update.cluster());
        service.setDefinition(before.withClusters(clusters));
        changed.add(update.service());
    }

    private void changeMetadata(
            ServiceName name,
            List<Instance.Address> targets,
            Consumer<Map<String, String>> change) {
        changeOverrides(name, targets, before -> before.changeMetadata(change));
    }

    private void changeOverrides(
            ServiceName name,
            Iterable<Instance.Address> targets,
            UnaryOperator<InstanceOverride> change) {
        ServiceState service = service(name);
        for (Instance.Address target : targets) {
            if (service.overrides.size() >= OVERRIDES_MAX
                    && !service.overrides.containsKey(target)) {
                throw FaultException.tooLarge(
                        new Phrase(
                                        "number of instances with an override (a weight,"
                                                + " enabled state or metadata set by an"
                                                + " operator) in {service}")
                                .with("service", name.grouped()),
                        OVERRIDES_MAX + 1L,
                        OVERRIDES_MAX);
            }
            service.setOverride(target, change.apply(service.findOverride(target)));
        }
        changed.add(name);
    }

    private void removeOverrides(RemoveOverrides remove) {
        ServiceState service = services.get(remove.service());
        if (service == null) {
            return;
        }
        for (var expected : remove.expected().entrySet()) {
            if (service.findOverride(expected.getKey()).equals(expected.getValue())) {
                service.setOverride(expected.getKey(), InstanceOverride.NONE);
                changed.add(remove.service());
            }
        }
    }

    private void markHealth(MarkHealth mark) {
        ServiceState service = services.get(mark.service());
        ClientId client = ClientId.address(mark.target().ip(), mark.target().port(), false);
        Instance instance = service == null ? null : service.persistent.get(client);
        if (service == null || instance == null) {
            throw FaultException.notFound(
                    Topic.INSTANCE, mark.target().ip() + ":" + mark.target().port());
        }
        if (instance.healthy() != mark.healthy()) {
            service.putPersistent(instance.withHealthy(mark.healthy()));
            changed.add(mark.service());
        }
    }
}
