package dev.pharos.core.lock;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Right;

/**
 * A command that changes a lock. Lock commands carry no timestamps, so a wrong wall clock cannot
 * end a lease.
 */
public sealed interface LockCommand extends Command<LockOutcome> {
    @Override
    default Declaration declaration() {
        return new Declaration(
                FeatureLevel.BASE, new Right.Anyone(), Declaration.Audit.LOG_FILE, this::line);
    }

    private String line() {
        return switch (this) {
            case Acquire acquire -> "acquire lock=" + acquire.name();
            case Renew renew -> "renew lock=" + renew.name();
            case Unlock release -> "release lock=" + release.name();
            case CancelWait cancel -> "cancel wait lock=" + cancel.name();
            case Disconnect gone -> "cancel waits connection=" + gone.connection();
            case Expire expire -> "expire lock=" + expire.name();
        };
    }

    /**
     * Acquires a lock. If the lock is taken and {@code waits} is true, the claimant joins the
     * lock's queue instead.
     */
    record Acquire(LockName name, Claimant claimant, long millis, boolean waits)
            implements LockCommand {}

    /**
     * Restarts the lease of the current holder.
     *
     * @param isSettled whether the client's session is older than the client's request timeout. If
     *     so, the client no longer retries requests from its earlier sessions.
     */
    record Renew(LockName name, Claimant claimant, long millis, boolean isSettled)
            implements LockCommand {}

    /** Undoes one acquisition of the holder. */
    record Unlock(LockName name, Claimant claimant) implements LockCommand {}

    /** Removes the claimant from the queue of a lock. */
    record CancelWait(LockName name, Claimant claimant) implements LockCommand {}

    /**
     * Handles a closed client connection: removes its waiters from the queues of all locks. The
     * locks that the client holds are not released, because the client may still be working.
     */
    record Disconnect(long connection) implements LockCommand {}

    /**
     * Ends a lease that has timed out. A free lock is reserved for its first waiter, and this
     * command also ends such a reservation.
     *
     * @param number identifies the lease or the reservation. The command does nothing if the lock
     *     has a different number by now, for example after a renewal.
     */
    record Expire(LockName name, long number) implements LockCommand {}
}
