package dev.pharos.server.spi.client;

import java.lang.ref.SoftReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * An immutable value with a cache of its serialized forms, so that the value is serialized only
 * once for many clients. The cache uses soft references, so the JVM can drop these forms when
 * memory is low.
 *
 * <p>At most {@value #ENCODINGS_MAX} forms are cached. Any further form is computed on every call.
 * Thread-safe.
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
     * Returns the cached encoding for {@code key}, or calls {@code encode} to create it.
     *
     * @param key identifies the encoder and its options. Use a private key class for each encoder.
     *     If two encoders had equal keys, one of them would get a cached result of the wrong type.
     */
    // each encoder has its own key class, so the cached result has the expected type
    @SuppressWarnings("unchecked")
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
