package dev.pharos.core.naming;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ClientId;
import java.util.List;
import java.util.Optional;

/**
 * Instances that one client has registered for one service. Mutable; used only inside a {@link
 * NamingState}.
 *
 * <p>Unit: milliseconds of the commands' clock. {@code order} counts registrations: if two clients
 * have registered the same address, the newest registration is visible.
 */
final class ClientRegistration {
    /** Earlier than any time in a command. */
    static final long NEVER = GracePeriod.NEVER;

    final boolean sendsHeartbeats;
    final long order;
    List<Instance> instances;
    long lastHeardMillis;

    /**
     * Whether the registration was restored after a restart, or its node is out of reach, so that
     * the client has to confirm it.
     */
    boolean unconfirmed;

    /** Whether the connection has ended while its node ran. */
    boolean disconnected;

    /** Whether the registration is kept but invisible. */
    boolean hidden;

    /** Whether this node decides when the registration expires, and no other. */
    boolean owned = true;

    /** Time of the last request that this node received from the client itself. */
    long lastContactMillis = NEVER;

    /** Time when the registration replaced one of an earlier connection. */
    long reconnectedMillis = NEVER;

    /** Time until which the registration waits for its client, whose connection has ended. */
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

    /** Returns a copy with other instances. */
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
     * Returns whether the registration belongs to an ended connection, so that a client that
     * registers the same address takes it over.
     */
    boolean isOrphaned() {
        return unconfirmed && !sendsHeartbeats;
    }

    /** Returns whether both look the same to readers. */
    boolean looksLike(ClientRegistration other) {
        return hidden == other.hidden && instances.equals(other.instances);
    }

    /**
     * Returns whether this node has received a heartbeat so recently that no other node may report
     * the client as unhealthy.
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
     * Returns the heartbeat intervals from the client's metadata, or from an operator's override of
     * them.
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

    /** Sets the health of all instances, and returns whether that changed any. */
    boolean setHealthy(boolean healthy) {
        if (instances.stream().allMatch(instance -> instance.healthy() == healthy)) {
            return false;
        }
        instances = instances.stream().map(instance -> instance.withHealthy(healthy)).toList();
        return true;
    }
}
