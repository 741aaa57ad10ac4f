package dev.pharos.server.spi.log;

import dev.pharos.server.spi.NodeRuntime;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs the check of waiting requests on demand, so that an idle store needs no timer. Thread-safe.
 */
public final class WaitTimer {
    private final NodeRuntime runtime;
    private final Runnable check;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    public WaitTimer(NodeRuntime runtime, Runnable check) {
        this.runtime = runtime;
        this.check = check;
    }

    /** Runs the check once, within {@link WaitRule#CHECK}. */
    public void schedule() {
        if (!isScheduled.get() && isScheduled.compareAndSet(false, true)) {
            runtime.after(
                    WaitRule.CHECK,
                    runtime.tasks(),
                    () -> {
                        isScheduled.set(false);
                        check.run();
                    });
        }
    }
}
