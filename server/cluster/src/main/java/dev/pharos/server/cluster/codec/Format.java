package dev.pharos.server.cluster.codec;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The binary format of a value. A format names each field once, and serves for both reading and
 * writing. For example, this method is the format of an address:
 *
 * <pre>{@code
 * static NodeAddress address(Fields<NodeAddress> io) {
 *     return new NodeAddress(io.text(NodeAddress::host), io.int32(NodeAddress::port));
 * }
 * }</pre>
 *
 * <p>Writing runs the same method, so it builds a copy of the value and discards that copy. For
 * values that are hot or numerous, write the two directions by hand, and join them with {@link
 * #of}.
 */
public interface Format<T> {
    /** Passes each field to {@code io} in the order of the bytes, and returns the value. */
    T fields(Fields<T> io);

    default void write(ByteWriter out, T value) {
        var _ = fields(new Fields.Writing<>(out, value));
    }

    default T read(ByteReader in) {
        return fields(new Fields.Reading<>(in));
    }

    default byte[] encode(T value) {
        return ByteWriter.encode(out -> write(out, value));
    }

    /** Reads a value, and checks that no bytes remain. */
    default T decode(ByteBuffer bytes) {
        ByteReader in = new ByteReader(bytes);
        T value = read(in);
        in.end();
        return value;
    }

    /** Returns the format of a type that is stored as a value of this format. */
    default <U> Format<U> convert(Function<T, U> fromStored, Function<U, T> toStored) {
        return of(
                (out, value) -> write(out, toStored.apply(value)),
                in -> fromStored.apply(read(in)));
    }

    static <T> Format<T> of(BiConsumer<ByteWriter, T> write, Function<ByteReader, T> read) {
        return io -> io.whole(write, read);
    }

    static <T> Format<List<T>> list(Format<T> item) {
        return of((out, all) -> out.each(all, item::write), in -> in.each(item::read));
    }

    static <K extends Comparable<K>, V> Format<NavigableMap<K, V>> map(
            Format<K> key, Format<V> value) {
        return of(
                (out, all) -> out.map(all, key::write, value::write),
                in -> in.map(key::read, value::read));
    }

    static <K, V> Format<Map.Entry<K, V>> entry(Format<K> key, Format<V> value) {
        return io ->
                Map.entry(io.field(Map.Entry::getKey, key), io.field(Map.Entry::getValue, value));
    }

    /** Returns the format of an enum whose constants are stored by name. */
    static <E extends Enum<E>> Format<E> constant(Class<E> type) {
        return of((out, value) -> out.text(value.name()), in -> in.constant(type));
    }

    /** Like {@link #constant}, but reads a name from a newer release as {@code unknown}. */
    static <E extends Enum<E>> Format<E> constantOr(E unknown) {
        List<E> all = List.of(unknown.getDeclaringClass().getEnumConstants());
        return Formats.TEXT.convert(
                name ->
                        all.stream()
                                .filter(one -> one.name().equals(name))
                                .findAny()
                                .orElse(unknown),
                Enum::name);
    }
}
