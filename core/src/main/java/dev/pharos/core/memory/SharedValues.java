package dev.pharos.core.memory;

import org.jspecify.annotations.Nullable;

/**
 * Cache that lets equal immutable values be one object, such as the metadata that many instances
 * have. It changes only what takes memory, never a result.
 *
 * <p>Limit: {@value #SIZE} values; a new one replaces an older one. Thread: any.
 */
public final class SharedValues<T> {
    private static final int SIZE = 1 << 12;

    /**
     * Without a lock: a thread may see an older value, but never half of one, as its fields are
     * final.
     */
    private final @Nullable Object[] known = new @Nullable Object[SIZE];

    /** Returns an equal value that was seen before, or else this one. */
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
