package dev.pharos.core.lock;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Right;
import java.util.function.Supplier;

/**
 * A command that changes a lock. Lock commands carry no timestamps, so a wrong wall clock cannot
 * end a lease.
 */
public sealed interface LockCommand extends Command<LockOutcome> {
    /**
     * Acquires a lock. If the lock is taken and {@code waits} is true, the claimant joins the
     * lock's queue instead.
     */
    record Acquire(LockName name, Claimant claimant, long millis, boolean waits)
            implements LockCommand {
        @Override
        public Declaration declaration() {
            return declared(() -> "acquire lock=" + name);
        }
    }

    /**
     * Restarts the lease of the current holder.
     *
     * @param isSettled whether the client's session is older than the client's request timeout. If
     *     so, the client no longer retries requests from its earlier sessions.
     */
    record Renew(LockName name, Claimant claimant, long millis, boolean isSettled)
            implements LockCommand {
        @Override
        public Declaration declaration() {
            return declared(() -> "renew lock=" + name);
        }
    }

    /** Undoes one acquisition of the holder. */
    record Release(LockName name, Claimant claimant) implements LockCommand {
        @Override
        public Declaration declaration() {
            return declared(() -> "release lock=" + name);
        }
    }

    /** Removes the claimant from the queue of a lock. */
    record CancelWait(LockName name, Claimant claimant) implements LockCommand {
        @Override
        public Declaration declaration() {
            return declared(() -> "cancel wait lock=" + name);
        }
    }

    /**
     * Handles a closed client connection: removes its waiters from the queues of all locks. The
     * locks that the client holds are not released, because the client may still be working.
     */
    record Disconnect(long connection) implements LockCommand {
        @Override
        public Declaration declaration() {
            return declared(() -> "cancel waits connection=" + connection);
        }
    }

    /**
     * Ends a lease that has timed out. A free lock is reserved for its first waiter, and this
     * command also ends such a reservation.
     *
     * @param number identifies the lease or the reservation. The command does nothing if the lock
     *     has a different number by now, for example after a renewal.
     */
    record Expire(LockName name, long number) implements LockCommand {
        @Override
        public Declaration declaration() {
            return declared(() -> "expire lock=" + name);
        }
    }

    private static Declaration declared(Supplier<String> line) {
        return new Declaration(
                FeatureLevel.LOCKS, new Right.Anyone(), Declaration.Audit.LOG_FILE, line);
    }
}
