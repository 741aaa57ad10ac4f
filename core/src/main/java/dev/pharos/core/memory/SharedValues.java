package dev.pharos.core.memory;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Cache that lets equal immutable values be one object, such as the metadata that many instances
 * have. It changes only what takes memory, never a result.
 *
 * <p>Limit: {@value #SIZE} values; a new one replaces an older one. Thread: any.
 */
public final class SharedValues<T> {
    private static final int SIZE = 1 << 12;

    private final AtomicReferenceArray<T> known = new AtomicReferenceArray<>(SIZE);

    /** Returns an equal value that was seen before, or else this one. */
    public T share(T value) {
        int hash = value.hashCode();
        int place = (hash ^ hash >>> 16) & SIZE - 1;
        T earlier = known.getAcquire(place);
        if (value.equals(earlier)) {
            return earlier;
        }
        known.setRelease(place, value);
        return value;
    }
}
