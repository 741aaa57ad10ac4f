package dev.pharos.server.cluster.report;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerProblem;
import dev.pharos.server.spi.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Decides which node each entry of the node lists stands for. A node is its id, so it keeps only
 * the entry at which it was seen last. Entries without a working connection get a {@link
 * SignOfLife} if their node is known to run.
 *
 * @param known the last known address of each member
 * @param callers the handshakes of the nodes that are connected to this node's peer port
 * @param http returns what the HTTP port at an address has answered
 * @param portOffset the offset from a node's HTTP port to its peer port
 * @param nowMillis the time of the monotonic clock
 */
public record SeedResolver(
        Handshake self,
        Map<NodeId, NodeAddress> known,
        Map<NodeId, Handshake> callers,
        Function<NodeAddress, Optional<HttpProbe.Answer>> http,
        int portOffset,
        long nowMillis) {
    /** The time that a starting node gets to connect to this node. */
    private static final long CALL_BACK_MILLIS = 10_000;

    /** Returns the entries in the same order. */
    public List<SeedStatus> resolve(List<SeedStatus> seeds) {
        List<SeedStatus> asked = seeds.stream().map(this::withHttpAnswer).toList();
        return asked.stream()
                .map(seed -> withCurrentAddress(seed, asked))
                .map(this::withCallBack)
                .toList();
    }

    private SeedStatus withHttpAnswer(SeedStatus seed) {
        Optional<HttpProbe.Answer> answer =
                seed.isAbsent() ? http.apply(seed.seed().address()) : Optional.empty();
        if (answer.isEmpty()) {
            return seed;
        }
        if (answer.get().isStandalone()) {
            return seed.with(new SignOfLife.Standalone());
        }
        if (answer.get().id().filter(self.id()::equals).isPresent()) {
            return new SeedStatus(
                    seed.seed(),
                    Optional.of(self),
                    false,
                    seed.sinceMillis(),
                    PeerProblem.NONE,
                    Optional.empty());
        }
        // A Nacos server answers over HTTP too, and speaks another protocol on the peer port.
        return seed.problem().kind() == PeerProblem.Kind.NOT_A_NODE
                ? seed
                : seed.with(new SignOfLife.Running(seed.seed().peerPort(portOffset)));
    }

    private SeedStatus withCurrentAddress(SeedStatus seed, List<SeedStatus> all) {
        Optional<NodeId> id = seed.lastId(known);
        if (isAnswering(seed) || id.isEmpty()) {
            return seed;
        }
        Optional<NodeAddress> entry =
                currentEntry(id.get(), all).filter(one -> !one.equals(seed.seed().address()));
        if (entry.isPresent()) {
            SeedStatus former = seed.withoutNode();
            return seed.signOfLife().isPresent()
                    ? former
                    : former.with(new SignOfLife.Moved(entry.get()));
        }
        return seed.signOfLife().isPresent()
                ? seed
                : unlistedAddress(id.get(), seed)
                        .map(now -> seed.with(new SignOfLife.Moved(now)))
                        .orElse(seed);
    }

    /** Returns the address that a running node announces, if the node has left the given entry. */
    private Optional<NodeAddress> unlistedAddress(NodeId node, SeedStatus seed) {
        if (seed.problem().kind() == PeerProblem.Kind.UNRESOLVED) {
            return Optional.empty(); // The name of a restarted container resolves again soon.
        }
        if (node.equals(self.id())) {
            return Optional.of(self.address())
                    .filter(now -> seed.isAbsent() && !now.equals(seed.seed().address()));
        }
        // An entry need not be the announced address, so only a changed announcement counts.
        return Optional.ofNullable(callers.get(node))
                .map(Handshake::address)
                .filter(
                        now ->
                                seed.handshake()
                                        .filter(last -> !last.address().equals(now))
                                        .isPresent());
    }

    private boolean isAnswering(SeedStatus seed) {
        return !seed.isAbsent() && seed.isTried();
    }

    /**
     * Returns the entry at which a node answers, or else the entry at which it has answered last.
     */
    private Optional<NodeAddress> currentEntry(NodeId node, List<SeedStatus> all) {
        return all.stream()
                .filter(seed -> isAnswering(seed) && seed.isOf(node))
                .map(seed -> seed.seed().address())
                .findFirst()
                .or(() -> Optional.ofNullable(known.get(node)));
    }

    private SeedStatus withCallBack(SeedStatus seed) {
        boolean isOneWay =
                seed.reached()
                        && nowMillis - seed.sinceMillis() >= CALL_BACK_MILLIS
                        && seed.id().filter(callers::containsKey).isEmpty();
        return isOneWay ? seed.with(new SignOfLife.OneWay()) : seed;
    }
}
