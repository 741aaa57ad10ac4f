package dev.pharos.core.naming;

import dev.pharos.core.memory.MemoryTotal;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * State of all services and instances. A state machine applies commands to it, one at a time, and
 * then publishes new views of the services that they changed.
 *
 * <p>It consists of ephemeral and durable state. Commands for the durable state never depend on the
 * ephemeral one, so nodes with different clients reach the same durable state.
 */
public final class NamingState {
    /**
     * Maximum size of a command that removes overrides, because the log limits the size of an
     * entry.
     */
    private static final int OVERRIDES_MAX_BYTES = 1 << 20;

    /** Maximum number of empty services that one sweep removes. */
    private static final int REMOVED_SERVICES_MAX = 1_000;

    private final MemoryTotal total = new MemoryTotal();
    private final SizedMap<ServiceName, ServiceState> services =
            new SizedMap<>(total, (name, _) -> ServiceState.bytes(name));
    private final TreeSet<ServiceName> changed = new TreeSet<>();
    private final PersistentServices persistentServices =
            new PersistentServices(services, changed, total);
    private final EphemeralServices ephemeralServices;
    private final long emptyServiceMillis;
    private int removedServices;

    /** Durable state at one moment, as stored in snapshots. */
    public record Snapshot(List<DurableService> services, NamingSettings settings) {
        /**
         * Durable state of one service.
         *
         * @param created whether the service was created explicitly, so that it exists without
         *     instances
         */
        public record DurableService(
                ServiceName name,
                boolean created,
                Optional<ServiceDefinition> definition,
                List<Instance> persistent,
                NavigableMap<Instance.Address, InstanceOverride> overrides) {
            /** Creates a service without durable state. */
            DurableService(ServiceName name) {
                this(name, false, Optional.empty(), List.of(), new TreeMap<>());
            }

            public DurableService {
                persistent = List.copyOf(persistent);
                overrides = Collections.unmodifiableNavigableMap(new TreeMap<>(overrides));
            }
        }

        public Snapshot {
            services = List.copyOf(services);
        }
    }

    /**
     * Ephemeral instances at one moment, without their heartbeat timers. A restarted node shows
     * them until their clients have returned.
     */
    public record Registrations(List<ServiceRegistrations> services) {
        /** Registrations for one service, ordered from the oldest to the newest. */
        public record ServiceRegistrations(ServiceName name, List<Registration> registrations) {
            public ServiceRegistrations {
                registrations = List.copyOf(registrations);
            }
        }

        /**
         * Instances that one client has registered for a service.
         *
         * @param order counts registrations, equally on all nodes; if two clients have registered
         *     the same address, the one with the higher number is visible
         */
        public record Registration(
                ClientId client, boolean sendsHeartbeats, List<Instance> instances, long order) {
            public Registration {
                instances = List.copyOf(instances);
            }
        }

        public Registrations {
            services = List.copyOf(services);
        }
    }

    /**
     * Listener for changes of ephemeral instances by commands, which are replicated to other nodes.
     */
    public interface RegistrationListener {
        /**
         * The registration of a client for a service was changed or removed.
         *
         * @param silent whether it was removed because heartbeats are missing
         */
        void changed(ServiceName service, ClientId client, boolean silent);
    }

    /**
     * Local status of a registration that was made at another node.
     *
     * @param unconfirmed whether a client that registers the same address takes it over
     * @param hidden whether it is kept but invisible
     * @param owned whether this node decides when it expires
     * @param disconnected whether its node has seen the connection end
     */
    public record RegistrationStatus(
            boolean unconfirmed, boolean hidden, boolean owned, boolean disconnected) {}

    /**
     * Heartbeats of an address. Unit: milliseconds of the commands' clock.
     *
     * @param silentSinceMillis the start of its timeout
     * @param receivedMillis its last heartbeat or registration that has reached this node
     */
    public record Heartbeats(long silentSinceMillis, Optional<Long> receivedMillis) {
        /**
         * Returns false if the timeout began with something else, such as the start of the node.
         */
        public boolean isSilentSinceContact() {
            return receivedMillis.equals(Optional.of(silentSinceMillis));
        }
    }

    /**
     * Creates an empty state.
     *
     * @param emptyServiceMillis time after which a service without instances is removed, unless it
     *     was created explicitly
     * @param removesExpired whether instances without heartbeats are removed in the end; otherwise
     *     they stay, unhealthy
     */
    public NamingState(long emptyServiceMillis, boolean removesExpired) {
        this.emptyServiceMillis = emptyServiceMillis;
        this.ephemeralServices = new EphemeralServices(services, changed, total, removesExpired);
    }

    public NamingOutcome apply(EphemeralCommand command) {
        NamingOutcome outcome = ephemeralServices.apply(command);
        if (command instanceof EphemeralCommand.Sweep sweep) {
            removeEmpty(sweep.atMillis());
        }
        return outcome;
    }

    public NamingOutcome apply(PersistentCommand command) {
        return persistentServices.apply(command);
    }

    /** Returns the durable state. */
    public Snapshot snapshot() {
        return persistentServices.snapshot();
    }

    /** Replaces the durable state by a snapshot; ephemeral instances stay. */
    public void restore(Snapshot snapshot) {
        persistentServices.restore(snapshot);
    }

    /** Returns the naming settings in force on this node. */
    public NamingSettings settings() {
        return persistentServices.settings().current();
    }

    /** Changes a setting of this node only; not durable. */
    public void setLocally(NamingSetting setting, String value) {
        persistentServices.settings().setLocally(setting, value);
    }

    /** Returns the ephemeral part; its commands go through {@link #apply(EphemeralCommand)}. */
    public EphemeralServices ephemeral() {
        return ephemeralServices;
    }

    /** Returns all ephemeral instances. */
    public Registrations registrations() {
        return new Registrations(ephemeralServices.registrations());
    }

    /**
     * Returns whether the last {@link EphemeralCommand.Sweep} was complete. If not, it must be
     * applied again, after other waiting commands.
     */
    public boolean isSweepComplete() {
        return ephemeralServices.isSweepComplete() && removedServices < REMOVED_SERVICES_MAX;
    }

    /**
     * Returns the last service that a client is removed from by this step; empty if it is the final
     * step.
     */
    public Optional<ServiceName> lastServiceOf(EphemeralCommand.Disconnect part) {
        List<ServiceName> names =
                ephemeralServices
                        .servicesOf(part.client(), part.after())
                        .limit(part.max() + 1L)
                        .toList();
        return names.size() > part.max()
                ? Optional.of(names.get(part.max() - 1))
                : Optional.empty();
    }

    /** Returns the services that have changed since the last call. */
    public List<ServiceName> drainChanged() {
        List<ServiceName> names = List.copyOf(changed);
        changed.clear();
        return names;
    }

    /**
     * Returns when the addresses with heartbeats were last heard that have been removed from a
     * service since the last call.
     */
    public Map<ClientId, Heartbeats> drainLastHeard(ServiceName name) {
        ServiceState service = services.get(name);
        return service == null ? Collections.emptyMap() : service.drainLastHeard();
    }

    /** Finds the heartbeats of an address; empty if it has no registration that needs them. */
    public Optional<Heartbeats> findHeartbeats(ServiceName name, ClientId client) {
        return Optional.ofNullable(services.get(name))
                .map(service -> service.ephemeral.get(client))
                .filter(registration -> registration.sendsHeartbeats)
                .map(ClientRegistration::heartbeats);
    }

    public boolean isDisabledByOverride(ServiceName name, Instance.Address address) {
        ServiceState service = services.get(name);
        return service != null && service.findOverride(address).disables();
    }

    /** Returns the current view of a service; empty if it does not exist. */
    public Optional<ServiceView> view(ServiceName name) {
        return Optional.ofNullable(services.get(name))
                .filter(service -> !service.removed)
                .map(ServiceState::view);
    }

    /** Returns a copy of the overrides of a service. */
    public Map<Instance.Address, InstanceOverride> overrides(ServiceName name) {
        ServiceState service = services.get(name);
        return service == null ? new TreeMap<>() : service.overrides.toMap();
    }

    /**
     * Returns commands that remove overrides of long unused addresses. They must be appended to the
     * log. Unit: milliseconds of one clock.
     */
    public List<PersistentCommand.RemoveOverrides> unusedOverrides(
            InstanceOverride.Retention retention, long nowMillis) {
        List<PersistentCommand.RemoveOverrides> all = new ArrayList<>();
        for (ServiceState service : services.values()) {
            NavigableMap<Instance.Address, InstanceOverride> together = new TreeMap<>();
            long bytes = 0;
            for (var unused : service.unusedOverrides(retention, nowMillis).entrySet()) {
                if (bytes > OVERRIDES_MAX_BYTES) {
                    all.add(new PersistentCommand.RemoveOverrides(service.name, together));
                    together.clear();
                    bytes = 0;
                }
                together.put(unused.getKey(), unused.getValue());
                bytes += unused.getValue().bytes();
            }
            if (!together.isEmpty()) {
                all.add(new PersistentCommand.RemoveOverrides(service.name, together));
            }
        }
        return all;
    }

    /** Returns the memory that all state uses. */
    public long bytes() {
        return total.bytes();
    }

    private void removeEmpty(long nowMillis) {
        List<ServiceName> expired = new ArrayList<>();
        for (ServiceState service : services.values()) {
            if (service.emptyForMillis(nowMillis) > emptyServiceMillis
                    && service.isDisposable()
                    && expired.size() < REMOVED_SERVICES_MAX) {
                expired.add(service.name);
            }
        }
        removedServices = expired.size();
        expired.forEach(services::remove);
        changed.addAll(expired);
    }
}
