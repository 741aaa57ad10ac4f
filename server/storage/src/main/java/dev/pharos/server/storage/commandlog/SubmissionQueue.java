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

    /** Returns whether {@link #take} would return a command. */
    synchronized boolean hasDue(long nowNanos) {
        Set<Object> held = new HashSet<>();
        return waiting.stream().anyMatch(one -> !isHeldBack(one, nowNanos, held));
    }

    /**
     * Returns whether a command waits for a locked row, or behind such a command. Adds its targets
     * to {@code held} in that case.
     */
    private static boolean isHeldBack(Submission one, long nowNanos, Set<Object> held) {
        boolean isHeld =
                !one.isDue(nowNanos)
                        || (!held.isEmpty() && one.targets().stream().anyMatch(held::contains));
        if (isHeld) {
            held.addAll(one.orderedTargets());
        }
        return isHeld;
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
     * same object. Commands that wait for a locked row stay in the queue.
     *
     * <p>Drops each command that has already been answered with an error. Its caller was told that
     * nothing changed, so the command must never be written.
     */
    synchronized List<Submission> take(long nowNanos) {
        List<Submission> group = new ArrayList<>();
        Set<Object> targets = new HashSet<>();
        Set<Object> held = new HashSet<>();
        long size = 0;
        for (var all = waiting.iterator();
                all.hasNext() && group.size() < GROUP_MAX && size < GROUP_BYTES_MAX; ) {
            Submission one = all.next();
            boolean isWanted = !one.reply().isDone();
            if (isWanted && isHeldBack(one, nowNanos, held)) {
                continue;
            }
            if (isWanted
                    && !group.isEmpty()
                    && (one.isAlone()
                            || group.getFirst().isAlone()
                            || one.targets().stream().anyMatch(targets::contains))) {
                break;
            }
            all.remove();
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

    /**
     * Refuses the commands for which {@code refusal} returns a fault.
     *
     * @param ofLockedRow is also asked about the commands that wait for a locked row
     */
    void expire(
            Function<WaitRule.Wait, Optional<Fault>> refusal,
            Function<WaitRule.Wait, Optional<Fault>> ofLockedRow) {
        Set<Object> locked = new HashSet<>();
        List<Runnable> answers = new ArrayList<>();
        synchronized (this) {
            for (var all = waiting.iterator(); all.hasNext(); ) {
                Submission one = all.next();
                Optional<Fault> fault = refusal.apply(one.waiting());
                if (one.retryNanos().isPresent()
                        || (!locked.isEmpty()
                                && one.targets().stream().anyMatch(locked::contains))) {
                    locked.addAll(one.retryNanos().isPresent() ? one.orderedTargets() : List.of());
                    fault = fault.or(() -> ofLockedRow.apply(one.waiting()));
                }
                Optional<Fault> answer = fault;
                if (answer.isPresent()) {
                    all.remove();
                    bytes -= one.command().bytes();
                    answers.add(() -> one.refuse(answer.get()));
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
