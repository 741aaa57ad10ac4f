package dev.pharos.server.spi.client;

import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Immutable value with a cache of its encodings, so that a view sent to many clients is encoded
 * once. Encodings are held by soft references, and are dropped first when memory is short.
 *
 * <p>Limit: {@value #ENCODINGS_MAX} encodings are cached; further ones are made anew each time.
 * Thread: any.
 */
public final class EncodedValue<T> {
    private static final int ENCODINGS_MAX = 16;

    private final T value;
    private final Map<Object, SoftReference<Object>> encodings = new ConcurrentHashMap<>(2);

    public EncodedValue(T value) {
        this.value = value;
    }

    public T value() {
        return value;
    }

    /**
     * Returns the encoding for {@code key}, which {@code encode} creates if it is not cached.
     *
     * @param key identifies encoder and variant; its class is private to the encoder, which
     *     guarantees the result type
     */
    @SuppressWarnings("unchecked") // a key class belongs to one encoder, with one result type
    public <F> F encoded(Object key, Function<T, F> encode) {
        SoftReference<Object> kept = encodings.get(key);
        Object known = kept == null ? null : kept.get();
        if (known == null) {
            known = encode.apply(value);
            if (kept != null || encodings.size() < ENCODINGS_MAX) {
                encodings.put(key, new SoftReference<>(known));
            }
        }
        return (F) known;
    }
}
