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
 * Manages subscriptions to services for all client protocols.
 *
 * <p>The class is thread-safe and never blocks.
 */
public record SubscriptionService(
        NamingValidator validator, InstanceService instances, PushDispatcher dispatcher) {

    /**
     * Subscribes {@code channel} to the changes of a service, and returns the current instances.
     * The instances are read after subscribing, so that no change is missed.
     *
     * <p>Throws a {@link FaultException}, without subscribing, if a name is invalid or too long, or
     * if this node may be missing instances of the service.
     *
     * @param clusters the cluster list exactly as the client sent it. The client expects the same
     *     text in notifications, so each spelling is a separate subscription.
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

    /**
     * Returns this node's current instance list of a service, for sending to a client. The list is
     * empty if this node does not know the service.
     */
    public ServiceList list(ServiceName service) {
        return instances.list(service);
    }

    /** Ends a subscription, if it exists. */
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

    /**
     * Returns the services that a client of this node subscribes to, or empty if it has no
     * subscriptions.
     */
    public CompletionStage<Optional<Set<ServiceName>>> subscribedBy(String subscriberId) {
        return dispatcher.subscribedBy(subscriberId);
    }
}
