package dev.pharos.server.api.net;

import static org.awaitility.Awaitility.await;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Ticker;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * A virtual clock for event loops with real sockets. It runs like the real clock, and a test can
 * move it forward. A test sets the timeout that it checks to {@link #TIMEOUT}, and all other
 * timeouts to {@link #NEVER}.
 */
public final class LoopClock implements Ticker {
    /**
     * Longer than any wait of a test, so this timeout expires only when the test moves the clock.
     */
    public static final Duration TIMEOUT = Duration.ofMinutes(10);

    public static final Duration NEVER = Duration.ofDays(365);

    private final AtomicLong skippedNanos = new AtomicLong();
    private final EventLoops loops;

    public LoopClock(int threads) {
        loops = new EventLoops(new Group(threads));
    }

    public EventLoops loops() {
        return loops;
    }

    /**
     * Lets the loops finish their current work, moves the clock forward, and runs the due timers.
     */
    public void pass(Duration time) {
        runDueTimers();
        skippedNanos.addAndGet(time.toNanos());
        runDueTimers();
    }

    /** Moves the clock forward in steps of {@link #TIMEOUT} until a value meets the condition. */
    public <T> void passUntil(Callable<T> value, Predicate<T> condition) {
        await().until(
                        () -> {
                            pass(TIMEOUT);
                            return value.call();
                        },
                        condition);
    }

    /** Moves the clock forward in steps of {@link #TIMEOUT} until a blocking call returns. */
    public <T> T passDuring(Callable<T> call) {
        var task = new FutureTask<>(call);
        Thread.ofPlatform().daemon().start(task);
        passUntil(task::state, state -> state != FutureTask.State.RUNNING);
        if (task.state() == FutureTask.State.FAILED) {
            throw new AssertionError(task.exceptionNow());
        }
        return task.resultNow();
    }

    private void runDueTimers() {
        loops.group()
                .forEach(
                        loop -> loop.schedule(() -> {}, 0, TimeUnit.SECONDS).syncUninterruptibly());
    }

    /**
     * Netty subtracts this value from {@link System#nanoTime} to compute how long a loop may sleep.
     */
    @Override
    public long initialNanoTime() {
        return Ticker.systemTicker().initialNanoTime() - skippedNanos.get();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime() - initialNanoTime();
    }

    @Override
    public void sleep(long delay, TimeUnit unit) {
        skippedNanos.addAndGet(unit.toNanos(delay));
    }

    private final class Group extends MultiThreadIoEventLoopGroup {
        Group(int threads) {
            super(
                    threads,
                    new DefaultThreadFactory("pharos-loop", true),
                    NioIoHandler.newFactory());
        }

        @Override
        public Ticker ticker() {
            return LoopClock.this;
        }

        @Override
        protected IoEventLoop newChild(
                Executor executor, IoHandlerFactory handlers, Object... arguments) {
            return new SingleThreadIoEventLoop(this, executor, handlers) {
                @Override
                public Ticker ticker() {
                    return LoopClock.this;
                }
            };
        }
    }
}
