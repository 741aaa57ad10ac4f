package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.NodeId;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The facts about a lock that are not replicated. Only the holder's node knows the holder's address
 * and application, and only the leader knows the time that is left.
 *
 * @param ip empty if this node does not know it
 * @param remainingMillis negative if this node does not know it
 */
public record LockFacts(String ip, String app, long remainingMillis) {
    public static final LockFacts UNKNOWN = new LockFacts("", "", -1);

    /** Asks a node about the locks with these numbers. The answers are in the same order. */
    public interface Peers {
        CompletionStage<List<LockFacts>> ask(NodeId node, List<Long> numbers);
    }

    /** Merges the answers of two nodes. */
    public LockFacts plus(LockFacts other) {
        LockFacts holder = ip.isEmpty() ? other : this;
        return new LockFacts(
                holder.ip, holder.app, Math.max(remainingMillis, other.remainingMillis));
    }
}
