package dev.pharos.server.cluster.query;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Makes the members agree on when their store began. The earliest time wins, so a node that has
 * lost its folder learns from the other members that the store has lost nothing.
 */
public final class PeerStoreBeginning implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /**
     * The question is the id of the cluster. A node of another cluster answers with a time that
     * never wins.
     */
    private static final PeerQuery<String, Long> BEGINNING =
            new PeerQuery<>(PeerNetwork.Topic.STORE_BEGINNING, 1, Formats.TEXT, Formats.INT64);

    private static final long ESTABLISHED = 0;
    private static final long NO_ANSWER = Long.MAX_VALUE;

    private final PeerNetwork network;
    private final ClusterView view;
    private final Beginning own;
    private final RepeatingTimer timer = new RepeatingTimer();
    private final Set<NodeId> answered = new HashSet<>();

    /** This node's knowledge of the beginning. */
    public interface Beginning {
        /** Returns the beginning in milliseconds since 1970. Must not block. */
        long millis();

        /** Accepts the time if it is earlier than {@link #millis}. May block. */
        void merge(long millis);
    }

    public PeerStoreBeginning(PeerNetwork network, ClusterView view, Beginning own) {
        this.network = network;
        this.view = view;
        this.own = own;
    }

    /** Answers the other members, and asks them until each has answered. */
    public void start(NodeRuntime runtime) {
        PeerQuery.serve(network, List.of(new PeerQuery.Handler<>(BEGINNING, this::answer)));
        timer.startNow(runtime, INTERVAL, this::ask);
    }

    private CompletionStage<Long> answer(String cluster) {
        return CompletableFuture.completedStage(
                view.recent()
                        .cluster()
                        .filter(cluster::equals)
                        .map(_ -> own.millis())
                        .orElse(NO_ANSWER));
    }

    private void ask() {
        ClusterView.Cluster cluster = view.recent();
        for (ClusterView.Node node : cluster.nodes()) {
            if (cluster.cluster().isPresent() && node.liveness() == PeerLiveness.UP) {
                node.id()
                        .filter(id -> !id.equals(cluster.self()) && !answered.contains(id))
                        .ifPresent(id -> ask(id, cluster.cluster().get()));
            }
        }
        boolean isComplete = !answered.isEmpty() && answered.size() >= cluster.nodes().size() - 1;
        if (isComplete || own.millis() == ESTABLISHED) {
            close();
        }
    }

    private void ask(NodeId node, String cluster) {
        long millis =
                BEGINNING
                        .ask(network, node, cluster, TIMEOUT)
                        .exceptionally(_ -> NO_ANSWER)
                        .toCompletableFuture()
                        .join();
        if (millis != NO_ANSWER) {
            own.merge(millis);
            answered.add(node);
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
