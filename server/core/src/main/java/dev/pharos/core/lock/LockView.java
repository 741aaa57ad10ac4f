package dev.pharos.core.lock;

import dev.pharos.core.memory.ImmutableTreeMap;

/**
 * An immutable view of all locks.
 *
 * @param lastNumber the highest {@link Lock#number} so far. Numbers are never reused.
 * @param waiters the total number of waiters for all locks
 */
public record LockView(ImmutableTreeMap<LockName, Lock> locks, long lastNumber, int waiters) {
    public static final LockView EMPTY = new LockView(ImmutableTreeMap.empty(), 0, 0);

    /**
     * Returns a copy in which this lock is updated. The lock is removed if it has no holder and no
     * waiters.
     */
    public LockView with(Lock lock) {
        int before = locks.get(lock.name()).map(one -> one.waiters().size()).orElse(0);
        boolean isUnused = lock.lease().isEmpty() && lock.waiters().isEmpty();
        return new LockView(
                isUnused ? locks.without(lock.name()) : locks.with(lock.name(), lock),
                Math.max(lastNumber, lock.number()),
                waiters - before + lock.waiters().size());
    }
}
