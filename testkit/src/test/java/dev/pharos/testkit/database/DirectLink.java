package dev.pharos.testkit.database;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Link to one other node, whose handlers are called at once. */
final class DirectLink implements PeerNetwork {
    private static final NodeId SENDER = new NodeId("one");

    private final Map<Topic, MessageHandler> handlers;
    private final boolean handles;

    DirectLink() {
        this(new ConcurrentHashMap<>(), true);
    }

    private DirectLink(Map<Topic, MessageHandler> handlers, boolean handles) {
        this.handlers = handlers;
        this.handles = handles;
    }

    /** Returns the end of the sender, which gets no messages. */
    DirectLink withoutHandlers() {
        return new DirectLink(handlers, false);
    }

    @Override
    public void handle(Topic topic, MessageHandler handler) {
        if (handles) {
            handlers.put(topic, handler);
        }
    }

    @Override
    public boolean reaches(NodeId peer) {
        return true;
    }

    @Override
    public void send(NodeId peer, Topic topic, byte[] message) {
        var _ = request(peer, topic, message, Duration.ZERO);
    }

    @Override
    public CompletionStage<byte[]> request(
            NodeId peer, Topic topic, byte[] message, Duration patience) {
        return Optional.ofNullable(handlers.get(topic))
                .map(handler -> handler.answer(SENDER, message))
                .orElse(CompletableFuture.failedStage(new UnreachableException("no handler")));
    }

    @Override
    public void addListener(ReachabilityListener listener) {}
}
