package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.model.Fault;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Bounded queue of commands that are not sent to the database yet. Thread: any. */
final class SubmissionQueue {
    /**
     * Commands in one transaction. More would save little, and their round trip on an overloaded
     * machine would take so long that the database seems to hang.
     */
    private static final int GROUP_MAX = 128;

    private static final long GROUP_BYTES_MAX = 1 << 20;

    private final int max;
    private final long bytesMax;
    private final Deque<Submission> waiting = new ArrayDeque<>();
    private long bytes;

    SubmissionQueue(int max, long bytesMax) {
        this.max = max;
        this.bytesMax = bytesMax;
    }

    /** Adds a command, or refuses it. */
    void add(Submission one) {
        synchronized (this) {
            if (waiting.size() < max && (waiting.isEmpty() || bytes < bytesMax)) {
                waiting.addLast(one);
                bytes += one.command().bytes();
                return;
            }
        }
        one.refuse(new Fault.Busy("log", max));
    }

    synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Puts back what {@link #take} returned, in front of the others. */
    synchronized void putBack(List<Submission> group) {
        for (Submission one : group.reversed()) {
            waiting.addFirst(one);
            bytes += one.command().bytes();
        }
    }

    /**
     * Takes commands for one transaction, in which each changes another object. Commands whose
     * caller no longer waits are dropped, since the caller was told that nothing was done.
     */
    synchronized List<Submission> take() {
        List<Submission> group = new ArrayList<>();
        Set<Object> targets = new HashSet<>();
        long size = 0;
        while (!waiting.isEmpty() && group.size() < GROUP_MAX && size < GROUP_BYTES_MAX) {
            Submission one = waiting.getFirst();
            boolean isWanted = !one.reply().isDone();
            if (isWanted && one.targets().stream().anyMatch(targets::contains)) {
                break;
            }
            waiting.removeFirst();
            long its = one.command().bytes();
            bytes -= its;
            if (isWanted) {
                group.add(one);
                targets.addAll(one.targets());
                size += its;
            }
        }
        return group;
    }

    /** Refuses all commands that wait. */
    void refuse(Fault fault) {
        List<Submission> all;
        synchronized (this) {
            all = List.copyOf(waiting);
            waiting.clear();
            bytes = 0;
        }
        all.forEach(one -> one.refuse(fault));
    }

    /** Returns whether {@code command} is a change of memory only. */
    static boolean isLocal(ConfigCommand command) {
        return command instanceof ConfigCommand.TrimHistory;
    }
}
