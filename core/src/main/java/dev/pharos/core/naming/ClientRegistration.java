package dev.pharos.core.naming;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.naming.NamingState.Registrations.Registration;
import java.util.List;
import java.util.Optional;

/**
 * The instances that one client has registered for one service. This class is mutable, and is used
 * only inside a {@link NamingState}.
 *
 * <p>Times are in milliseconds, on the same clock as {@link EphemeralCommand#atMillis}. The field
 * {@code order} is the sequence number of the registration. If two clients have registered the same
 * address, the newer registration is visible.
 */
final class ClientRegistration {
    /** A time that is earlier than the time of any command. */
    static final long NEVER = GracePeriod.NEVER;

    final boolean sendsHeartbeats;
    final long order;
    List<Instance> instances;
    long lastHeardMillis;

    /**
     * Whether this node is unsure that the client is still alive, for example after a restart or
     * while the client's node is unreachable. The registration is removed unless the client
     * registers again or sends a heartbeat.
     */
    boolean unconfirmed;

    /** Whether the client's connection ended while its node was still running. */
    boolean disconnected;

    /** Whether the registration is stored but hidden from readers. */
    boolean hidden;

    /** Whether this node is responsible for expiring the registration. */
    boolean owned = true;

    /** The time of the last request that this node received directly from the client. */
    long lastContactMillis = NEVER;

    /** The time when the client reconnected and registered these instances again. */
    long reconnectedMillis = NEVER;

    /**
     * The time until which the registration is kept after its connection has ended, so that the
     * client can reconnect.
     */
    long keptUntilMillis = NEVER;

    private final HeartbeatPolicy policy;

    ClientRegistration(
            List<Instance> instances, boolean sendsHeartbeats, long order, long heardMillis) {
        this.instances = instances;
        this.sendsHeartbeats = sendsHeartbeats;
        this.order = order;
        this.lastHeardMillis = heardMillis;
        this.policy =
                instances.isEmpty()
                        ? HeartbeatPolicy.DEFAULT
                        : HeartbeatPolicy.of(instances.getFirst().metadata());
    }

    /** Returns the memory that a registration uses. */
    static long bytes(ClientId client, List<Instance> instances) {
        long sum = 3 * MemorySize.NODE + MemorySize.of(client.value());
        for (Instance instance : instances) {
            sum += instance.bytes();
        }
        return sum;
    }

    NamingState.Heartbeats heartbeats() {
        return new NamingState.Heartbeats(
                lastHeardMillis,
                lastContactMillis == NEVER ? Optional.empty() : Optional.of(lastContactMillis));
    }

    /** Returns a copy of this registration with the given instances. */
    ClientRegistration withInstances(List<Instance> others) {
        ClientRegistration other =
                new ClientRegistration(others, sendsHeartbeats, order, lastHeardMillis);
        other.unconfirmed = unconfirmed;
        other.disconnected = disconnected;
        other.hidden = hidden;
        other.owned = owned;
        other.lastContactMillis = lastContactMillis;
        return other;
    }

    /**
     * Returns whether the connection that made this registration has ended. Such a registration is
     * replaced as soon as any client registers the same address.
     */
    boolean isOrphaned() {
        return unconfirmed && !sendsHeartbeats;
    }

    /** Returns whether both registrations look the same to readers. */
    boolean looksLike(ClientRegistration other) {
        return hidden == other.hidden && instances.equals(other.instances);
    }

    /**
     * Returns whether this node has received a heartbeat from the client within the heartbeat
     * timeout. If so, the client stays healthy even if another node reports it as unhealthy.
     *
     * @param service the service of the registration
     */
    boolean isAliveHere(ServiceState service, long nowMillis) {
        return sendsHeartbeats
                && heartbeat(service).status(lastContactMillis, nowMillis)
                        == HeartbeatPolicy.Status.HEALTHY;
    }

    HeartbeatPolicy.Status status(ServiceState service, long nowMillis) {
        return sendsHeartbeats
                ? heartbeat(service).status(lastHeardMillis, nowMillis)
                : HeartbeatPolicy.Status.HEALTHY;
    }

    /**
     * Returns the heartbeat interval and timeouts. They come from the instance's metadata,
     * including any metadata that an operator has set.
     */
    private HeartbeatPolicy heartbeat(ServiceState service) {
        if (service.overrides.isEmpty() || instances.isEmpty()) {
            return policy;
        }
        Instance registered = instances.getFirst();
        InstanceOverride override = service.findOverride(registered.address());
        return override.metadata().isEmpty()
                ? policy
                : HeartbeatPolicy.of(override.applyTo(registered).metadata());
    }

    /** Sets the health of all instances. Returns whether any instance changed. */
    boolean setHealthy(boolean healthy) {
        if (instances.stream().allMatch(instance -> instance.healthy() == healthy)) {
            return false;
        }
        instances = instances.stream().map(instance -> instance.withHealthy(healthy)).toList();
        return true;
    }

    Registration toRegistration(ClientId client) {
        return new Registration(client, sendsHeartbeats, instances, order);
    }
}
