package dev.pharos.testkit.runner;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.DoubleSupplier;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Delays the start of a test class while the machine is busy, as {@code make -l} does. Classes that
 * mostly wait therefore run side by side, and classes that compute do not slow each other down.
 */
final class LoadLimit implements TestExecutionListener {
    private static final double BUSY = 0.85;

    /** The pause between two readings of the load. */
    private static final Duration SAMPLE = Duration.ofSeconds(1);

    private final int classesWhenBusy;
    private final DoubleSupplier loadSinceLastCall;
    private final ReentrantLock queue = new ReentrantLock(/* fair= */ true);
    private final AtomicInteger running = new AtomicInteger();

    LoadLimit(int classesWhenBusy, DoubleSupplier loadSinceLastCall) {
        this.classesWhenBusy = classesWhenBusy;
        this.loadSinceLastCall = loadSinceLastCall;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (Report.isClass(test)) {
            enter();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (Report.isClass(test)) {
            running.decrementAndGet();
        }
    }

    /** Blocks until another class may start. */
    void enter() {
        queue.lock();
        try {
            var _ = loadSinceLastCall.getAsDouble(); // Starts a new measurement.
            boolean isBusy = true;
            while (isBusy && running.get() >= classesWhenBusy) {
                LockSupport.parkNanos(SAMPLE.toNanos());
                isBusy = loadSinceLastCall.getAsDouble() >= BUSY;
            }
            running.incrementAndGet();
        } finally {
            queue.unlock();
        }
    }
}
