package dev.pharos.server.service.lock;

import dev.pharos.core.lock.Lock;
import dev.pharos.core.lock.LockCommand;
import dev.pharos.core.lock.LockOutcome;
import dev.pharos.core.lock.LockView;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Enforces the time limits of locks while this node is the leader. A holder loses its lock when the
 * lease expires. The first waiter has only a limited time to take a lock that has become free.
 *
 * <p>Each time limit starts when this leader first sees it, and is measured on the monotonic clock.
 * So after a leader change, every lease gets its full duration again. Ticks run one at a time, and
 * only while locks exist.
 */
final class LeaseTimer {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseTimer.class);
    private static final Duration TICK = Duration.ofMillis(100);

    /**
     * The lease clock advances by at most this much in one tick. So a long pause of this process
     * does not expire leases, which clients could not renew during the pause.
     */
    private static final long TICK_MAX_MILLIS = 500;

    /**
     * How long to wait before the command that expires a lock is sent again, if the first command
     * had no effect.
     */
    private static final long REPEAT_MILLIS = 1_000;

    private final NodeRuntime runtime;
    private final Supplier<LockView> locks;
    private final CommandLog log;
    private final Supplier<OptionalLong> ledTerm;
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private final Map<Long, Deadline> byNumber = new ConcurrentHashMap<>();
    private final NavigableSet<Deadline> byTime =
            new TreeSet<>(
                    Comparator.comparingLong(Deadline::atMillis)
                            .thenComparingLong(one -> one.lock().number()));
    private LockView seen = LockView.EMPTY;
    private OptionalLong term = OptionalLong.empty();
    private long lastTickMillis;

    /**
     * The clock against which leases are measured. It counts the time since this timer was created,
     * except for long pauses of the process.
     */
    private final AtomicLong nowMillis = new AtomicLong();

    private volatile boolean closed;

    private record Deadline(long atMillis, Lock lock) {}

    /**
     * Creates a timer.
     *
     * @param ledTerm returns the current term if this node is the leader, and empty otherwise
     */
    LeaseTimer(
            NodeRuntime runtime,
            Supplier<LockView> locks,
            CommandLog log,
            Supplier<OptionalLong> ledTerm) {
        this.runtime = runtime;
        this.locks = locks;
        this.log = log;
        this.ledTerm = ledTerm;
        this.lastTickMillis = runtime.steadyMillis();
    }

    /** Schedules a tick if locks exist and no tick is scheduled yet. Any thread may call this. */
    void wake() {
        if (!closed && !locks.get().locks().isEmpty() && isRunning.compareAndSet(false, true)) {
            runtime.after(TICK, runtime.tasks(), this::tick);
        }
    }

    /**
     * Returns the time until a lock expires, or empty if this node is not timing the lock. Any
     * thread may call this.
     */
    OptionalLong remainingMillis(Lock lock) {
        Deadline deadline = byNumber.get(lock.number());
        return deadline == null
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, deadline.atMillis() - nowMillis.get()));
    }

    void close() {
        closed = true;
    }

    private void tick() {
        OptionalLong led = closed ? OptionalLong.empty() : ledTerm.get();
        if (!led.equals(term)) {
            term = led;
            follow(LockView.EMPTY);
        }
        // Read the locks first and the clock second. Otherwise a new lease could get a start time
        // that is too early, and would expire too soon.
        LockView view = locks.get();
        long steadyMillis = runtime.steadyMillis();
        nowMillis.addAndGet(Math.min(steadyMillis - lastTickMillis, TICK_MAX_MILLIS));
        lastTickMillis = steadyMillis;
        if (led.isPresent()) {
            follow(view);
            expireOverdue();
        }
        isRunning.set(false);
        wake();
    }

    private void follow(LockView view) {
        Map<Long, Deadline> former = new HashMap<>();
        seen.locks()
                .compare(
                        view.locks(),
                        (_, lock) -> former.put(lock.number(), byNumber.remove(lock.number())),
                        (_, lock) -> {
                            // Keep the old deadline if the lock's number is unchanged, which means
                            // that only its waiters have changed.
                            Deadline kept = former.remove(lock.number());
                            schedule(
                                    kept == null
                                            ? new Deadline(nowMillis.get() + lock.millis(), lock)
                                            : kept);
                        });
        former.values().forEach(byTime::remove);
        seen = view;
    }

    private void schedule(Deadline deadline) {
        byNumber.put(deadline.lock().number(), deadline);
        byTime.add(deadline);
    }

    private void expireOverdue() {
        while (!byTime.isEmpty() && byTime.first().atMillis() < nowMillis.get()) {
            Lock lock = byTime.removeFirst().lock();
            schedule(new Deadline(nowMillis.get() + REPEAT_MILLIS, lock));
            var expiry = new LockCommand.Expire(lock.name(), lock.number());
            var _ = log.append(expiry).thenAccept(outcome -> logExpiry(lock, outcome));
        }
    }

    private static void logExpiry(Lock lock, LockOutcome outcome) {
        if (outcome.denial().isEmpty() && lock.lease().isPresent()) {
            var lease = lock.lease().get();
            LOG.info(
                    "lease expired lock={} owner={} millis={}",
                    lock.name(),
                    lease.holder().owner(),
                    lease.millis());
        }
    }
}
