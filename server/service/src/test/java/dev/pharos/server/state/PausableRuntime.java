package dev.pharos.server.state;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.fixtures.ForwardingRuntime;
import dev.pharos.server.fixtures.RecordingPushChannel;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.runtime.SystemRuntime;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The real runtime, whose loops a test can suspend, and whose clock it can advance. */
public final class PausableRuntime extends ForwardingRuntime implements AutoCloseable {
    private final SystemRuntime real;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong leaptNanos = new AtomicLong();
    private volatile CountDownLatch gate = new CountDownLatch(0);

    public PausableRuntime() {
        this(new SystemRuntime((_, failure) -> failure.printStackTrace()));
    }

    private PausableRuntime(SystemRuntime real) {
        super(real);
        this.real = real;
    }

    /**
     * Blocks all threads that submit tasks to a loop, as a state machine does when it publishes.
     */
    public void hold() {
        gate = new CountDownLatch(1);
    }

    /**
     * Lets {@link #hold()} also block the writer of this state, which submits tasks only while a
     * client is subscribed.
     */
    public void includeWriter(NamingStateMachine naming) {
        naming.replica().onChange(_ -> pass());
    }

    /** As above, for the writer of configurations when it changes this one. */
    public void includeWriter(PushDispatcher dispatcher, ConfigKey key) {
        dispatcher.watch(key, new RecordingPushChannel());
    }

    public boolean isHeld() {
        return heldThreads() > 0;
    }

    public int heldThreads() {
        return gate.getCount() > 0 ? waiting.get() : 0;
    }

    public void release() {
        gate.countDown();
    }

    /** Advances the clock at once; timers are not affected. */
    public void leap(Duration time) {
        leaptNanos.addAndGet(time.toNanos());
    }

    @Override
    public Executor loop(String name) {
        Executor loop = real.loop(name);
        return task -> {
            pass();
            loop.execute(task);
        };
    }

    private void pass() {
        try {
            waiting.incrementAndGet();
            gate.await();
            waiting.decrementAndGet();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public long awakeNanos() {
        return nanos();
    }

    @Override
    public long nanos() {
        return real.nanos() + leaptNanos.get();
    }

    @Override
    public void close() {
        release();
        real.close();
    }
}
