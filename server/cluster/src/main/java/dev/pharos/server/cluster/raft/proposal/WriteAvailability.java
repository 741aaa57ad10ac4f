package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether this node accepts durable writes, and why it refuses them. It covers only local
 * reasons such as a full disk, and not a missing leader.
 */
public final class WriteAvailability {
    private final Phrase place;
    private int withoutRoom;
    private @Nullable Fault full;
    private @Nullable Fault leaving;
    private @Nullable Fault end;
    private volatile @Nullable Fault refusal;

    /** Creates the instance for a standalone node. */
    public WriteAvailability() {
        this.place = Phrase.EMPTY;
    }

    /**
     * Creates the instance for a cluster node. Error messages include the node's name. A caller
     * that goes through a proxy or another node would otherwise not know which node has the
     * problem.
     */
    public WriteAvailability(String node) {
        this.place = new Phrase("node {node}: ").with("node", node);
    }

    /** Returns the reason why commands are refused, or null if they are accepted. */
    public @Nullable Fault refusal() {
        return refusal;
    }

    /**
     * Records that a component has run out of disk space, and refuses writes. If this is the first
     * such component, runs {@code first} before refusing writes.
     */
    public synchronized void diskFull(Fault fault, Runnable first) {
        full = named(fault);
        if (withoutRoom++ == 0) {
            first.run();
        }
        update();
    }

    /**
     * Records that a component has disk space again. When the last such component has recovered,
     * accepts writes again and then runs {@code last}.
     */
    public synchronized void spaceAvailable(Runnable last) {
        if (--withoutRoom == 0) {
            full = null;
            update();
            last.run();
        }
    }

    public synchronized boolean isFull() {
        return full != null;
    }

    /** Refuses new commands. Commands in flight continue. */
    public synchronized void stopAccepting(Fault fault) {
        leaving = named(fault);
        update();
    }

    /**
     * Returns whether the log has stopped permanently, so that commands in flight can no longer
     * complete.
     */
    public synchronized boolean isEnded() {
        return end != null;
    }

    /**
     * Refuses commands permanently. Only the reason from the first call is kept. Returns whether
     * this was the first call.
     */
    public synchronized boolean end(Fault fault) {
        if (end != null) {
            return false;
        }
        end = named(fault);
        update();
        return true;
    }

    private Fault named(Fault fault) {
        return fault instanceof Fault.Unavailable(Phrase cause, Phrase remedy)
                ? new Fault.Unavailable(place.plus(cause), remedy)
                : fault;
    }

    private void update() {
        if (end != null) {
            refusal = end;
        } else {
            refusal = leaving != null ? leaving : full;
        }
    }
}
