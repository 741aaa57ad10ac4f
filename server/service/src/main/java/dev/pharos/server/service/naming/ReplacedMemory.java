package dev.pharos.server.service.naming;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.PersistentCommand.AdjustOverride;
import dev.pharos.core.naming.PersistentCommand.MergeMetadata;
import dev.pharos.core.naming.PersistentCommand.OverrideInstances;
import dev.pharos.core.naming.PersistentCommand.Persist;
import dev.pharos.core.naming.PersistentCommand.UpdateCluster;
import dev.pharos.core.naming.PersistentCommand.UpdateService;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.state.NamingStateMachine;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes how many bytes of a naming command replace existing data and so need no additional
 * memory.
 *
 * <p>An operator can override the weight, the enabled state and the metadata of a registered
 * instance. Only new metadata entries count as additional memory, so operators can disable an
 * instance even when memory is full. This is safe, because each instance has at most one override.
 *
 * <p>The class is thread-safe and never blocks.
 */
record ReplacedMemory(NamingStateMachine stateMachine) {

    /**
     * Returns how many bytes of an HTTP registration replace existing data. Such a registration
     * replaces the instance at the same address, no matter which client registered that instance.
     */
    long ofHttpRegistration(Register register) {
        return register.instances().size() == 1
                ? ofInstance(register.service(), register.instances().getFirst(), register.bytes())
                : 0;
    }

    /**
     * Returns whether the service already has instances at all addresses of a registration. This
     * happens after a reconnect or a node restart, when clients register again before their old
     * instances are removed.
     */
    boolean isReconnect(Register register) {
        Optional<ServiceView> view = stateMachine.view(register.service());
        if (view.isEmpty() || register.instances().isEmpty()) {
            return false;
        }
        if (register.instances().size() == 1) {
            return view.get().find(register.instances().getFirst().address()).isPresent();
        }
        Set<Instance.Address> known = new HashSet<>();
        view.get().instances().forEach(one -> known.add(one.address()));
        return register.instances().stream().map(Instance::address).allMatch(known::contains);
    }

    long of(PersistentCommand command) {
        long bytes = command.bytes();
        return switch (command) {
            case Persist(ServiceName service, Instance instance) ->
                    ofInstance(service, instance, bytes);
            case AdjustOverride(var service, var target, _, _, var metadata, _) ->
                    ofOverride(bytes, service, List.of(target), metadata.orElseGet(TreeMap::new));
            case OverrideInstances all ->
                    ofOverride(bytes, all.service(), all.targets(), all.override().metadata());
            case MergeMetadata merge ->
                    ofOverride(bytes, merge.service(), merge.targets(), merge.metadata());
            case UpdateService update ->
                    stateMachine
                            .view(update.service())
                            .map(ServiceView::definitionOrDefault)
                            .map(before -> bytes - update.definition().bytes() + before.bytes())
                            .orElse(0L);
            case UpdateCluster update ->
                    stateMachine
                            .view(update.service())
                            .map(view -> view.cluster(update.cluster().name()))
                            .map(before -> bytes - update.cluster().bytes() + before.bytes())
                            .orElse(0L);
            case PersistentCommand.IfUnchanged conditional -> of(conditional.command());
            case PersistentCommand.CreateService _,
                    PersistentCommand.ChangeSetting _,
                    PersistentCommand.Unpersist _,
                    PersistentCommand.RemoveService _,
                    PersistentCommand.DropMetadata _,
                    PersistentCommand.RemoveOverrides _,
                    PersistentCommand.MarkHealth _ ->
                    0;
        };
    }

    /**
     * Returns how many bytes need no additional memory when a command registers this instance.
     *
     * @param bytes the size of the whole command
     */
    private long ofInstance(ServiceName service, Instance instance, long bytes) {
        return stateMachine
                .view(service)
                .flatMap(view -> view.find(instance.address()))
                .filter(known -> known.ephemeral() == instance.ephemeral())
                .map(known -> bytes - instance.bytes() + known.bytes())
                .orElse(0L);
    }

    private long ofOverride(
            long bytes,
            ServiceName service,
            List<Instance.Address> targets,
            NavigableMap<String, String> metadata) {
        Optional<ServiceView> view = stateMachine.view(service);
        long added = 0;
        for (Instance.Address target : targets) {
            Optional<Instance> known = view.flatMap(all -> all.find(target));
            added +=
                    known.isPresent()
                            ? MemorySize.of(newEntries(metadata, known.get().metadata()))
                            : InstanceOverride.NONE.bytes() + MemorySize.of(metadata);
        }
        return view.isPresent() ? bytes - added : 0;
    }

    /** Returns the metadata entries that the instance does not have yet. */
    private static Map<String, String> newEntries(
            NavigableMap<String, String> metadata, Map<String, String> known) {
        Map<String, String> news = new TreeMap<>(metadata);
        news.entrySet().removeIf(entry -> entry.getValue().equals(known.get(entry.getKey())));
        return news;
    }
}
