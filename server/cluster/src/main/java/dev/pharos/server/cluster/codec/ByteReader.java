package dev.pharos.server.cluster.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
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
 * <p>Every method throws {@link CodecException} if the data ends in the middle of a field.
 */
public final class ByteReader {
    private final ByteBuffer bytes;
    private final @Nullable StringPool strings;
    private final List<Phrase> phrases = new ArrayList<>();

    public ByteReader(byte[] bytes) {
        this(ByteBuffer.wrap(bytes));
    }

    /**
     * Creates a reader for the remaining bytes of a buffer. The buffer must be backed by an array.
     * Its position is not changed.
     */
    public ByteReader(ByteBuffer bytes) {
        this(bytes, null);
    }

    /**
     * Creates a reader that reuses equal strings to save memory.
     *
     * @param strings the pool of strings that {@link #word} has read before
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
            throw broken("a flag with the value " + value + " (expected: 0 or 1)");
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

    /** Returns the size in bytes of the text that follows, without reading that text. */
    int nextSize() {
        return next(Integer.BYTES).getInt(bytes.position());
    }

    public String text() {
        int size = size("text");
        return new String(bytes.array(), pass(size), size, UTF_8);
    }

    /**
     * Reads a text that is likely to repeat, such as the name of a group. Equal texts share one
     * string if this reader has a pool.
     */
    public String word() {
        if (strings == null) {
            return text();
        }
        int size = size("text");
        return strings.text(bytes.array(), pass(size), size);
    }

    /**
     * Returns a phrase that shows {@code texts} until {@link #codes} has read its code from the end
     * of the message.
     */
    public Phrase untilCode(Phrase texts) {
        int index = phrases.size();
        phrases.add(texts);
        List<Phrase> all = phrases;
        return Phrase.computed(language -> language.text(all.get(index)));
    }

    /** Reads what {@link ByteWriter#codes} has written. */
    public void codes() {
        List<String> codes = each(ByteReader::text);
        for (int i = 0; i < Math.min(codes.size(), phrases.size()); i++) {
            phrases.set(i, Phrase.decode(codes.get(i)));
        }
    }

    /** Reads an enum constant that is stored by name. */
    public <E extends Enum<E>> E constant(Class<E> constants) {
        String name = word();
        try {
            return Enum.valueOf(constants, name);
        } catch (IllegalArgumentException _) {
            throw broken("an unknown " + constants.getSimpleName() + " named " + name);
        }
    }

    public <T> T read(Format<T> format) {
        return format.read(this);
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
        return map(ByteReader::word, ByteReader::word);
    }

    /** Reads a map that {@link ByteWriter#map} has written. */
    public <K extends Comparable<K>, V> NavigableMap<K, V> map(
            Function<ByteReader, K> key, Function<ByteReader, V> value) {
        int count = size("map");
        NavigableMap<K, V> values = new TreeMap<>();
        for (int i = 0; i < count; i++) {
            values.put(key.apply(this), value.apply(this));
        }
        return values;
    }

    /** Reads the format version of a message, and throws unless it is the expected version. */
    public void expectVersion(String what, int expected) {
        int version = int32();
        if (version != expected) {
            throw broken(
                    what + " with format version " + version + " (expected: " + expected + ")");
        }
    }

    /**
     * Reads a nested field, which is prefixed with its length, and returns a separate reader for
     * its content.
     */
    public ByteReader enclosed() {
        int size = size("field");
        ByteBuffer inner = bytes.slice(bytes.position(), size);
        pass(size);
        return new ByteReader(inner, strings);
    }

    /**
     * Returns whether unread bytes remain. Callers use this to detect fields that a newer version
     * has added at the end.
     */
    public boolean hasMore() {
        return bytes.hasRemaining();
    }

    /**
     * Checks that all bytes have been read.
     *
     * @throws CodecException if unread bytes remain
     */
    public void end() {
        if (bytes.hasRemaining()) {
            throw broken(bytes.remaining() + " unexpected bytes at the end");
        }
    }

    public CodecException broken(String what) {
        return new CodecException(
                "found " + what + " at byte " + bytes.position() + " of " + bytes.limit());
    }

    /**
     * Reads a length or a count. The value must not exceed the number of remaining bytes, because
     * each item needs at least one byte.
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

    /** Skips {@code size} bytes, and returns the array offset of the first skipped byte. */
    private int pass(int size) {
        int at = bytes.position();
        bytes.position(at + size);
        return bytes.arrayOffset() + at;
    }

    private ByteBuffer next(int size) {
        if (bytes.remaining() < size) {
            throw broken("the end of the data instead of " + size + " more bytes");
        }
        return bytes;
    }
}
