package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Delays the next log entry while several callers write at the same time, so that more commands
 * share its disk syncs and its messages. Not thread-safe.
 *
 * <p>Only an entry with several commands causes a delay. If an entry has N commands, the next entry
 * first waits until that entry is applied, and then waits for N more commands. The reason is that
 * busy callers send their next command as soon as they get an answer.
 */
final class BatchDelay {
    /** How long to wait for the previous entry. A lost entry must not block later commands. */
    static final Duration ENTRY_MAX = Duration.ofMillis(25);

    /** How long to wait for the next commands of the callers that have just got their answers. */
    static final Duration CALLERS_MAX = Duration.ofMillis(5);

    private final NodeRuntime runtime;
    private final Runnable onTimeout;

    /** The number of waiting commands that ends the delay early. */
    private int expected;

    private long endNanos;
    private NodeRuntime.@Nullable Timer timer;

    /** Creates the instance. {@code onTimeout} runs when delayed commands must be sent. */
    BatchDelay(NodeRuntime runtime, Runnable onTimeout) {
        this.runtime = runtime;
        this.onTimeout = onTimeout;
    }

    void entrySent(int commands) {
        if (commands > 1) {
            begin(Integer.MAX_VALUE, ENTRY_MAX);
        }
    }

    /**
     * Records that an entry is applied or has failed.
     *
     * @param answered the number of commands in that entry
     * @param waiting the number of commands that wait for the next entry
     */
    void entryEnded(int answered, int waiting) {
        if (answered > 1) {
            begin(answered + waiting, CALLERS_MAX);
        }
    }

    private void begin(int commands, Duration longest) {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        expected = commands;
        endNanos = runtime.nanos() + longest.toNanos();
    }

    /**
     * Returns whether the next entry must still be delayed. If so, starts a timer. One timer for
     * each delay is enough, because timers never fire early.
     */
    boolean holds(int waiting) {
        long leftNanos = endNanos - runtime.nanos();
        if (waiting >= expected || leftNanos <= 0) {
            return false;
        }
        if (timer == null) {
            timer = runtime.after(Duration.ofNanos(leftNanos), runtime.tasks(), onTimeout);
        }
        return true;
    }
}
