package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.core.model.Fault;
import org.jspecify.annotations.Nullable;

/**
 * State of durable writes on this node, independent of the leader: accepted, or refused with a
 * reason.
 */
public final class WriteAvailability {
    private final String place;
    private int withoutRoom;
    private @Nullable Fault full;
    private @Nullable Fault leaving;
    private @Nullable Fault end;
    private volatile @Nullable Fault refusal;

    /** Creates the state of a node that runs alone. */
    public WriteAvailability() {
        this.place = "";
    }

    /**
     * Creates the state of a cluster's node. Refusals name it, as callers may reach it through a
     * proxy or another node.
     */
    public WriteAvailability(String node) {
        this.place = "node " + node + ": ";
    }

    /** Returns the reason why commands are refused; null if they are accepted. */
    public @Nullable Fault refusal() {
        return refusal;
    }

    /**
     * Registers a writer that has no disk space. If it is the only one, {@code first} runs before
     * the refusal can be seen.
     */
    public synchronized void diskFull(Fault fault, Runnable first) {
        full = named(fault);
        if (withoutRoom++ == 0) {
            first.run();
        }
        update();
    }

    /**
     * Removes a writer that has disk space again. If it was the last one, {@code last} runs after
     * the refusal has ended.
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

    /** Refuses new commands, while those in flight go on. */
    public synchronized void stopAccepting(Fault fault) {
        leaving = named(fault);
        update();
    }

    /** Returns whether commands in flight can no longer complete. */
    public synchronized boolean isEnded() {
        return end != null;
    }

    /**
     * Refuses commands for good. The first reason is kept; returns whether this was the first call.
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
        return fault instanceof Fault.Unavailable(String cause, String remedy)
                ? new Fault.Unavailable(place + cause, remedy)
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
