package dev.pharos.server.api.rpc;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.PushRequest;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.ServiceJson;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.client.SharedTail;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The services that one gRPC client subscribes to, and the pushes of their lists. */
final class ServiceSubscriptions {
    private static final long NANOS_PER_MILLI = 1_000_000;

    /**
     * The client's subscriptions to services. Only the event loop of the connection uses this set.
     */
    private final Set<Subscribed> subscribed = new HashSet<>();

    /**
     * The highest {@link ServiceList#stamp} (timestamp) that this client has received in a
     * response. A push must not send a list with a lower stamp, because the client would replace
     * its list with an older one.
     */
    private final AtomicLong answeredStamp = new AtomicLong();

    private final ConnectedClient client;
    private final GrpcConnection connection;
    private final RpcDispatcher.Services services;
    private final ListEncoder encoder;
    private final RecentSubscriptions recent;

    private record Subscribed(ServiceName service, String clusters) {
        @Override
        public String toString() {
            return service + " " + clusters;
        }
    }

    ServiceSubscriptions(
            ConnectedClient client,
            GrpcConnection connection,
            RpcDispatcher.Services services,
            ListEncoder encoder) {
        this.client = client;
        this.connection = connection;
        this.services = services;
        this.encoder = encoder;
        this.recent = new RecentSubscriptions(connection);
    }

    /**
     * Records a subscription, and returns whether it is new. Fails with {@code TooLarge} if the
     * client has too many subscriptions.
     */
    boolean add(ServiceName service, String clusters) {
        Subscribed subscription = new Subscribed(service, clusters);
        if (subscribed.size() >= ConnectedClient.SUBSCRIPTIONS_MAX
                && !subscribed.contains(subscription)) {
            throw ConnectedClient.tooMany("subscriptions");
        }
        return subscribed.add(subscription);
    }

    /** Records the list that answers a subscription. Call this on the event loop. */
    void began(ServiceName service, String clusters, ServiceList list) {
        recent.answered(new Subscribed(service, clusters), list.view().value());
    }

    void remove(ServiceName service, String clusters) {
        subscribed.remove(new Subscribed(service, clusters));
    }

    /**
     * Records that this instance list is sent in a response, so that no later push sends an older
     * list. Returns the argument.
     */
    ServiceList answered(ServiceList list) {
        answeredStamp.accumulateAndGet(list.stamp(), Math::max);
        return list;
    }

    boolean offer(ChangeEvent.ServiceChanged changed) {
        return offer(changed, false);
    }

    private boolean offer(ChangeEvent.ServiceChanged changed, boolean isRepetition) {
        if (!RpcResponses.hasMany(changed.view())) {
            return connection.offer(new ServicePush(changed, null, isRepetition));
        }
        var _ =
                encoder.encode(changed.view().value().name(), changed.clusters(), client)
                        .whenComplete(
                                (list, _) ->
                                        connection.offer(
                                                new ServicePush(changed, list, isRepetition)));
        return !connection.isClosed();
    }

    /**
     * Pushes the instance list of a service.
     *
     * <p>The list is read just before the push is sent. A list that was read earlier could
     * overwrite a newer list, which the client has meanwhile got in a response.
     *
     * <p>Long lists are an exception. They are read and encoded before the push is queued, so that
     * encoding does not delay the event loop. If the service changes after that, another push
     * follows.
     */
    private final class ServicePush implements PushRequest {
        private static final String TYPE = "NotifySubscriberRequest";

        private final ChangeEvent.ServiceChanged changed;
        private final @Nullable ServiceList encoded;
        private final Subscribed subscription;
        private final boolean isRepetition;
        private long sentNanos;

        /**
         * Creates the push.
         *
         * @param encoded the instance list if it is long and was already encoded, otherwise null
         * @param isRepetition whether the change was pushed before. Such a push replaces no waiting
         *     push, and is not retried.
         */
        ServicePush(
                ChangeEvent.ServiceChanged changed,
                @Nullable ServiceList encoded,
                boolean isRepetition) {
            this.isRepetition = isRepetition;
            this.changed = changed;
            this.encoded = encoded;
            this.subscription = new Subscribed(changed.view().value().name(), changed.clusters());
        }

        @Override
        public Object key() {
            return isRepetition ? List.of(subscription) : subscription;
        }

        @Override
        public int approximateLength() {
            return client.prepare(
                    end(
                            encoded == null
                                    ? services.instances().localView(service())
                                    : encoded.view()));
        }

        private SharedTail end(EncodedValue<ServiceView> view) {
            return ServiceJson.grpcEnd(view, changed.clusters(), false);
        }

        private ServiceList list() {
            ServiceList list = encoded;
            return list != null
                            && list.stamp() > answeredStamp.get()
                            && RpcResponses.hasMany(services.instances().localView(service()))
                    ? list
                    : services.instances().list(service());
        }

        @Override
        public Payload payload(String requestId) {
            sentNanos = System.nanoTime();
            services.pushes().sent();
            ServiceList list = list();
            recent.pushed(subscription, list.view().value(), this::repeat);
            byte[] names = list.view().encoded(ServicePush.class, ServicePush::names);
            return Payload.request(TYPE, requestId, names)
                    .continuedWith(ServiceJson.grpcOpening(list), end(list.view()));
        }

        private void repeat() {
            if (subscribed.contains(subscription)) {
                offer(changed, true);
            }
        }

        private static byte[] names(ServiceView view) {
            ServiceName service = view.name();
            return JsonWriter.object(
                    json ->
                            json.text("namespace", service.namespace().id())
                                    .text("serviceName", service.name())
                                    .text("groupName", service.group())
                                    .text("module", "naming"));
        }

        private ServiceName service() {
            return changed.view().value().name();
        }

        @Override
        public void acknowledged() {
            services.pushes().arrived((System.nanoTime() - sentNanos) / NANOS_PER_MILLI);
            if (!isRepetition) {
                changed.acknowledgement().arrived();
            }
        }

        @Override
        public void missing() {
            if (!isRepetition) {
                changed.acknowledgement().missing();
            }
        }
    }
}
