package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.log.WaitRule;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A bounded queue of the commands that have not been sent to the database yet. Thread-safe. */
final class SubmissionQueue {
    /**
     * The maximum number of commands in one transaction. Larger transactions would hardly increase
     * the throughput. On an overloaded machine, they would also take so long that the database
     * would seem to hang.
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

    /** Adds a command, or refuses it if the queue is full. */
    void add(Submission one) {
        synchronized (this) {
            if (waiting.size() < max && (waiting.isEmpty() || bytes < bytesMax)) {
                waiting.addLast(one);
                bytes += one.command().bytes();
                return;
            }
        }
        one.refuse(new Fault.Busy(new Phrase("log"), max));
    }

    synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Puts commands back at the front of the queue, after {@link #take} has removed them. */
    synchronized void putBack(List<Submission> group) {
        for (Submission one : group.reversed()) {
            waiting.addFirst(one);
            bytes += one.command().bytes();
        }
    }

    /**
     * Takes the commands for one transaction from the queue. No two of these commands change the
     * same object.
     *
     * <p>Drops each command that has already been answered with an error. Its caller was told that
     * nothing changed, so the command must never be written.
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

    /** Refuses the commands for which {@code refusal} returns a fault. */
    void expire(Function<WaitRule.Wait, Optional<Fault>> refusal) {
        List<Runnable> answers = new ArrayList<>();
        synchronized (this) {
            for (var all = waiting.iterator(); all.hasNext(); ) {
                Submission one = all.next();
                Optional<Fault> fault = refusal.apply(one.waiting());
                if (fault.isPresent()) {
                    all.remove();
                    bytes -= one.command().bytes();
                    answers.add(() -> one.refuse(fault.get()));
                }
            }
        }
        answers.forEach(Runnable::run);
    }

    /** Returns whether the command changes only this node's memory, and not the database. */
    static boolean isLocal(ConfigCommand command) {
        return command instanceof ConfigCommand.TrimHistory;
    }
}
