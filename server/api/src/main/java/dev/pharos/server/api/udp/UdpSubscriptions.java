package dev.pharos.server.api.udp;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.naming.ServiceJson;
import dev.pharos.server.api.net.UdpSender;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.client.Subscriber;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Manages the UDP subscriptions of 1.x clients. Thread-safe. Never blocks.
 *
 * <p>Each query with a UDP port creates or renews a subscription. The subscription expires when the
 * client stops querying. There are at most {@value #SUBSCRIPTIONS_MAX} subscriptions, and further
 * clients must poll.
 */
public final class UdpSubscriptions {
    private static final int SUBSCRIPTIONS_MAX = 100_000;
    private static final Duration SWEEP = Duration.ofSeconds(5);
    private static final List<String> PUSHABLE =
            List.of(
                    "Nacos-Java-Client",
                    "Nacos-DNS",
                    "Nacos-C-Client",
                    "vip-client4cpp",
                    "nacos-go-sdk",
                    "Nacos-Go-Client",
                    "Nacos-CSharp-Client");

    private record Key(ServiceName service, String clusters, Subscriber subscriber) {}

    private final NodeRuntime runtime;
    private final SubscriptionService subscriptions;
    private final UdpSender sender;
    private final AllowedNetworks allowed;
    private final Executor loop;
    private final PushStatistics statistics;
    private final Map<Key, UdpSubscriber> subscribers = new ConcurrentHashMap<>();

    public UdpSubscriptions(
            NodeRuntime runtime,
            SubscriptionService subscriptions,
            UdpSender sender,
            AllowedNetworks allowed) {
        this.runtime = runtime;
        this.allowed = allowed;
        this.subscriptions = subscriptions;
        this.sender = sender;
        this.loop = runtime.loop("udp");
        this.statistics = new PushStatistics(runtime.millis());
    }

    /** Starts a timer that removes expired subscriptions. */
    public void start() {
        runtime.every(SWEEP, loop, this::sweep);
    }

    /**
     * Returns the packet number from an acknowledgement. Some clients send the number as a string.
     * The result is empty if the datagram is not an acknowledgement.
     */
    public static OptionalLong acknowledged(byte[] datagram) {
        try {
            JsonObject json = Json.parse(datagram);
            return json.text("type", "").equals("push-ack")
                    ? OptionalLong.of(json.number("lastRefTime", 0))
                    : OptionalLong.empty();
        } catch (InvalidJsonException _) {
            return OptionalLong.empty();
        }
    }

    /** Returns the number of subscriptions. */
    public int subscriptions() {
        return subscribers.size();
    }

    public PushStatistics statistics() {
        return statistics;
    }

    /**
     * Creates or renews a subscription. Returns the current instance list for a new subscription.
     * Returns empty for a renewal, and for a client that cannot be subscribed and must poll.
     */
    public Optional<ServiceList> subscribe(
            Caller caller, ServiceName service, String clusters, InetSocketAddress receiver) {
        if (PUSHABLE.stream().noneMatch(caller.agent()::startsWith)
                || !allowed.contains(receiver.getAddress())) {
            return Optional.empty();
        }
        String ip = receiver.getAddress().getHostAddress();
        String id = ip + ":" + receiver.getPort();
        Key key =
                new Key(
                        service,
                        clusters,
                        new Subscriber(id, ip, receiver.getPort(), caller.agent(), caller.app()));
        UdpSubscriber known = subscribers.get(key);
        if ((known != null && known.renew(caller.principal()))
                || subscribers.size() >= SUBSCRIPTIONS_MAX) {
            return Optional.empty();
        }
        UdpSubscriber fresh = new UdpSubscriber(key.subscriber(), receiver);
        fresh.renew(caller.principal());
        ServiceList list;
        try {
            list = subscriptions.subscribe(caller, service, clusters, fresh);
        } catch (FaultException _) {
            // The query still succeeds, even though the subscription was refused.
            return Optional.empty();
        }
        fresh.lastAnswer = list.view().value();
        UdpSubscriber before = subscribers.put(key, fresh);
        if (before != null) {
            subscriptions.removeChannel(before);
        }
        return Optional.of(list);
    }

    private void sweep() {
        subscribers.forEach(
                (key, one) -> {
                    if (one.isExpired()) {
                        subscriptions.removeChannel(one);
                        subscribers.remove(key, one);
                    }
                });
    }

    /**
     * A client that receives the changes of one service over UDP. The client queries the service
     * every ten seconds, and the subscription expires when those queries stop.
     */
    private final class UdpSubscriber implements PushChannel {
        private static final Duration LIFE = Duration.ofSeconds(30);

        private final Subscriber subscriber;
        private volatile Principal principal = Principal.Account.ANONYMOUS;
        private final InetSocketAddress receiver;
        private final AtomicBoolean over = new AtomicBoolean();
        private final AtomicLong newest = new AtomicLong();
        private volatile long heardNanos;

        /** The instances in the query response of the client, which need not be pushed again. */
        private volatile @Nullable ServiceView lastAnswer;

        UdpSubscriber(Subscriber subscriber, InetSocketAddress receiver) {
            this.subscriber = subscriber;
            this.receiver = receiver;
            this.heardNanos = runtime.nanos();
        }

        /**
         * Renews the subscription. Returns false if it has already expired, in which case the
         * caller must create a new subscription.
         */
        boolean renew(Principal caller) {
            if (isExpired()) {
                return false;
            }
            heardNanos = runtime.nanos();
            principal = caller;
            return !over.get();
        }

        /**
         * Returns whether the subscription has expired. An expired subscription cannot be renewed.
         */
        boolean isExpired() {
            if (runtime.nanos() - heardNanos > LIFE.toNanos() || principal.isRevoked()) {
                over.set(true);
            }
            return over.get();
        }

        @Override
        public boolean offer(ChangeEvent event) {
            if (isExpired()) {
                return false;
            }
            switch (event) {
                case ChangeEvent.ServiceChanged changed -> push(changed);
                case ChangeEvent.ConfigChanged _ -> {}
            }
            return true;
        }

        @Override
        public Subscriber subscriber() {
            return subscriber;
        }

        /**
         * Pushes the instance list of a service. If the packet and its retry are both lost, the
         * client gets the change with its next query.
         *
         * <p>Older packets are cancelled, even if they have not been sent yet. A client uses
         * whichever packet arrives last, so a late old packet would overwrite the new list.
         */
        private void push(ChangeEvent.ServiceChanged changed) {
            ServiceView known = lastAnswer;
            lastAnswer = null;
            if (known != null && looksAs(known, changed.view().value())) {
                changed.acknowledgement().arrived();
                return;
            }
            long id = statistics.begin();
            sender.withdraw(newest.getAndSet(id));
            ServiceList list = subscriptions.list(changed.view().value().name());
            sender.send(
                    receiver,
                    id,
                    ServiceJson.udpOpening(list, id),
                    ServiceJson.udpEnd(list.view(), changed.clusters()),
                    new UdpSender.DeliveryCallback() {
                        @Override
                        public boolean isOvertaken() {
                            return newest.get() != id;
                        }

                        @Override
                        public void acknowledged(Duration took) {
                            statistics.arrived(took.toMillis());
                            changed.acknowledgement().arrived();
                        }
                    });
        }

        private static boolean looksAs(ServiceView known, ServiceView now) {
            return known.instances().equals(now.instances())
                    && known.definition().equals(now.definition());
        }
    }
}
