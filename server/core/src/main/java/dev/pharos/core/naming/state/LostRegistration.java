package dev.pharos.core.naming.state;

import dev.pharos.core.contact.Loss;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.LostProvider;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.SilentClient;
import dev.pharos.core.naming.UnconfirmedInstance;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A registration whose client is silent, or has lost its connection or its node. */
record LostRegistration(
        ServiceState service, ClientId client, ClientRegistration registration, Loss loss) {
    ClientContact contact() {
        return registration.contact;
    }

    /** Returns the start of the loss. Its cause may have changed since then. */
    long sinceMillis() {
        return registration.sendsHeartbeats ? loss.sinceMillis() : contact().firstLossMillis;
    }

    HeartbeatPolicy policy() {
        return registration.policy(service);
    }

    LostProvider toProvider(ProviderDirectory directory) {
        return new LostProvider(
                directory.provider(service, client, registration),
                registration.instances.stream()
                        .map(Instance::cluster)
                        .collect(Collectors.toCollection(TreeSet::new)),
                contact().info.kind(),
                loss,
                sinceMillis(),
                contact().overdueMillis(policy()),
                contact().deadlineMillis(policy()),
                contact().absence());
    }

    /**
     * Returns whether this node decides when the instances leave. Each node decides for itself
     * about the clients of a node that is unreachable or has restarted.
     */
    boolean isJudgedHere() {
        return registration.owned
                || loss.cause() == LossCause.NODE_UNREACHABLE
                || loss.cause() == LossCause.NODE_RESTARTED;
    }

    /**
     * Returns why this node or the client's owner keeps the instances as unconfirmed. They stay
     * unconfirmed if that owner restarts, and gives its clients a new grace period.
     */
    Optional<SilentClient.Kept> kept() {
        return Optional.ofNullable(contact().kept)
                .or(
                        () ->
                                registration.owned
                                        ? Optional.empty()
                                        : contact().lastReport().flatMap(SilentClient::kept));
    }

    /** Returns whether the service still has this registration. */
    boolean isCurrent() {
        return registration.equals(service.ephemeral.get(client));
    }

    /**
     * Returns whether this node may remove the instances for an operator. Any node may do that once
     * their connection has ended.
     */
    boolean isRemovableHere() {
        return isJudgedHere() || !registration.sendsHeartbeats;
    }

    Stream<UnconfirmedInstance> unconfirmed() {
        return kept().stream()
                .flatMap(kept -> registration.instances.stream().map(one -> show(one, kept)));
    }

    private UnconfirmedInstance show(Instance instance, SilentClient.Kept kept) {
        return new UnconfirmedInstance(
                service.name,
                instance.address(),
                kept.reason(),
                sinceMillis(),
                kept.untilMillis(),
                Optional.of(contact().path)
                        .filter(path -> contact().absence().hasProxy() && !path.isEmpty()));
    }

    SilentClient toReport() {
        return new SilentClient(
                service.name,
                client,
                loss.sinceMillis(),
                contact().isScript(),
                Optional.ofNullable(contact().kept));
    }

    /**
     * Returns whether the client has reconnected, and has registered the same addresses again.
     *
     * <p>Normally, the new registration removes this registration at once. Both exist only if the
     * client's new node did not yet know about the loss.
     */
    boolean isTakenOver() {
        return !registration.sendsHeartbeats
                && service.isShared(registration)
                && service.competingFor(registration.instances.getFirst().address())
                        .anyMatch(this::isReplacedBy);
    }

    private boolean isReplacedBy(ClientRegistration other) {
        return other.order > registration.order
                && other.contact.loss == null
                && !other.sendsHeartbeats
                && other.addresses().equals(registration.addresses());
    }
}
