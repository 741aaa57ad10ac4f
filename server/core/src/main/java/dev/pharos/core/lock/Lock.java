package dev.pharos.core.lock;

import java.util.List;
import java.util.Optional;

/**
 * A lock that is held, or that clients are waiting for. When the holder releases it, the lock is
 * briefly reserved for the first waiting client.
 *
 * @param number identifies the current lease or reservation. The number changes each time the lock
 *     is acquired, renewed or reserved.
 */
public record Lock(LockName name, long number, Optional<Lease> lease, List<Claimant> waiters) {
    /** How long a free lock is reserved for its first waiter. Clients poll about every 2 s. */
    private static final long TURN_MILLIS = 3_000;

    public Lock {
        waiters = List.copyOf(waiters);
    }

    /**
     * Returns the duration of the current lease. If the lock has no holder, returns how long it is
     * reserved for the first waiter.
     */
    public long millis() {
        return lease.map(Lease::millis).orElse(TURN_MILLIS);
    }

    /**
     * Returns the waiter for whom the lock is reserved, or empty if the lock is held or has no
     * waiters.
     */
    public Optional<Claimant> next() {
        return lease.isPresent() ? Optional.empty() : waiters.stream().findFirst();
    }
}
