package dev.pharos.core.lock;

import dev.pharos.core.command.Subject;
import dev.pharos.core.lock.Lease.Certainty;
import dev.pharos.core.lock.LockCommand.Acquire;
import dev.pharos.core.lock.LockCommand.CancelWait;
import dev.pharos.core.lock.LockCommand.Disconnect;
import dev.pharos.core.lock.LockCommand.Expire;
import dev.pharos.core.lock.LockCommand.Renew;
import dev.pharos.core.lock.LockCommand.Unlock;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The state machine of all locks. When a request may have been retried or delayed, the state
 * machine is cautious and keeps the lock taken until the lease ends. Making other clients wait does
 * less harm than having two holders at the same time.
 *
 * <p>The state holds at most {@value #LOCKS_MAX} locks, {@value #QUEUE_MAX} waiters per lock, and
 * {@value #WAITERS_MAX} waiters in total.
 */
public final class LockState implements Subject.State<LockCommand, LockView> {
    public static final Subject<LockCommand, LockView> SUBJECT =
            new Subject<>("locks", LockCommand.class, LockState::new);

    static final int LOCKS_MAX = 10_000;
    static final int QUEUE_MAX = 1_000;
    static final int WAITERS_MAX = 10_000;

    private static final String TAKEN = "the lock is taken";
    private static final String NOT_HELD = "the caller does not hold the lock";
    private static final String UNCERTAIN =
            "the lock was not released, and stays taken until its lease ends. A lock or unlock"
                    + " request may have been retried or delayed, so the server cannot tell whether"
                    + " the client still needs the lock";

    private LockView view = LockView.EMPTY;

    @Override
    public LockView view() {
        return view;
    }

    @Override
    public void restore(LockView other) {
        view = other;
    }

    @Override
    public LockOutcome apply(LockCommand command) {
        return switch (command) {
            case Acquire acquire -> acquire(find(acquire.name()), acquire);
            case Renew renew -> renew(find(renew.name()), renew);
            case Unlock(LockName name, Claimant claimant) -> release(find(name), claimant);
            case CancelWait(LockName name, Claimant claimant) -> {
                dequeue(find(name), claimant::isSameOwner);
                yield LockOutcome.done(0);
            }
            case Disconnect(long connection) -> {
                for (Lock lock : view.locks().values()) {
                    dequeue(lock, waiter -> waiter.session().connection() == connection);
                }
                yield LockOutcome.done(0);
            }
            case Expire(LockName name, long number) -> expire(find(name), number);
        };
    }

    private Lock find(LockName name) {
        return view.locks().get(name).orElse(new Lock(name, 0, Optional.empty(), List.of()));
    }

    private LockOutcome acquire(Lock lock, Acquire acquire) {
        Claimant claimant = acquire.claimant();
        if (view.locks().size() >= LOCKS_MAX && view.locks().get(lock.name()).isEmpty()) {
            return LockOutcome.refused(
                    new Fault.TooLarge(
                            Phrase.inContext("limit", "locks"), LOCKS_MAX + 1, LOCKS_MAX));
        }
        if (isFreeFor(lock, claimant)) {
            Lease lease = new Lease(claimant, acquire.millis(), nextNumber(), 1, Certainty.EXACT);
            begin(lock, Optional.of(lease), without(lock.waiters(), claimant::isSameOwner));
            return LockOutcome.done(1);
        }
        // Without an owner name, the server cannot tell the threads of a client apart. So the lock
        // is not reentrant for such a client.
        boolean isReentrant =
                lock.name().type() == LockName.Type.REENTRANT && !claimant.owner().isEmpty();
        Optional<Lease> own = leaseOf(lock, claimant).filter(lease -> lease.count() > 0);
        if (isReentrant && own.isPresent()) {
            return reenter(lock, own.get(), acquire);
        }
        return acquire.waits() ? enqueue(lock, claimant) : LockOutcome.denied(TAKEN, -1);
    }

    private static boolean isFreeFor(Lock lock, Claimant claimant) {
        return lock.lease().isEmpty() && lock.next().map(claimant::isSameOwner).orElse(true);
    }

    /**
     * Lets the holder acquire the lock again. Within the same session, the hold count increases by
     * 1.
     *
     * <p>In a different session, the hold count is reset to 1, because the server cannot know the
     * client's own count. For example, the request may be a retry that was already counted. The
     * count of 1 also tells a client that has stopped renewing its lease to start renewing again.
     */
    private LockOutcome reenter(Lock lock, Lease lease, Acquire acquire) {
        boolean isSameSession = lease.holder().equals(acquire.claimant());
        int count = isSameSession ? lease.count() + 1 : 1;
        boolean isExact = isSameSession && lease.certainty() != Certainty.AT_LEAST;
        extend(
                lock,
                new Lease(
                        acquire.claimant(),
                        Math.max(lease.millis(), acquire.millis()),
                        nextNumber(),
                        count,
                        isExact ? Certainty.EXACT : Certainty.AT_LEAST));
        return LockOutcome.done(count);
    }

    /**
     * Adds the claimant to the queue. An owner that is already waiting keeps its place in the
     * queue. Its session is updated, so that notifications go to its current connection.
     */
    private LockOutcome enqueue(Lock lock, Claimant claimant) {
        List<Claimant> waiters = new ArrayList<>(lock.waiters());
        waiters.replaceAll(waiter -> waiter.isSameOwner(claimant) ? claimant : waiter);
        if (!waiters.contains(claimant)) {
            if (waiters.size() >= QUEUE_MAX) {
                return LockOutcome.refused(
                        new Fault.Busy(new Phrase("the queue of the lock"), QUEUE_MAX));
            }
            if (view.waiters() >= WAITERS_MAX) {
                return LockOutcome.refused(
                        new Fault.Busy(new Phrase("the combined queue of all locks"), WAITERS_MAX));
            }
            waiters.add(claimant);
        }
        view = view.with(new Lock(lock.name(), lock.number(), lock.lease(), waiters));
        return LockOutcome.denied(TAKEN, waiters.indexOf(claimant));
    }

    private LockOutcome renew(Lock lock, Renew renew) {
        Optional<Lease> own = leaseOf(lock, renew.claimant());
        if (own.isEmpty()) {
            return LockOutcome.denied(NOT_HELD, -1);
        }
        Lease lease = own.get();
        boolean moves = renew.isSettled() && !isLate(renew.claimant(), lease);
        extend(
                lock,
                new Lease(
                        moves ? renew.claimant() : lease.holder(),
                        Math.max(lease.millis(), renew.millis()),
                        lease.acquired(),
                        lease.count(),
                        lease.certainty()));
        return LockOutcome.done(lease.count());
    }

    private LockOutcome release(Lock lock, Claimant claimant) {
        Optional<Lease> own = leaseOf(lock, claimant);
        if (own.isEmpty()) {
            return LockOutcome.denied(NOT_HELD, -1);
        }
        Lease lease = own.get();
        if (lease.count() == 0 || isLate(claimant, lease)) {
            return LockOutcome.denied(UNCERTAIN, -1);
        }
        boolean isExact =
                switch (lease.certainty()) {
                    case EXACT -> true;
                    case RELEASED -> lease.holder().equals(claimant);
                    case AT_LEAST -> false;
                };
        int count = lease.count() - 1;
        if (count == 0 && isExact) {
            begin(lock, Optional.empty(), lock.waiters());
            return LockOutcome.done(0);
        }
        Certainty certainty = isExact ? Certainty.RELEASED : Certainty.AT_LEAST;
        extend(lock, new Lease(claimant, lease.millis(), lease.acquired(), count, certainty));
        // If the count is 0 here, the client's own count may still be higher, so freeing the lock
        // is not safe. Deny the release instead. The client then throws an exception and stops
        // renewing the lease, and the lock expires.
        return count == 0 ? LockOutcome.denied(UNCERTAIN, -1) : LockOutcome.done(count);
    }

    /**
     * Returns whether a request is late, which means that its session has already ended. A client
     * has only one session at a time, so a newer session ends all older sessions.
     *
     * <p>On the holder's connection, a request is late if its session is older than the holder's
     * session. On any other connection, a request is late if its session began before the holder
     * last acquired the lock.
     */
    private static boolean isLate(Claimant claimant, Lease lease) {
        Claimant.Session sender = claimant.session();
        Claimant.Session holder = lease.holder().session();
        return sender.connection() == holder.connection()
                ? sender.epoch() < holder.epoch()
                : sender.since() < lease.acquired();
    }

    private LockOutcome expire(Lock lock, long number) {
        if (lock.number() != number) {
            return LockOutcome.denied("the lease has already been renewed or ended", -1);
        }
        lock.next()
                .ifPresentOrElse(
                        waiter -> dequeue(lock, waiter::equals),
                        () -> begin(lock, Optional.empty(), lock.waiters()));
        return LockOutcome.done(0);
    }

    private void dequeue(Lock lock, Predicate<Claimant> leaves) {
        if (lock.next().filter(leaves).isPresent()) {
            begin(lock, Optional.empty(), without(lock.waiters(), leaves));
        } else if (lock.waiters().stream().anyMatch(leaves)) {
            List<Claimant> staying = without(lock.waiters(), leaves);
            view = view.with(new Lock(lock.name(), lock.number(), lock.lease(), staying));
        }
    }

    private void extend(Lock lock, Lease lease) {
        begin(lock, Optional.of(lease), lock.waiters());
    }

    /**
     * Sets the lease and the waiters of a lock. A lock without a lease is reserved for its first
     * waiter. The lock also gets a new number, which invalidates all pending {@link Expire}
     * commands for it.
     */
    private void begin(Lock lock, Optional<Lease> lease, List<Claimant> waiters) {
        view = view.with(new Lock(lock.name(), nextNumber(), lease, waiters));
    }

    private long nextNumber() {
        return view.lastNumber() + 1;
    }

    private static Optional<Lease> leaseOf(Lock lock, Claimant claimant) {
        return lock.lease().filter(lease -> lease.holder().isSameOwner(claimant));
    }

    private static List<Claimant> without(List<Claimant> waiters, Predicate<Claimant> leaves) {
        return waiters.stream().filter(leaves.negate()).toList();
    }
}
