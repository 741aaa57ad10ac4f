package dev.pharos.server.storage;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The answers of the other members about their database servers.
 *
 * @param uses the answers, by the address of the node
 * @param silent the number of members that have not answered, but may be running
 * @param members the number of members, including this node
 */
public record PeerAnswers(Map<String, ServerUse> uses, int silent, int members) {
    public static final PeerAnswers STANDALONE = new PeerAnswers(Map.of(), 0, 1);

    /** The answers of a cluster that this node has not connected to yet. */
    public static final PeerAnswers UNKNOWN = new PeerAnswers(Map.of(), 2, 3);

    /** Returns the address of a node whose answer meets the condition. */
    public Optional<String> find(Predicate<ServerUse> condition) {
        return uses.keySet().stream()
                .filter(node -> condition.test(uses.get(node)))
                .sorted()
                .findFirst();
    }

    /** Returns how many of the other nodes write to this server process. */
    public long writersOf(long process) {
        return all().stream().filter(use -> use.process().equals(OptionalLong.of(process))).count();
    }

    public List<ServerUse> all() {
        return List.copyOf(uses.values());
    }

    /** Returns whether this node and the members that have answered form a majority. */
    public boolean isMajority() {
        return 2 * (uses.size() + 1) > members;
    }

    /** Returns whether the silent members could have failed over without this node. */
    public boolean isMajoritySilent() {
        return 2 * silent > members;
    }
}
