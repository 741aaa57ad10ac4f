package dev.pharos.server.cluster.codec;

import dev.pharos.core.model.Invariant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * The binary format of a sealed type, such as the commands of a subject. A value begins with a
 * one-byte number, which selects the format of its fields. Never reuse a number.
 *
 * <p>Add all variants before other threads use the object.
 */
public final class Variants<T> {
    private final String unknown;
    private final List<Variant<? extends T>> all = new ArrayList<>();
    private final BitSet numbers = new BitSet();

    private record Variant<V>(int number, Class<V> type, Predicate<V> condition, Format<V> format) {
        boolean tryWrite(ByteWriter out, Object value) {
            if (!type.isInstance(value) || !condition.test(type.cast(value))) {
                return false;
            }
            out.int8(number);
            format.write(out, type.cast(value));
            return true;
        }
    }

    /** {@code unknown} is the text that precedes an unknown number in the error message. */
    public Variants(String unknown) {
        this.unknown = unknown;
    }

    public <V extends T> void add(int number, Class<V> type, Format<V> format) {
        addIf(number, type, _ -> true, format);
    }

    /**
     * Adds a variant for the values that meet a condition. A value is written with the first
     * variant that matches.
     */
    <V extends T> void addIf(int number, Class<V> type, Predicate<V> condition, Format<V> format) {
        Invariant.check(!numbers.get(number), "a codec uses each number once");
        all.add(new Variant<>(number, type, condition, format));
        numbers.set(number);
    }

    boolean has(int number) {
        return numbers.get(number);
    }

    public void write(ByteWriter out, T value) {
        for (Variant<? extends T> variant : all) {
            if (variant.tryWrite(out, value)) {
                return;
            }
        }
        throw new IllegalArgumentException("no codec is registered for " + value.getClass());
    }

    /** Reads the fields of a value whose number the caller has read. */
    public T read(int number, ByteReader in) {
        for (Variant<? extends T> variant : all) {
            if (variant.number == number) {
                return variant.format.read(in);
            }
        }
        throw in.broken(unknown + " " + number);
    }

    public Format<T> format() {
        return Format.of(this::write, in -> read(in.int8(), in));
    }
}
