package dev.pharos.server.service.naming;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.ServiceList;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Subscriptions to services, for all client protocols.
 *
 * <p>Thread: any; never blocks.
 */
public record SubscriptionService(
        NamingValidator validator, InstanceService instances, PushDispatcher dispatcher) {

    /**
     * Notifies {@code channel} of changes of a service from now on, and returns its current
     * instances. They are read after subscribing, so that no change in between is missed.
     *
     * <p>Fails: {@link FaultException} with {@code Invalid} or {@code TooLarge}, or while this node
     * may lack instances of the service. Then there is no subscription.
     *
     * @param clusters as spelt by the client, which expects the same text in notifications; each
     *     spelling is a separate subscription
     */
    public ServiceList subscribe(
            Caller caller, ServiceName service, String clusters, PushChannel channel) {
        instances.requireRead(caller, service);
        FaultException.throwIfPresent(
                validator.service(service).or(() -> validator.clusterList(clusters)));
        var _ = instances.view(service);
        dispatcher.subscribe(service, clusters, channel, () -> instances.localView(service));
        return instances.list(service);
    }

    /** Returns the current instance list on this node, to be sent to one client at once. */
    public ServiceList list(ServiceName service) {
        return instances.list(service);
    }

    /** Ends one subscription; no effect if there is none. */
    public void unsubscribe(ServiceName service, String clusters, PushChannel channel) {
        dispatcher.unsubscribe(service, clusters, channel);
    }

    /** Removes a client with all its subscriptions. */
    public void removeChannel(PushChannel channel) {
        dispatcher.removeChannel(channel);
    }

    /** Returns the number of subscriptions to all services. */
    public CompletionStage<Integer> subscriptionCount() {
        return dispatcher.subscriptions();
    }

    /** Returns the services that a client of this node subscribes to; empty if it has none. */
    public CompletionStage<Optional<Set<ServiceName>>> subscribedBy(String subscriberId) {
        return dispatcher.subscribedBy(subscriberId);
    }
}
