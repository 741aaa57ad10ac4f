package dev.pharos.core.memory;

import org.jspecify.annotations.Nullable;

/**
 * A cache that deduplicates equal immutable values, such as metadata that many instances have in
 * common. It only saves memory, and never changes a result.
 *
 * <p>The cache holds at most {@value #SIZE} values, and a new value may evict an older value.
 * Thread-safe.
 */
public final class SharedValues<T> {
    private static final int SIZE = 1 << 12;

    /**
     * The cached values, which are accessed without a lock. A thread may see a stale value. It
     * never sees a partly constructed value, because the fields of the values are final.
     */
    private final @Nullable Object[] known = new @Nullable Object[SIZE];

    /**
     * Returns an equal value from the cache. If the cache has no equal value, stores and returns
     * the argument.
     */
    public T share(T value) {
        int hash = value.hashCode();
        int place = (hash ^ hash >>> 16) & SIZE - 1;
        @SuppressWarnings("unchecked") // only this method stores values
        T earlier = (T) known[place];
        if (earlier != null && earlier.equals(value)) {
            return earlier;
        }
        known[place] = value;
        return value;
    }
}
