package dev.pharos.core.naming.state;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.contact.ClientInfo;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.memory.MemoryTotal;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.NamingSizes;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.naming.settings.NamingSetting;
import dev.pharos.core.naming.settings.NamingSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of all services and instances. A state machine applies commands to this state, one at a
 * time, and then makes the changed services visible to readers.
 *
 * <p>The state has an ephemeral part and a durable part. Durable commands never depend on the
 * ephemeral part, so nodes with different clients still reach the same durable state.
 */
public final class NamingState {
    /**
     * The maximum size of a command that removes {@link InstanceOverride}s. The command must fit
     * into one entry of the Raft log.
     */
    private static final int OVERRIDES_MAX_BYTES = 1 << 20;

    /** The maximum number of empty services that one {@link EphemeralCommand.Sweep} removes. */
    private static final int REMOVED_SERVICES_MAX = 1_000;

    private final MemoryTotal total = new MemoryTotal();
    private final SizedMap<ServiceName, ServiceState> services =
            new SizedMap<>(total, (name, _) -> NamingSizes.ofService(name));
    private final TreeSet<ServiceName> changed = new TreeSet<>();
    private final PersistentServices persistentServices =
            new PersistentServices(services, changed, total);
    private final EphemeralServices ephemeralServices;
    private final ExpiryCheck expiry;
    private final long emptyServiceMillis;
    private int removedServices;

    /** The durable state, as a snapshot stores it. */
    public record Snapshot(List<DurableService> services, NamingSettings settings) {
        /**
         * The durable state of one service.
         *
         * @param created whether the service was created explicitly. Such a service exists even
         *     without instances.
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
     * A snapshot of the ephemeral instances, without their heartbeat timers. A restarted node
     * serves these instances until their clients have reconnected.
     */
    public record Registrations(List<ServiceRegistrations> services) {
        /** Registrations for one service, ordered from the oldest to the newest. */
        public record ServiceRegistrations(ServiceName name, List<Registration> registrations) {
            public ServiceRegistrations {
                registrations = List.copyOf(registrations);
            }
        }

        /**
         * The instances that one client has registered for a service.
         *
         * @param order the sequence number of the registration, which is the same on all nodes. If
         *     two clients have registered the same address, the registration with the higher number
         *     is visible.
         */
        public record Registration(
                ClientId client,
                boolean sendsHeartbeats,
                List<Instance> instances,
                long order,
                ClientInfo info) {
            public Registration(
                    ClientId client,
                    boolean sendsHeartbeats,
                    List<Instance> instances,
                    long order) {
                this(client, sendsHeartbeats, instances, order, ClientInfo.UNKNOWN);
            }

            public Registration {
                instances = List.copyOf(instances);
            }
        }

        public Registrations {
            services = List.copyOf(services);
        }
    }

    /**
     * A listener that is notified when a command changes ephemeral instances, so that the change
     * can be replicated to other nodes.
     */
    public interface RegistrationListener {
        /**
         * Called when the registration of a client for a service has been changed or removed.
         *
         * @param silent whether the registration was removed because its heartbeats stopped
         */
        void changed(ServiceName service, ClientId client, boolean silent);
    }

    /**
     * The status of a registration that this node has received from another node.
     *
     * @param loss how the client has lost its connection or its node, or empty if it has lost
     *     neither
     * @param hidden whether the registration is stored but hidden from readers
     * @param owned whether this node decides when the registration expires
     * @param home the client's node
     */
    public record RegistrationStatus(
            Optional<LossCause> loss, boolean hidden, boolean owned, NodeId home) {}

    /**
     * The heartbeat times of an address, on the clock of {@link EphemeralCommand#atMillis}.
     *
     * @param silentSinceMillis the time when the current heartbeat timeout started
     * @param receivedMillis the time when this node last received a heartbeat or a registration
     *     from the address
     */
    public record Heartbeats(long silentSinceMillis, Optional<Long> receivedMillis) {
        /**
         * Returns whether the heartbeat timer was last reset by a request from the client, and not
         * by an event such as a node restart.
         */
        public boolean isSilentSinceContact() {
            return receivedMillis.equals(Optional.of(silentSinceMillis));
        }
    }

    /**
     * Creates an empty state.
     *
     * @param emptyServiceMillis the time after which a service without instances is removed, unless
     *     it was created explicitly
     * @param removesExpired whether instances are eventually removed when their heartbeats stop. If
     *     false, they stay listed as unhealthy.
     */
    public NamingState(long emptyServiceMillis, boolean removesExpired, RetentionRule rule) {
        this.emptyServiceMillis = emptyServiceMillis;
        this.ephemeralServices = new EphemeralServices(services, changed, total, rule);
        this.expiry = new ExpiryCheck(services, ephemeralServices, rule, removesExpired);
    }

    /** Creates an empty state without protection, and with a grace period of 30 s. */
    public NamingState(long emptyServiceMillis, boolean removesExpired) {
        this(
                emptyServiceMillis,
                removesExpired,
                new RetentionRule(0, HeartbeatPolicy.DEFAULT.removalMillis()));
    }

    public Outcome apply(EphemeralCommand command) {
        Outcome outcome = ephemeralServices.apply(command);
        if (command instanceof EphemeralCommand.Sweep sweep) {
            expiry.run(sweep.atMillis());
            removeEmpty(sweep.atMillis());
        }
        return outcome;
    }

    public Outcome apply(PersistentCommand command) {
        return Outcome.of(() -> persistentServices.apply(command));
    }

    /** Returns whether a command deregisters an address without a persistent instance. */
    public boolean removesNothing(PersistentCommand command) {
        return command instanceof PersistentCommand.Unpersist(var service, String ip, int port)
                && persistentServices.persistent(service, ip, port).isEmpty();
    }

    /** Returns whether a command would find its expected version, and changes nothing. */
    public Outcome check(PersistentCommand.IfUnchanged command) {
        return Outcome.of(() -> persistentServices.requireUnchanged(command));
    }

    /**
     * Returns the command that removes {@code enabled=true} from an override, if the instance has
     * registered itself as enabled anyway.
     */
    public Optional<PersistentCommand> withoutNeedlessEnabling(
            ServiceName name, Instance.Address at) {
        ServiceState service = services.get(name);
        if (service == null
                || !service.findOverride(at).enabled().orElse(false)
                || service.isRegisteredAsDisabled(at)) {
            return Optional.empty();
        }
        InstanceOverride now = service.findOverride(at);
        var rest = new InstanceOverride(Optional.empty(), now.weight(), now.metadata());
        return Optional.of(
                new PersistentCommand.IfUnchanged(
                        new ExpectedVersion(digest(name, at)),
                        new PersistentCommand.OverrideInstances(name, List.of(at), rest)));
    }

    /** Returns the digest of an instance for an {@link ExpectedVersion}. */
    public String digest(ServiceName service, Instance.Address address) {
        return persistentServices.digest(service, address);
    }

    /** Returns the durable state. */
    public Snapshot snapshot() {
        return persistentServices.snapshot();
    }

    /** Replaces the durable state with a snapshot. Ephemeral instances are not affected. */
    public void restore(Snapshot snapshot) {
        persistentServices.restore(snapshot);
    }

    /** Returns the naming settings that are in effect on this node. */
    public NamingSettings settings() {
        return persistentServices.settings().current();
    }

    /** Changes a setting on this node only. The change is lost when the node restarts. */
    public void setLocally(NamingSetting setting, String value) {
        persistentServices.settings().setLocally(setting, value);
    }

    /**
     * Returns the ephemeral part of the state. Use {@link #apply(EphemeralCommand)} to apply
     * commands to it.
     */
    public EphemeralServices ephemeral() {
        return ephemeralServices;
    }

    public ExpiryCheck expiry() {
        return expiry;
    }

    /** Returns all ephemeral instances. */
    public Registrations registrations() {
        return new Registrations(ephemeralServices.registrations());
    }

    /**
     * Returns whether the last {@link EphemeralCommand.Sweep} finished all its work. If not, the
     * caller must queue another sweep.
     */
    public boolean isSweepComplete() {
        return expiry.isComplete() && removedServices < REMOVED_SERVICES_MAX;
    }

    /**
     * Returns the last service that this step of a disconnect handles, or empty if no further step
     * is needed. A disconnect removes a client's instances in steps, a limited number of services
     * at a time.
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
     * Returns the heartbeat times of the addresses that have been removed from a service. Each
     * removed address is returned only once.
     */
    public Map<ClientId, Heartbeats> drainLastHeard(ServiceName name) {
        ServiceState service = services.get(name);
        return service == null ? Collections.emptyMap() : service.drainLastHeard();
    }

    /**
     * Returns the heartbeat times of an address, or empty if the address has no registration that
     * uses heartbeats.
     */
    public Optional<Heartbeats> findHeartbeats(ServiceName name, ClientId client) {
        return Optional.ofNullable(services.get(name))
                .map(service -> service.ephemeral.get(client))
                .filter(registration -> registration.sendsHeartbeats)
                .map(registration -> registration.contact.heartbeats());
    }

    /** Returns what operators have set for an address, or {@link InstanceOverride#NONE}. */
    public InstanceOverride findOverride(ServiceName name, Instance.Address address) {
        ServiceState service = services.get(name);
        return service == null ? InstanceOverride.NONE : service.findOverride(address);
    }

    /** Returns the current view of a service, or empty if the service does not exist. */
    public Optional<ServiceView> view(ServiceName name) {
        return Optional.ofNullable(services.get(name))
                .filter(service -> !service.removed)
                .map(ServiceState::view);
    }

    /**
     * Returns the changes that operators have made to the instances of a service, by address. The
     * result is a copy.
     */
    public Map<Instance.Address, InstanceOverride> overrides(ServiceName name) {
        ServiceState service = services.get(name);
        return service == null ? new TreeMap<>() : service.overrides.toMap();
    }

    /**
     * Returns commands that delete expired overrides. An override is an operator's change to an
     * instance, such as a weight. It expires when the instance has been gone for a long time.
     *
     * <p>The caller must append the commands to the Raft log. Every call must take {@code
     * nowMillis} from the same clock.
     */
    public List<PersistentCommand.RemoveOverrides> unusedOverrides(
            InstanceOverride.Retention retention, long nowMillis) {
        List<PersistentCommand.RemoveOverrides> all = new ArrayList<>();
        for (ServiceState service : services.values()) {
            if (service.overrides.isEmpty() && service.idleSinceMillis.isEmpty()) {
                continue;
            }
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

    /** Returns the memory that the whole state uses, in bytes. */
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
