package dev.pharos.server.cluster.raft.proposal;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Delays the next log entry while several callers write at the same time, so that more commands
 * share its disk syncs and its messages. A single writer never waits. Not thread-safe.
 *
 * <p>The next entry first waits until the previous entry is applied. If the previous entry had
 * several commands, the next entry then waits for as many new commands. The reason is that busy
 * callers send their next command as soon as they have their answer.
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

    void entrySent() {
        begin(Integer.MAX_VALUE, ENTRY_MAX);
    }

    /**
     * Records that an entry is applied or has failed.
     *
     * @param answered the number of commands in that entry
     * @param waiting the number of commands that wait for the next entry
     */
    void entryEnded(int answered, int waiting) {
        begin(answered > 1 ? answered + waiting : 0, CALLERS_MAX);
    }

    private void begin(int commands, Duration longest) {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        expected = commands;
        endNanos = runtime.nanos() + longest.toNanos();
    }

    /** Returns whether the waiting commands must wait longer. If so, starts the timer. */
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
