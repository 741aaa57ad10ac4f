package dev.pharos.server.service.webhook;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.state.NamingStateMachine;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Queues a webhook event when a service has lost all its usable instances and stays without any for
 * a while. An instance is usable if it is healthy and enabled.
 *
 * <p>Every node tracks the services, so that a new leader knows which of them have lost their last
 * instance. The class is not thread-safe, and its methods block.
 */
public final class ServiceEvents {
    /**
     * How long a service without instances stays in {@link #downSince}. This time starts when the
     * delay {@link Delays#outage} has passed.
     */
    private static final Duration REMEMBERED = Duration.ofMinutes(10);

    private static final long USABLE = Long.MAX_VALUE;
    private static final String TOPIC = "service ";

    private final WebhookLog log;
    private final NamingStateMachine naming;
    private final ClusterView cluster;
    private final Delays delays;
    private final long startMillis;

    /**
     * The time at which each service lost its last healthy and enabled instance, or {@link #USABLE}
     * if it still has such an instance. Services that have never had an instance are not included.
     */
    private final Map<ServiceName, Long> downSince = new ConcurrentHashMap<>();

    /**
     * The grace periods during which no outage of a service is reported.
     *
     * @param outage the period after a service has lost its last usable instance
     * @param restart the period after this node has started
     * @param failover the period after another node has failed
     */
    public record Delays(Duration outage, Duration restart, Duration failover) {}

    /**
     * Creates the event source.
     *
     * @param startMillis the time at which this node started, on the monotonic clock
     */
    public ServiceEvents(
            WebhookLog log,
            NamingStateMachine naming,
            ClusterView cluster,
            Delays delays,
            long startMillis) {
        this.log = log;
        this.naming = naming;
        this.cluster = cluster;
        this.delays = delays;
        this.startMillis = startMillis;
        // A service that somebody has deleted is not down.
        naming.addCommandListener(
                command -> {
                    if (command instanceof PersistentCommand.RemoveService(ServiceName service)) {
                        downSince.remove(service);
                    }
                });
    }

    /**
     * Records which services have no healthy and enabled instance. On the leader, it also queues
     * the outage events that are due.
     */
    public void check() {
        Conditions conditions = new Conditions(log, "services");
        ClusterView.Cluster nodes = cluster.now();
        if (!log.view().wants(WebhookEvent.Kind.SERVICE)) {
            downSince.clear();
            if (nodes.isLeading()) {
                conditions.update(Map.of());
            }
            return;
        }
        long now = log.runtime().steadyMillis();
        for (EncodedValue<ServiceView> view : naming.services()) {
            if (!view.value().instances().isEmpty()) {
                downSince.putIfAbsent(view.value().name(), USABLE);
            }
        }
        downSince.replaceAll(
                (name, since) ->
                        naming.instances(name).stream()
                                        .anyMatch(one -> one.healthy() && one.enabled())
                                ? USABLE
                                : Math.min(since, now));
        if (isInGrace(nodes, now)) {
            return;
        }
        if (nodes.isLeading()) {
            conditions.update(outages(conditions.held(), now));
        }
        long forgotten = now - delays.outage().plus(REMEMBERED).toMillis();
        downSince
                .entrySet()
                .removeIf(
                        one ->
                                one.getValue() < forgotten
                                        && naming.instances(one.getKey()).isEmpty());
    }

    private Map<String, Supplier<Optional<WebhookEvent>>> outages(Set<String> announced, long now) {
        Map<String, Supplier<Optional<WebhookEvent>>> present = new TreeMap<>();
        downSince.forEach(
                (name, since) -> {
                    if (since != USABLE
                            && (now - since >= delays.outage().toMillis()
                                    || announced.contains(TOPIC + name))) {
                        present.put(TOPIC + name, () -> Optional.of(event(name, now - since)));
                    }
                });
        return present;
    }

    private boolean isInGrace(ClusterView.Cluster nodes, long now) {
        return now - startMillis < delays.restart().toMillis()
                || nodes.nodes().stream()
                        .anyMatch(
                                node ->
                                        node.liveness() != PeerLiveness.UP
                                                && node.since().compareTo(delays.failover()) < 0);
    }

    private WebhookEvent event(ServiceName name, long agoMillis) {
        long atMillis = log.runtime().millis() - agoMillis;
        String count = Integer.toString(naming.instances(name).size());
        return new WebhookEvent(
                Conditions.id(name, atMillis),
                WebhookEvent.Type.SERVICE_DOWN,
                atMillis,
                Optional.of(name.namespace()),
                Map.of("group", name.group(), "service", name.name(), "instances", count));
    }
}
