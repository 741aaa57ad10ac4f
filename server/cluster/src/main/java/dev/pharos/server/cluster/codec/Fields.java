package dev.pharos.server.cluster.codec;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Reads or writes the fields of one value for its {@link Format}. Each call handles the next field,
 * and returns that field. The getter is called only for writing.
 */
public sealed interface Fields<T> {
    <V> V field(Function<? super T, V> getter, Format<V> format);

    /** Reads or writes the whole value with hand-written code. */
    T whole(BiConsumer<ByteWriter, T> write, Function<ByteReader, T> read);

    /** Reads or writes the codes of the earlier phrases. See {@link ByteWriter#codes}. */
    void codes();

    default String text(Function<? super T, String> getter) {
        return field(getter, Formats.TEXT);
    }

    default String word(Function<? super T, String> getter) {
        return field(getter, Formats.WORD);
    }

    default boolean flag(Function<? super T, Boolean> getter) {
        return field(getter, Formats.FLAG);
    }

    default int int32(Function<? super T, Integer> getter) {
        return field(getter, Formats.INT32);
    }

    default long int64(Function<? super T, Long> getter) {
        return field(getter, Formats.INT64);
    }

    default <E extends Enum<E>> E constant(Function<? super T, E> getter, Class<E> type) {
        return field(getter, Format.constant(type));
    }

    default <V> List<V> list(Function<? super T, List<V>> getter, Format<V> item) {
        return field(getter, Format.list(item));
    }

    default <V> Optional<V> optional(Function<? super T, Optional<V>> getter, Format<V> format) {
        return flag(value -> getter.apply(value).isPresent())
                ? Optional.of(field(value -> getter.apply(value).orElseThrow(), format))
                : Optional.empty();
    }

    /** Reads the fields from {@code in}. */
    record Reading<T>(ByteReader in) implements Fields<T> {
        @Override
        public <V> V field(Function<? super T, V> getter, Format<V> format) {
            return format.read(in);
        }

        @Override
        public T whole(BiConsumer<ByteWriter, T> write, Function<ByteReader, T> read) {
            return read.apply(in);
        }

        @Override
        public void codes() {
            in.codes();
        }
    }

    /** Writes the fields of {@code value} to {@code out}. */
    record Writing<T>(ByteWriter out, T value) implements Fields<T> {
        @Override
        public <V> V field(Function<? super T, V> getter, Format<V> format) {
            V field = getter.apply(value);
            format.write(out, field);
            return field;
        }

        @Override
        public T whole(BiConsumer<ByteWriter, T> write, Function<ByteReader, T> read) {
            write.accept(out, value);
            return value;
        }

        @Override
        public void codes() {
            out.codes();
        }
    }
}
