package dev.pharos.core.naming.state;

import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.memory.MemoryTotal;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceList;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.NamingSizes;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;
import dev.pharos.core.naming.state.NamingState.Snapshot.DurableService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of one service, used only inside a {@link NamingState}. The fields {@code
 * definition}, {@code persistent} and {@code overrides} are durable. The field {@code ephemeral} is
 * not.
 */
final class ServiceState {
    final ServiceName name;
    final SizedMap<ClientId, ClientRegistration> ephemeral;
    final SizedMap<ClientId, Instance> persistent;
    final SizedMap<Instance.Address, InstanceOverride> overrides;

    /**
     * The time since which each instance with an {@link InstanceOverride} has been missing. It is
     * used to expire the override.
     */
    final TreeMap<Instance.Address, Long> idleSinceMillis = new TreeMap<>();

    boolean created;

    /**
     * Whether the service was removed and is hidden from readers. The state of a removed service is
     * kept only to remember which instances an operator has disabled, so that they stay disabled if
     * they register again.
     */
    boolean removed;

    private final MemoryTotal total;
    private @Nullable ServiceDefinition definition;
    private long emptySinceMillis = Long.MAX_VALUE;

    /**
     * The heartbeat times of the addresses that were removed since the last call to {@link
     * #drainLastHeard}.
     */
    private @Nullable TreeMap<ClientId, NamingState.Heartbeats> lastHeard;

    /**
     * The index of visible instances. It is null as long as a single client has registered all
     * instances.
     */
    private @Nullable InstanceIndex index;

    ServiceState(ServiceName name, MemoryTotal total) {
        this.name = name;
        this.total = total;
        this.ephemeral =
                new SizedMap<>(
                        total,
                        (client, registration) ->
                                NamingSizes.ofRegistration(client, registration.instances));
        this.persistent = new SizedMap<>(total, (_, instance) -> instance.bytes());
        this.overrides = new SizedMap<>(total, (_, override) -> override.bytes());
    }

    /** Returns the explicit definition, or null if the service has none. */
    @Nullable ServiceDefinition definition() {
        return definition;
    }

    void setDefinition(@Nullable ServiceDefinition now) {
        ServiceDefinition before = definition;
        total.add((now == null ? 0 : now.bytes()) - (before == null ? 0 : before.bytes()));
        definition = now;
    }

    boolean isEmpty() {
        return ephemeral.isEmpty() && persistent.isEmpty();
    }

    /** Returns whether the service has any durable state. */
    boolean isDurable() {
        return created || definition != null || !persistent.isEmpty() || !overrides.isEmpty();
    }

    /** Returns whether the service has no state at all, so that it can be dropped. */
    boolean isDisposable() {
        return ephemeral.isEmpty() && !isDurable();
    }

    /**
     * Discards the weights and metadata that operators have set for instances. Disabled instances
     * stay disabled. Call this when the service is removed.
     */
    void keepOnlyDisabled() {
        NavigableMap<Instance.Address, InstanceOverride> before = overrides.toMap();
        overrides.clear();
        before.forEach(
                (at, override) -> {
                    if (override.disables()) {
                        overrides.put(at, override.withoutWeightAndMetadata());
                    }
                });
        removed = isEmpty();
        reindex();
    }

    /** Replaces the durable state. */
    void restore(DurableService durable) {
        created = durable.created();
        setDefinition(durable.definition().orElse(null));
        persistent.clear();
        for (Instance instance : durable.persistent()) {
            persistent.put(ClientId.address(instance.ip(), instance.port(), false), instance);
        }
        overrides.clear();
        durable.overrides().forEach(overrides::put);
        removed = !created && definition == null && isEmpty();
        reindex();
    }

    /**
     * Returns how long the service has been empty, counted from the first call that found it empty.
     */
    long emptyForMillis(long nowMillis) {
        if (!isEmpty()) {
            emptySinceMillis = Long.MAX_VALUE;
            return 0;
        }
        emptySinceMillis = Math.min(emptySinceMillis, nowMillis);
        return nowMillis - emptySinceMillis;
    }

    boolean isRegisteredAsDisabled(Instance.Address at) {
        return Stream.concat(
                        persistent.values().stream(),
                        ephemeral.values().stream().flatMap(one -> one.instances.stream()))
                .anyMatch(one -> !one.enabled() && one.address().equals(at));
    }

    InstanceOverride findOverride(Instance.Address address) {
        return overrides.orElse(address, InstanceOverride.NONE);
    }

    /**
     * Returns the expired overrides. An override expires when its instance has been gone for longer
     * than the retention time. Every call must take {@code nowMillis} from the same clock.
     */
    NavigableMap<Instance.Address, InstanceOverride> unusedOverrides(
            InstanceOverride.Retention retention, long nowMillis) {
        trackUnusedOverrides(nowMillis);
        NavigableMap<Instance.Address, InstanceOverride> unused = new TreeMap<>();
        List<Instance.Address> longestFirst = new ArrayList<>(idleSinceMillis.keySet());
        longestFirst.sort(
                Comparator.comparing((Instance.Address address) -> findOverride(address).disables())
                        .thenComparing(idleSinceMillis::get));
        long disabled = longestFirst.stream().filter(at -> findOverride(at).disables()).count();
        long surplus = disabled - retention.idleMax();
        for (Instance.Address address : longestFirst) {
            long idle = nowMillis - idleSinceMillis.getOrDefault(address, nowMillis);
            if (idle > retention.millisFor(findOverride(address), surplus > 0)) {
                unused.put(address, findOverride(address));
                surplus -= findOverride(address).disables() ? 1 : 0;
            }
        }
        return unused;
    }

    private void trackUnusedOverrides(long nowMillis) {
        idleSinceMillis.keySet().retainAll(overrides.keySet());
        if (!overrides.isEmpty()) {
            overrides.keySet().forEach(at -> idleSinceMillis.putIfAbsent(at, nowMillis));
            instances().stream()
                    .filter(instance -> !CopyMark.isOfLink(instance))
                    .forEach(instance -> idleSinceMillis.remove(instance.address()));
        }
    }

    /** Returns the registrations of all clients, from the oldest to the newest. */
    List<Registration> registrations() {
        List<Registration> all = new ArrayList<>(ephemeral.size());
        ephemeral.forEach((client, registration) -> all.add(registration.toRegistration(client)));
        all.sort(Comparator.comparingLong(Registration::order));
        return all;
    }

    /** Returns whether another client has registered any address of this registration. */
    boolean isShared(ClientRegistration registration) {
        InstanceIndex known = index;
        return known != null
                && registration.instances.stream()
                        .anyMatch(instance -> known.isShared(instance.address()));
    }

    /** Returns the visible registrations of an address, unless the service has only one client. */
    Stream<ClientRegistration> competingFor(Instance.Address address) {
        return Stream.ofNullable(index)
                .flatMap(known -> known.clientsAt(address).stream())
                .flatMap(client -> Stream.ofNullable(ephemeral.get(client)));
    }

    /**
     * Stores a registration. Returns the client's previous registration, or null if there was none.
     */
    @Nullable ClientRegistration putRegistration(ClientId client, ClientRegistration now) {
        ClientRegistration before = ephemeral.put(client, now);
        if (index == null) {
            reindex();
            return before;
        }
        if (before != null && (now.hidden || !before.instances.equals(now.instances))) {
            index.remove(client, before);
        }
        index.add(client, now);
        return before;
    }

    /** Removes the registration of a client, and returns it. */
    @Nullable ClientRegistration removeRegistration(ClientId client) {
        ClientRegistration before = ephemeral.remove(client);
        if (before != null && index != null) {
            index.remove(client, before);
        }
        if (before != null && before.sendsHeartbeats && !before.hidden) {
            if (lastHeard == null) {
                lastHeard = new TreeMap<>();
            }
            lastHeard.put(client, before.contact.heartbeats());
        }
        return before;
    }

    Map<ClientId, NamingState.Heartbeats> drainLastHeard() {
        Map<ClientId, NamingState.Heartbeats> all =
                lastHeard == null ? Collections.emptyMap() : lastHeard;
        lastHeard = null;
        return all;
    }

    /** Makes a registration visible and sets its health. Returns whether anything changed. */
    boolean setHealthy(ClientId client, ClientRegistration registration, boolean healthy) {
        boolean wasHidden = registration.hidden;
        registration.hidden = false;
        if (!registration.setHealthy(healthy) && !wasHidden) {
            return false;
        }
        if (index != null) {
            index.add(client, registration);
        }
        return true;
    }

    /** Stores a persistent instance, and returns whether that changed anything. */
    boolean putPersistent(Instance instance) {
        ClientId client = ClientId.address(instance.ip(), instance.port(), false);
        Instance before = persistent.put(client, instance);
        if (index == null) {
            reindex();
        } else {
            if (before != null) {
                index.refresh(before.address());
            }
            index.refresh(instance.address());
        }
        return !instance.equals(before);
    }

    /** Removes a persistent instance, and returns whether it existed. */
    boolean removePersistent(String ip, int port) {
        Instance before = persistent.remove(ClientId.address(ip, port, false));
        if (before != null && index != null) {
            index.refresh(before.address());
        }
        return before != null;
    }

    void setOverride(Instance.Address address, InstanceOverride now) {
        idleSinceMillis.remove(address); // A new override gets the whole retention time.
        if (now.equals(InstanceOverride.NONE)) {
            overrides.remove(address);
        } else {
            overrides.put(address, now);
        }
        if (index != null) {
            index.refresh(address);
        }
    }

    /**
     * Returns the instance with the weight, enabled state and metadata that an operator has set for
     * it.
     */
    Instance applyOverride(Instance instance) {
        return overrides.isEmpty() ? instance : findOverride(instance.address()).applyTo(instance);
    }

    /**
     * Creates or drops the index of instances by address. Most services have a single client and
     * need no index.
     */
    private void reindex() {
        boolean isPlain = ephemeral.size() < 2 && persistent.isEmpty();
        index = isPlain ? null : new InstanceIndex(this);
    }

    ServiceView view() {
        return new ServiceView(name, Optional.ofNullable(definition), instances());
    }

    private InstanceList instances() {
        if (index == null) {
            return InstanceList.of(onlyClientInstances(), ImmutableTreeMap.empty(), 0);
        }
        return ephemeral.size() > 1 ? index.list() : index.list(onlyClientInstances());
    }

    /**
     * Returns the visible ephemeral instances, in the order of their registration. Call this only
     * if the service has at most one client.
     */
    private List<Instance> onlyClientInstances() {
        if (ephemeral.isEmpty()) {
            return List.of();
        }
        ClientRegistration only = ephemeral.values().iterator().next();
        if (only.hidden) {
            return List.of();
        }
        return persistent.isEmpty() && overrides.isEmpty()
                ? only.instances
                : only.instances.stream()
                        .filter(instance -> !isPersistent(instance))
                        .map(this::applyOverride)
                        .toList();
    }

    /**
     * Returns whether a persistent instance has the same address as this ephemeral instance. The
     * persistent instance then hides the ephemeral instance, even while the client sends
     * heartbeats.
     */
    private boolean isPersistent(Instance ephemeral) {
        Instance there = persistent.get(ClientId.address(ephemeral.ip(), ephemeral.port(), false));
        return there != null && there.address().equals(ephemeral.address());
    }

    DurableService durable() {
        List<Instance> instances = List.copyOf(persistent.values());
        return new DurableService(
                name, created, Optional.ofNullable(definition), instances, overrides.toMap());
    }
}
