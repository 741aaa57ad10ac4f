package dev.pharos.server.api.udp;

import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.json.naming.ServiceJson;
import dev.pharos.server.api.net.UdpSender;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.ServiceList;
import dev.pharos.server.spi.client.Subscriber;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A client that is pushed the changes of one service over UDP as long as it keeps querying. Clients
 * that are pushed to query every ten seconds.
 */
final class UdpSubscriber implements PushChannel {
    private static final Duration LIFE = Duration.ofSeconds(30);

    private final NodeRuntime runtime;
    private final SubscriptionService subscriptions;
    private final UdpSender sender;
    private final PushStatistics statistics;
    private final Subscriber subscriber;
    private final InetSocketAddress receiver;
    private final AtomicBoolean over = new AtomicBoolean();
    private final AtomicLong newest = new AtomicLong();
    private volatile long heardNanos;
    private volatile @Nullable ServiceView lastAnswer;

    UdpSubscriber(
            NodeRuntime runtime,
            SubscriptionService subscriptions,
            UdpSender sender,
            PushStatistics statistics,
            Subscriber subscriber,
            InetSocketAddress receiver) {
        this.runtime = runtime;
        this.subscriptions = subscriptions;
        this.sender = sender;
        this.statistics = statistics;
        this.subscriber = subscriber;
        this.receiver = receiver;
        this.heardNanos = runtime.nanos();
    }

    /** Remembers the response to the client's query, so that the same state is not pushed to it. */
    void recordAnswer(ServiceView view) {
        lastAnswer = view;
    }

    /** Renews the subscription; returns false if it has expired and a new one is needed. */
    boolean renew() {
        if (isExpired()) {
            return false;
        }
        heardNanos = runtime.nanos();
        return !over.get();
    }

    /** Returns whether the subscription has expired, which is final. */
    boolean isExpired() {
        if (runtime.nanos() - heardNanos > LIFE.toNanos()) {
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
     * Pushes a service. The sender tries twice; if both fail, the client's next query brings the
     * change. Older packets are withdrawn, also those that still wait to be sent: a client believes
     * whatever arrives last.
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
        String message =
                new String(ServiceJson.udp(list, changed.clusters()), StandardCharsets.UTF_8);
        byte[] packet =
                JsonWriter.object(
                        json ->
                                json.text("type", "dom")
                                        .text("data", message)
                                        .number("lastRefTime", id));
        sender.send(
                receiver,
                id,
                packet,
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

                    @Override
                    public void lost() {}
                });
    }

    private static boolean looksAs(ServiceView known, ServiceView now) {
        return known.instances().equals(now.instances())
                && known.definition().equals(now.definition());
    }
}
