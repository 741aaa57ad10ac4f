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
     * @param isSettled true if enough time has passed since the client's session began, so that no
     *     retry of a request from an earlier session can still arrive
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
     * Removes the waiters of a connection from all queues. The leases of the connection remain,
     * because their holders may still be working.
     */
    record Disconnect(long connection) implements LockCommand {
        @Override
        public Declaration declaration() {
            return declared(() -> "cancel waits connection=" + connection);
        }
    }

    /**
     * Ends the lease of a lock, or the reservation of the lock for its first waiter. Does nothing
     * if {@code number} is out of date, for example because the lease has been renewed.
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
