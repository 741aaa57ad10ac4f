package dev.pharos.server.cluster.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads fields in the order in which {@link ByteWriter} has written them.
 *
 * <p>Fails: every method with {@link CodecException} if the bytes end within the field.
 */
public final class ByteReader {
    private final ByteBuffer bytes;
    private final @Nullable StringPool strings;

    public ByteReader(byte[] bytes) {
        this(ByteBuffer.wrap(bytes));
    }

    /** Creates a reader of the rest of a buffer, which has an array and keeps its position. */
    public ByteReader(ByteBuffer bytes) {
        this(bytes, null);
    }

    /**
     * Creates a reader that shares equal strings.
     *
     * @param strings strings that {@link #word} has read before
     */
    public ByteReader(ByteBuffer bytes, @Nullable StringPool strings) {
        this.bytes = bytes.slice();
        this.strings = strings;
    }

    public int int8() {
        return Byte.toUnsignedInt(next(1).get());
    }

    public boolean flag() {
        int value = int8();
        if (value > 1) {
            throw broken("a flag of " + value + " (expected: 0 or 1)");
        }
        return value == 1;
    }

    public int int32() {
        return next(Integer.BYTES).getInt();
    }

    public long int64() {
        return next(Long.BYTES).getLong();
    }

    public double float64() {
        return next(Double.BYTES).getDouble();
    }

    public String text() {
        int size = size("text");
        return new String(bytes.array(), pass(size), size, UTF_8);
    }

    /** Reads a text that often occurs again, such as the name of a group. */
    public String word() {
        if (strings == null) {
            return text();
        }
        int size = size("text");
        return strings.text(bytes.array(), pass(size), size);
    }

    /** Reads a constant by its name. */
    public <E extends Enum<E>> E constant(Class<E> constants) {
        String name = word();
        try {
            return Enum.valueOf(constants, name);
        } catch (IllegalArgumentException _) {
            throw broken("an unknown " + constants.getSimpleName());
        }
    }

    public <T> Optional<T> optional(Function<ByteReader, T> read) {
        return flag() ? Optional.of(read.apply(this)) : Optional.empty();
    }

    public <T> List<T> each(Function<ByteReader, T> read) {
        int count = size("list");
        List<T> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            values.add(read.apply(this));
        }
        return values;
    }

    public NavigableMap<String, String> texts() {
        int count = size("map");
        NavigableMap<String, String> values = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            String key = word();
            values.put(key, word());
        }
        return values;
    }

    /** Returns a reader of an enclosed field, and skips the field. */
    public ByteReader enclosed() {
        int size = size("field");
        ByteBuffer inner = bytes.slice(bytes.position(), size);
        pass(size);
        return new ByteReader(inner, strings);
    }

    /** Returns whether bytes are left: fields that a newer version has added at the end. */
    public boolean hasMore() {
        return bytes.hasRemaining();
    }

    /**
     * Checks that all bytes have been read.
     *
     * @throws CodecException if some are left
     */
    public void end() {
        if (bytes.hasRemaining()) {
            throw broken(bytes.remaining() + " bytes left over");
        }
    }

    public CodecException broken(String what) {
        return new CodecException(what + " at byte " + bytes.position() + " of " + bytes.limit());
    }

    /**
     * Reads a length or count. It cannot exceed the bytes that are left, as each item takes one at
     * least.
     */
    private int size(String what) {
        int size = int32();
        if (size < 0 || size > bytes.remaining()) {
            throw broken(
                    "a "
                            + what
                            + " of length "
                            + size
                            + " with "
                            + bytes.remaining()
                            + " bytes left");
        }
        return size;
    }

    /** Skips that many bytes; returns where they are in the array. */
    private int pass(int size) {
        int at = bytes.position();
        bytes.position(at + size);
        return bytes.arrayOffset() + at;
    }

    private ByteBuffer next(int size) {
        if (bytes.remaining() < size) {
            throw broken("the end, but " + size + " more bytes expected,");
        }
        return bytes;
    }
}
