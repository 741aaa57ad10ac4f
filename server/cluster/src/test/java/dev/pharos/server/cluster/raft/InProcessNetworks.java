package dev.pharos.server.cluster.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Links between nodes in one process. Each direction between two of them can be cut. */
public final class InProcessNetworks implements AutoCloseable {
    private final Map<NodeId, End> ends = new ConcurrentHashMap<>();
    private final Set<Way> cut = ConcurrentHashMap.newKeySet();
    private final Set<NodeId> stopped = ConcurrentHashMap.newKeySet();

    private final Map<HeldRequest, List<Runnable>> heldAnswers = new ConcurrentHashMap<>();

    private record Way(NodeId from, NodeId to) {}

    private record HeldRequest(Way way, String requestType) {
        /** Skips the first byte of the request, which holds the length of the type name. */
        boolean matches(Way answerWay, byte[] request) {
            return way.equals(answerWay)
                    && new String(request, ISO_8859_1).startsWith(requestType, 1);
        }
    }

    /** Connects a node anew: the handlers that it had before are removed. */
    public PeerNetwork network(NodeId node) {
        End end = new End(node);
        End before = ends.put(node, end);
        if (before != null) {
            before.close();
        }
        notifyReached(node, true);
        return end;
    }

    /** Disconnects a node. */
    public void drop(NodeId node) {
        End end = ends.remove(node);
        if (end != null) {
            end.close();
            notifyReached(node, false);
        }
    }

    /** Ends the process of a node. In contrast to {@link #drop}, the other nodes know that. */
    public void stop(NodeId node) {
        stopped.add(node);
        drop(node);
    }

    /** Loses all messages in this direction; neither side is notified. */
    public void cut(NodeId from, NodeId to) {
        cut.add(new Way(from, to));
    }

    /**
     * Holds back the answers that {@code from} sends to {@code to} for Raft requests of the given
     * type. Running an element of the returned list delivers that answer.
     */
    List<Runnable> holdAnswers(NodeId from, NodeId to, String requestType) {
        HeldRequest held = new HeldRequest(new Way(from, to), requestType);
        return heldAnswers.computeIfAbsent(held, _ -> new CopyOnWriteArrayList<>());
    }

    private Optional<List<Runnable>> heldAnswers(Way way, byte[] request) {
        return heldAnswers.entrySet().stream()
                .filter(held -> held.getKey().matches(way, request))
                .map(Map.Entry::getValue)
                .findAny();
    }

    void isolate(NodeId node) {
        for (NodeId other : ends.keySet()) {
            cut(node, other);
            cut(other, node);
        }
    }

    public void heal() {
        cut.clear();
        heldAnswers.clear();
    }

    /** Tells {@code node} that its connection to {@code other} is broken, or is there again. */
    public void notifyReached(NodeId node, NodeId other, boolean reached) {
        End end = Objects.requireNonNull(ends.get(node));
        end.follows.forEach(follow -> follow.changed(other, reached));
    }

    private void notifyReached(NodeId node, boolean reached) {
        for (End end : ends.values()) {
            if (!end.self.equals(node)) {
                end.follows.forEach(follow -> follow.changed(node, reached));
            }
        }
    }

    @Override
    public void close() {
        ends.values().forEach(End::close);
    }

    private final class End implements PeerNetwork {
        private final NodeId self;
        private final Map<Topic, MessageHandler> handlers = new ConcurrentHashMap<>();
        private final List<ReachabilityListener> follows = new CopyOnWriteArrayList<>();
        private final Map<NodeId, ExecutorService> incoming = new ConcurrentHashMap<>();
        private final Set<CompletableFuture<byte[]>> unanswered = ConcurrentHashMap.newKeySet();

        End(NodeId self) {
            this.self = self;
        }

        @Override
        public void handle(Topic topic, MessageHandler handler) {
            handlers.put(topic, handler);
        }

        @Override
        public boolean isStopped(NodeId peer) {
            return stopped.contains(peer);
        }

        @Override
        public boolean reaches(NodeId peer) {
            return ends.containsKey(peer);
        }

        @Override
        public void send(NodeId peer, Topic topic, byte[] message) {
            var _ = request(peer, topic, message, Duration.ofSeconds(10));
        }

        @Override
        public CompletionStage<byte[]> request(
                NodeId peer, Topic topic, byte[] message, Duration patience) {
            End other = ends.get(peer);
            if (other == null || ends.get(self) != this) {
                return CompletableFuture.failedStage(
                        new UnreachableException(peer + " is not there"));
            }
            CompletableFuture<byte[]> answer = new CompletableFuture<>();
            if (!cut.contains(new Way(self, peer))) {
                other.take(self, topic, message, answer);
            }
            return answer.orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS);
        }

        @Override
        public void addListener(ReachabilityListener listener) {
            follows.add(listener);
        }

        private void take(
                NodeId from, Topic topic, byte[] message, CompletableFuture<byte[]> answer) {
            unanswered.add(answer);
            var _ = answer.whenComplete((_, _) -> unanswered.remove(answer));
            try {
                incoming.computeIfAbsent(from, _ -> Executors.newSingleThreadExecutor())
                        .execute(() -> say(from, topic, message, answer));
            } catch (RejectedExecutionException _) {
                answer.completeExceptionally(new UnreachableException(self + " has gone"));
            }
        }

        private void say(
                NodeId from, Topic topic, byte[] message, CompletableFuture<byte[]> answer) {
            MessageHandler handler = handlers.get(topic);
            if (handler == null) {
                answer.completeExceptionally(new IllegalStateException("no handler for " + topic));
                return;
            }
            var _ =
                    handler.answer(from, message)
                            .whenComplete(
                                    (said, failure) -> {
                                        if (cut.contains(new Way(self, from))) {
                                            return;
                                        }
                                        var held = heldAnswers(new Way(self, from), message);
                                        if (failure == null && held.isPresent()) {
                                            held.get().add(() -> answer.complete(said));
                                        } else if (failure == null) {
                                            answer.complete(said);
                                        } else {
                                            answer.completeExceptionally(failure);
                                        }
                                    });
        }

        /** Fails the open requests, as a closed connection would. */
        private void close() {
            incoming.values().forEach(ExecutorService::shutdownNow);
            var gone = new UnreachableException(self + " has gone");
            unanswered.forEach(answer -> answer.completeExceptionally(gone));
        }
    }
}
