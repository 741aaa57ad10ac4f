package dev.pharos.server.cluster.replication;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.replication.RegistrationKey;
import dev.pharos.server.cluster.replication.ReplicationMessages.Kind;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Forwards each heartbeat of an instance to the node that is responsible for the instance's
 * address. Heartbeats are sent in batches. No answer is awaited, because the clients have already
 * been answered.
 *
 * <p>At most {@value #WAITING_MAX} heartbeats are queued. Further heartbeats are dropped, which is
 * harmless because each instance soon sends its next heartbeat.
 */
final class ForwardedHeartbeats {
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final int WAITING_MAX = 1 << 17;

    /**
     * The maximum number of heartbeats in one message. The message stays within its size limit even
     * with the longest service names.
     */
    private static final int BATCH_MAX = 1 << 10;

    private final NodeRuntime runtime;
    private final PeerNetwork network;

    private final Executor loop;
    private final Function<RegistrationKey, NodeId> owner;

    /** The latest queued heartbeat of each registration. */
    private final Map<RegistrationKey, Renew> waiting = new ConcurrentHashMap<>();

    private final AtomicBoolean planned = new AtomicBoolean();

    ForwardedHeartbeats(
            NodeRuntime runtime,
            PeerNetwork network,
            Executor loop,
            Function<RegistrationKey, NodeId> owner) {
        this.runtime = runtime;
        this.network = network;

        this.loop = loop;
        this.owner = owner;
    }

    /** Queues a heartbeat. Thread-safe. */
    void add(Renew heartbeat) {
        if (waiting.size() < WAITING_MAX) {
            waiting.put(new RegistrationKey(heartbeat.service(), heartbeat.client()), heartbeat);
        }
        if (!planned.get() && planned.compareAndSet(false, true)) {
            runtime.after(INTERVAL, loop, this::sendQueued);
        }
    }

    /** Sends the queued heartbeats. Drops a heartbeat if a pause has delayed it for too long. */
    private void sendQueued() {
        planned.set(false);
        long nowMillis = runtime.steadyMillis();
        Map<NodeId, List<Renew>> each = new TreeMap<>();
        for (RegistrationKey key : waiting.keySet().stream().sorted().toList()) {
            Renew queued = waiting.remove(key);
            if (queued != null
                    && HeartbeatPolicy.DEFAULT.toleratesDelay(nowMillis - queued.atMillis())) {
                each.computeIfAbsent(owner.apply(key), _ -> new ArrayList<>()).add(queued);
            }
        }
        each.forEach(this::send);
    }

    private void send(NodeId node, List<Renew> heartbeats) {
        for (int from = 0; from < heartbeats.size(); from += BATCH_MAX) {
            int end = Math.min(heartbeats.size(), from + BATCH_MAX);
            List<Renew> some = heartbeats.subList(from, end);
            network.send(
                    node,
                    Topic.REPLICATION,
                    Kind.RENEWALS.message(out -> ReplicationMessages.renewals(out, some)));
        }
    }
}
