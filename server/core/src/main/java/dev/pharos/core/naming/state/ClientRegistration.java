package dev.pharos.core.naming.state;

import dev.pharos.core.contact.Loss;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.Returns;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The instances that one client has registered for one service. This class is mutable, and is used
 * only inside a {@link NamingState}.
 *
 * <p>The field {@code order} is the sequence number of the registration. If two clients have
 * registered the same address, the newer registration is visible.
 */
final class ClientRegistration {

    final boolean sendsHeartbeats;
    final long order;
    final ClientContact contact;
    List<Instance> instances;

    /** Whether the registration is stored but hidden from readers. */
    boolean hidden;

    /** Whether this node is responsible for expiring the registration. */
    boolean owned = true;

    private final HeartbeatPolicy policy;

    ClientRegistration(
            List<Instance> instances, boolean sendsHeartbeats, long order, ClientContact contact) {
        this.instances = instances;
        this.sendsHeartbeats = sendsHeartbeats;
        this.order = order;
        this.contact = contact;
        this.policy =
                instances.isEmpty()
                        ? HeartbeatPolicy.DEFAULT
                        : HeartbeatPolicy.of(instances.getFirst().metadata());
    }

    /** Returns a copy of this registration with the given instances. */
    ClientRegistration withInstances(List<Instance> others) {
        ClientRegistration other = new ClientRegistration(others, sendsHeartbeats, order, contact);
        other.hidden = hidden;
        other.owned = owned;
        return other;
    }

    /**
     * Returns whether the connection that made this registration has ended or is silent. Such a
     * registration is replaced as soon as any client registers the same address.
     */
    boolean isOrphaned() {
        return contact.loss != null && !sendsHeartbeats;
    }

    /** Returns whether the instances are visible, and are not unhealthy for lack of heartbeats. */
    boolean isInService() {
        return !hidden
                && !instances.isEmpty()
                && (!sendsHeartbeats || instances.getFirst().healthy());
    }

    /** Returns how the contact with the client was lost, or null if the client is in contact. */
    @Nullable Loss findLoss(ServiceState service, long nowMillis) {
        if (!sendsHeartbeats) {
            return contact.loss;
        }
        boolean isSilent =
                owned
                        ? contact.isOverdue(policy(service), nowMillis)
                        : contact.report(nowMillis) != null || contact.isHandingOver(nowMillis);
        return isSilent ? new Loss(LossCause.NO_HEARTBEAT, contact.lastHeardMillis) : null;
    }

    boolean isInContact(ServiceState service, long nowMillis) {
        return isInService() && !contact.isScript() && findLoss(service, nowMillis) == null;
    }

    /** Returns whether the client is reconnecting, and its time to return is still running. */
    boolean isChangingNode() {
        return isInService() && contact.hasLoss(LossCause.RECONNECTING) && contact.kept == null;
    }

    /** Records a heartbeat, or a repeated registration. */
    void confirm(ServiceState service, String path, Returns returns, long atMillis) {
        boolean wasInterrupted =
                sendsHeartbeats
                        ? owned && contact.isOverdue(policy(service), atMillis)
                        : contact.loss != null;
        if (wasInterrupted) {
            returns.record(
                    sendsHeartbeats ? contact.lastHeardMillis : contact.firstLossMillis, atMillis);
            contact.resume(atMillis);
        }
        contact.confirm(path, atMillis);
    }

    List<Instance.Address> addresses() {
        return instances.stream().map(Instance::address).toList();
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
                && policy(service).status(contact.lastContactMillis, nowMillis)
                        == HeartbeatPolicy.Status.HEALTHY;
    }

    /**
     * Returns the heartbeat interval and timeouts. They come from the instance's metadata,
     * including any metadata that an operator has set.
     */
    HeartbeatPolicy policy(ServiceState service) {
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
        return new Registration(client, sendsHeartbeats, instances, order, contact.info);
    }
}
