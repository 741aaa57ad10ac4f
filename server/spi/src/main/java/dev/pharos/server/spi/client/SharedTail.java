package dev.pharos.server.spi.client;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import org.jspecify.annotations.Nullable;

/**
 * The bytes with which the messages to many clients end. Each message has its own short head, such
 * as a request id. The tail is compressed only once, and gives a valid gzip stream with any head.
 * Decision 0049 explains why. Thread-safe.
 */
public final class SharedTail {
    /** Higher levels save little on lists of instances, and are much slower on other texts. */
    private static final int LEVEL = 4;

    private static final byte[] GZIP_HEADER = {0x1f, (byte) 0x8b, 8, 0, 0, 0, 0, 0, 0, -1};
    private static final int STORED_MAX_BYTES = 0xffff;

    /** CRC-32 keeps the coefficient of x^0 in the highest bit. */
    private static final int POLYNOMIAL = 0xedb88320;

    private static final int ONE = 1 << 31;

    private final byte[] bytes;
    private @Nullable Deflated deflated;

    /**
     * The compressed tail.
     *
     * @param shift the factor that moves the checksum of a head past the tail
     */
    @SuppressWarnings("ArrayRecordComponent") // These records are never compared.
    private record Deflated(byte[] blocks, int crc, int shift) {}

    /** A gzip stream in three parts. All messages share the middle part. */
    @SuppressWarnings("ArrayRecordComponent") // These records are never compared.
    public record Gzip(byte[] start, byte[] shared, byte[] end) {
        public int length() {
            return start.length + shared.length + end.length;
        }

        public byte[] joined() {
            return ByteBuffer.allocate(length()).put(start).put(shared).put(end).array();
        }
    }

    /** Takes the bytes without copying them. */
    public SharedTail(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns the bytes, which must not be changed. */
    public byte[] bytes() {
        return bytes;
    }

    /** Compresses the tail if that has not happened yet, and returns its compressed length. */
    public int compress() {
        return deflated().blocks().length;
    }

    /** Returns the gzip stream of a head and this tail. The head stays uncompressed. */
    public Gzip gzip(byte[] head) {
        Deflated tail = deflated();
        int blocks = Math.ceilDiv(head.length, STORED_MAX_BYTES);
        byte[] first = new byte[GZIP_HEADER.length + 5 * blocks + head.length];
        ByteBuffer start = writerOf(first).put(GZIP_HEADER);
        for (int from = 0; from < head.length; from += STORED_MAX_BYTES) {
            int length = Math.min(STORED_MAX_BYTES, head.length - from);
            start.put((byte) 0).putShort((short) length).putShort((short) ~length);
            start.put(head, from, length);
        }
        int crc = multiply(crc(head), tail.shift()) ^ tail.crc();
        byte[] end = new byte[8];
        writerOf(end).putInt(crc).putInt(head.length + bytes.length);
        return new Gzip(first, tail.blocks(), end);
    }

    private synchronized Deflated deflated() {
        if (deflated == null) {
            deflated = new Deflated(deflate(bytes), crc(bytes), shift(bytes.length));
        }
        return deflated;
    }

    private static byte[] deflate(byte[] plain) {
        try (Deflater deflater = new Deflater(LEVEL, true)) {
            deflater.setInput(plain);
            deflater.finish();
            var blocks = new ByteArrayOutputStream();
            byte[] part = new byte[16 << 10];
            while (!deflater.finished()) {
                blocks.write(part, 0, deflater.deflate(part));
            }
            return blocks.toByteArray();
        }
    }

    private static ByteBuffer writerOf(byte[] array) {
        return ByteBuffer.wrap(array).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static int crc(byte[] bytes) {
        CRC32 crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    /** Returns x^(8 * length) modulo the polynomial of CRC-32. */
    private static int shift(int length) {
        int result = ONE;
        int square = ONE >>> Byte.SIZE;
        for (int left = length; left > 0; left >>= 1) {
            result = (left & 1) == 0 ? result : multiply(result, square);
            square = multiply(square, square);
        }
        return result;
    }

    /** Multiplies two polynomials modulo the polynomial of CRC-32. */
    private static int multiply(int one, int other) {
        int product = 0;
        int term = other;
        for (int bit = ONE; bit != 0; bit >>>= 1) {
            product ^= (one & bit) == 0 ? 0 : term;
            term = (term >>> 1) ^ ((term & 1) == 0 ? 0 : POLYNOMIAL);
        }
        return product;
    }
}
