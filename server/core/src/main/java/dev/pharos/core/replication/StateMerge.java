package dev.pharos.core.replication;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the progress of merging another node's state into this node's state. The merge runs in
 * parts, so that a large state does not delay client commands. Not thread-safe.
 */
public final class StateMerge {
    private final ReplicaState remote;

    /** The registrations that the other node has, each identified by the write that created it. */
    private final Set<WriteId> registrations;

    private final long count;
    private int next;
    private boolean done;

    public StateMerge(ReplicaState remote) {
        this.remote = remote;
        this.registrations = new LinkedHashSet<>(remote.known());
        long highest = 0;
        for (ReplicatedEntry entry : remote.entries()) {
            registrations.add(entry.birth());
            highest = Math.max(highest, entry.count());
        }
        this.count = highest;
    }

    ReplicaState remote() {
        return remote;
    }

    /** Returns the highest Lamport counter among the other node's entries. */
    long count() {
        return count;
    }

    /** Returns the next entries to merge, or an empty list if all entries have been merged. */
    List<ReplicatedEntry> next(int max) {
        int from = next;
        next = Math.min(remote.entries().size(), from + max);
        return remote.entries().subList(from, next);
    }

    /** Returns whether the other node has removed the given local entry. */
    boolean hasRemoved(ReplicatedEntry mine) {
        return remote.versions().covers(mine.birth()) && !registrations.contains(mine.birth());
    }

    void end() {
        done = true;
    }

    boolean isDone() {
        return done;
    }
}
