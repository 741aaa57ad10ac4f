package dev.pharos.testkit.simulation;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulated network. Each node has a connection to each other one, which delivers messages in
 * order, and loses, repeats or delays some. A connection breaks when a node is killed or the link
 * is cut, which is noticed after a while, and is restored later.
 */
public final class SimulatedNetwork {
    private static final int REPEATED_IN = 40;
    private static final Duration REPEATED_MAX = Duration.ofSeconds(8);

    private final VirtualTime time;
    private Reliability reliability;
    private boolean repeats = true;
    private final Map<NodeId, Station> stations = new TreeMap<>();
    private final Map<Way, Line> lines = new HashMap<>();
    private final Map<Way, Cut> cuts = new HashMap<>();
    private final Set<NodeId> silenced = new HashSet<>();
    private final List<Transit> inTransit = new ArrayList<>();

    /**
     * Reliability of the network.
     *
     * @param loss fraction of messages that are lost on an open connection
     * @param slowest maximum latency of a message
     */
    public record Reliability(double loss, Duration slowest) {}

    /** Fault of a link in one direction. */
    public enum Cut {
        /** No message arrives in this direction; both ends notice. */
        DEAF,
        /**
         * No connection can be opened in this direction; messages over one in the other direction
         * are answered.
         */
        CLOSED
    }

    private record Transit(String text, long arrivalNanos) {}

    private record Way(NodeId from, NodeId to) {
        Way back() {
            return new Way(to, from);
        }
    }

    /** A connection, from the node that has opened it to the other one. */
    private static final class Line {
        private @Nullable Station end;
        private long lastNanos;
        private long lastAnswerNanos;
    }

    public SimulatedNetwork(VirtualTime time, Reliability reliability) {
        this.time = time;
        this.reliability = reliability;
    }

    /**
     * Adds a new process of a node. Its machine refuses messages on connections to the previous
     * process, so these break soon.
     */
    public Station join(NodeId node) {
        Station station = new Station(node);
        stations.put(node, station);
        lines.forEach(
                (way, line) -> {
                    Station before = line.end;
                    if (way.to().equals(node) && before != null) {
                        time.after(noticed(true), () -> breaks(way, before));
                    }
                });
        stations.keySet().stream()
                .filter(other -> !other.equals(node))
                .forEach(
                        other -> {
                            dial(new Way(node, other));
                            dial(new Way(other, node));
                        });
        return station;
    }

    /**
     * Removes the process of a node.
     *
     * @param noticedSoon whether its peers notice soon, as when a process is killed, or only by its
     *     silence
     */
    public void leave(NodeId node, boolean noticedSoon) {
        Station gone = stations.remove(node);
        if (gone == null) {
            return;
        }
        gone.ended = true;
        lines.forEach(
                (way, line) -> {
                    if (line.end == gone) {
                        time.after(noticed(noticedSoon), () -> breaks(way, gone));
                    } else if (way.from().equals(node)) {
                        line.end = null;
                    }
                });
    }

    /** Sets the fault of a link. */
    public void cut(NodeId from, NodeId to, Cut cut) {
        Way way = new Way(from, to);
        cuts.put(way, cut);
        for (Way each : List.of(way, way.back())) {
            Line line = line(each);
            Station end = line.end;
            if (end != null && !isOpenable(each)) {
                time.after(
                        noticed(false),
                        () -> {
                            if (!isOpenable(each)) {
                                breaks(each, end);
                            }
                        });
            }
        }
    }

    /**
     * Lets the peers of a node notice that it neither answers nor refuses, or that this has ended.
     */
    public void setSilent(NodeId node, boolean isSilent) {
        if (isSilent) {
            silenced.add(node);
        } else {
            silenced.remove(node);
        }
    }

    /** Changes the reliability from now on. */
    public void turn(Reliability now) {
        reliability = now;
    }

    /** Delivers each message at most once from now on, as TCP does. */
    public void stopRepeating() {
        repeats = false;
    }

    /** Removes all faults. */
    public void heal() {
        Collection<Way> healed = List.copyOf(cuts.keySet());
        cuts.clear();
        for (Way way : healed) {
            dial(way);
            dial(way.back());
        }
    }

    /** Returns whether a request or an answer that contains this text is under way. */
    boolean hasInTransit(String text) {
        return inTransit.stream()
                .anyMatch(one -> one.arrivalNanos() >= time.nanos() && one.text().contains(text));
    }

    private void noteInTransit(byte[] message, long arrivalNanos) {
        inTransit.removeIf(one -> one.arrivalNanos() < time.nanos());
        inTransit.add(new Transit(new String(message, StandardCharsets.ISO_8859_1), arrivalNanos));
    }

    private Duration noticed(boolean noticedSoon) {
        return noticedSoon
                ? time.between(Duration.ofMillis(1), Duration.ofMillis(20))
                : time.between(Duration.ofSeconds(1), Duration.ofSeconds(4));
    }

    private void dial(Way way) {
        time.after(
                time.between(Duration.ofMillis(20), Duration.ofMillis(800)),
                () -> {
                    Station from = stations.get(way.from());
                    Station to = stations.get(way.to());
                    Line line = line(way);
                    if (from != null && to != null && line.end == null && isOpenable(way)) {
                        line.end = to;
                        line.lastNanos = 0;
                        line.lastAnswerNanos = 0;
                        from.reached(way.to(), true);
                    }
                });
    }

    private void breaks(Way way, Station end) {
        Line line = line(way);
        if (line.end == end) {
            line.end = null;
            Station from = stations.get(way.from());
            if (from != null) {
                from.reached(way.to(), false);
            }
            dial(way);
        }
    }

    private Line line(Way way) {
        return lines.computeIfAbsent(way, _ -> new Line());
    }

    private boolean isOpenable(Way way) {
        return !cuts.containsKey(way) && cuts.get(way.back()) != Cut.DEAF;
    }

    private boolean isDeaf(Way way) {
        return cuts.get(way) == Cut.DEAF;
    }

    private Duration latency() {
        return time.random().nextInt(50) == 0
                ? time.between(Duration.ofMillis(1), reliability.slowest())
                : time.between(Duration.ofNanos(200_000), Duration.ofMillis(5));
    }

    private boolean isLost() {
        return time.random().nextDouble() < reliability.loss();
    }

    /** One process of a node. */
    public final class Station implements PeerNetwork {
        private final NodeId self;
        private final Map<Topic, MessageHandler> rooms = new HashMap<>();
        private final List<ReachabilityListener> reaches = new ArrayList<>();
        private boolean ended;

        private Station(NodeId self) {
            this.self = self;
        }

        private void reached(NodeId peer, boolean now) {
            reaches.forEach(listener -> listener.changed(peer, now));
        }

        @Override
        public void handle(Topic topic, MessageHandler handler) {
            rooms.put(topic, handler);
        }

        @Override
        public boolean reaches(NodeId peer) {
            return line(new Way(self, peer)).end != null;
        }

        @Override
        public int silentPeers() {
            return (int)
                    Stream.concat(
                                    silenced.stream(),
                                    stations.keySet().stream()
                                            .filter(
                                                    peer ->
                                                            !reaches(peer)
                                                                    && !isOpenable(
                                                                            new Way(self, peer))))
                            .filter(peer -> !peer.equals(self))
                            .distinct()
                            .count();
        }

        @Override
        public void send(NodeId peer, Topic topic, byte[] message) {
            Way way = new Way(self, peer);
            Station end = line(way).end;
            if (ended || end == null || message.length > MESSAGE_MAX) {
                return;
            }
            arrive(way, end, () -> end.hear(self, topic, message));
            if (repeats && time.random().nextInt(REPEATED_IN) == 0) {
                time.after(
                        time.between(Duration.ZERO, REPEATED_MAX),
                        () -> arrive(way, end, () -> end.hear(self, topic, message)));
            }
        }

        @Override
        public CompletionStage<byte[]> request(
                NodeId peer, Topic topic, byte[] message, Duration timeout) {
            Way way = new Way(self, peer);
            Station end = line(way).end;
            if (ended || end == null) {
                return CompletableFuture.failedStage(
                        new UnreachableException("no line to " + peer));
            }
            if (message.length > MESSAGE_MAX) {
                return CompletableFuture.failedStage(
                        new UnreachableException("above " + MESSAGE_MAX));
            }
            CompletableFuture<byte[]> reply = new CompletableFuture<>();
            arrive(
                    way,
                    end,
                    () ->
                            end.hear(self, topic, message)
                                    .whenComplete(
                                            (answer, failure) ->
                                                    answered(way, reply, answer, failure)));
            noteInTransit(message, line(way).lastNanos);
            time.after(
                    timeout,
                    () -> {
                        if (!ended) {
                            reply.completeExceptionally(new TimeoutException("no answer"));
                        }
                    });
            return reply;
        }

        @Override
        public void addListener(ReachabilityListener listener) {
            reaches.add(listener);
        }

        private CompletionStage<byte[]> hear(NodeId from, Topic topic, byte[] message) {
            MessageHandler room = rooms.get(topic);
            return room == null
                    ? CompletableFuture.failedStage(
                            new IllegalStateException("no handler for this topic"))
                    : room.answer(from, message);
        }

        private void arrive(Way way, Station end, Runnable then) {
            Line line = line(way);
            line.lastNanos = Math.max(line.lastNanos, time.nanos() + latency().toNanos());
            boolean lost = isLost();
            time.after(
                    Duration.ofNanos(line.lastNanos - time.nanos()),
                    () -> {
                        if (!lost && !end.ended && !isDeaf(way)) {
                            then.run();
                        }
                    });
        }

        private void answered(
                Way way,
                CompletableFuture<byte[]> reply,
                byte @Nullable [] answer,
                @Nullable Throwable failure) {
            Line line = line(way);
            line.lastAnswerNanos =
                    Math.max(line.lastAnswerNanos, time.nanos() + latency().toNanos());
            if (answer != null) {
                noteInTransit(answer, line.lastAnswerNanos);
            }
            boolean lost = isLost();
            time.after(
                    Duration.ofNanos(line.lastAnswerNanos - time.nanos()),
                    () -> {
                        if (lost || ended || isDeaf(way.back())) {
                            return;
                        }
                        if (failure == null) {
                            reply.complete(answer);
                        } else {
                            reply.completeExceptionally(failure);
                        }
                    });
        }
    }
}
