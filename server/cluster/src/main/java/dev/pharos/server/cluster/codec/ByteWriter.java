package dev.pharos.server.cluster.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes fields to a growing array. Numbers are big-endian. A text is written as its length,
 * followed by its UTF-8 bytes.
 */
public final class ByteWriter {
    private static final int FIRST_BYTES = 256;

    /** An ASCII text up to this length is written without a temporary array. */
    private static final int SHORT_TEXT = 64;

    private ByteBuffer bytes = ByteBuffer.allocate(FIRST_BYTES);
    private final List<Phrase> pendingCodes = new ArrayList<>();

    public void int8(int value) {
        room(1).put((byte) value);
    }

    public void flag(boolean value) {
        int8(value ? 1 : 0);
    }

    public void int32(int value) {
        room(Integer.BYTES).putInt(value);
    }

    public void int64(long value) {
        room(Long.BYTES).putLong(value);
    }

    public void float64(double value) {
        room(Double.BYTES).putDouble(value);
    }

    /** Writes a text. A lone surrogate, which UTF-8 cannot encode, becomes a question mark. */
    public void text(String value) {
        if (value.length() <= SHORT_TEXT && isAscii(value)) {
            ByteBuffer out = room(Integer.BYTES + value.length()).putInt(value.length());
            for (int i = 0; i < value.length(); i++) {
                out.put((byte) value.charAt(i));
            }
            return;
        }
        byte[] utf8 = value.getBytes(UTF_8);
        int32(utf8.length);
        room(utf8.length).put(utf8);
    }

    private static boolean isAscii(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (value.charAt(i) > Byte.MAX_VALUE) {
                return false;
            }
        }
        return true;
    }

    /** Appends the bytes that another writer has written. */
    public void append(ByteWriter other) {
        room(other.size()).put(other.bytes.array(), 0, other.size());
    }

    /** Writes the English text of a phrase. {@link #codes} adds its code later. */
    public void english(Phrase phrase) {
        text(phrase.english());
        pendingCodes.add(phrase);
    }

    /**
     * Writes the codes of all phrases that {@link #english} has written. Call this at the end of a
     * message.
     */
    public void codes() {
        each(pendingCodes, (_, phrase) -> text(phrase.encode()));
    }

    public <T> void optional(Optional<T> value, BiConsumer<ByteWriter, T> write) {
        flag(value.isPresent());
        value.ifPresent(present -> write.accept(this, present));
    }

    public <T> void each(Collection<T> values, BiConsumer<ByteWriter, T> write) {
        int32(values.size());
        values.forEach(value -> write.accept(this, value));
    }

    public void texts(Map<String, String> values) {
        map(values, ByteWriter::text, ByteWriter::text);
    }

    /** Returns the number of bytes written so far. */
    public int size() {
        return bytes.position();
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    /** Returns the written bytes, and empties this writer so that its buffer can be reused. */
    byte[] takeBytes() {
        byte[] taken = toBytes();
        bytes.clear();
        pendingCodes.clear();
        return taken;
    }

    private ByteBuffer room(int size) {
        if (bytes.remaining() < size) {
            int needed = Math.addExact(bytes.position(), size);
            int doubled = (int) Math.min(2L * bytes.capacity(), Integer.MAX_VALUE - 8);
            bytes = ByteBuffer.allocate(Math.max(needed, doubled)).put(bytes.flip());
        }
        return bytes;
    }

    /** Writes the number of entries, followed by the key and the value of each entry. */
    public <K, V> void map(
            Map<K, V> values, BiConsumer<ByteWriter, K> key, BiConsumer<ByteWriter, V> value) {
        int32(values.size());
        for (Map.Entry<K, V> entry : values.entrySet()) {
            key.accept(this, entry.getKey());
            value.accept(this, entry.getValue());
        }
    }

    /** Returns the bytes that {@code fields} writes. */
    public static byte[] encode(Consumer<ByteWriter> fields) {
        ByteWriter out = new ByteWriter();
        fields.accept(out);
        return out.toBytes();
    }

    /**
     * Returns one byte with the value {@code kind}, followed by the bytes that {@code fields}
     * writes.
     */
    public static byte[] encode(int kind, Consumer<ByteWriter> fields) {
        ByteWriter out = new ByteWriter();
        out.int8(kind);
        fields.accept(out);
        return out.toBytes();
    }
}
