package dev.pharos.server.cluster.codec;

import dev.pharos.server.files.AtomicFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * A file that consists of parts. Each part has a checksum, so that missing or changed data is
 * detected.
 *
 * <p>The file begins with a magic number and a version. The parts follow, each with its length and
 * CRC32C. The file ends with the length -1 and the number of parts.
 */
public record ChecksummedFile(Path file, Kind kind) {
    private static final int END = -1;
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

    /** The size of the length and the checksum that precede each part. */
    private static final int FRAME_BYTES = 2 * Integer.BYTES;

    private static final int BUFFER_BYTES = 1 << 16;

    /**
     * A type of checksummed file.
     *
     * @param name the name of the type in messages
     * @param magic the number at the beginning of the file
     * @param version the format version that is written
     * @param oldest the oldest format version that can still be read
     */
    public record Kind(String name, long magic, int version, int oldest) {
        /** Creates a file type that can read only the current format version. */
        public Kind(String name, long magic, int version) {
            this(name, magic, version, version);
        }
    }

    /**
     * Replaces the file atomically. If the process crashes, either the old or the new file remains.
     */
    public void replace(Consumer<Consumer<byte[]>> parts) throws IOException {
        AtomicFile.replace(file, next -> new ChecksummedFile(next, kind).write(parts));
    }

    /**
     * Writes the file with all parts that {@code parts} supplies. The caller must sync the file to
     * disk.
     */
    public void write(Consumer<Consumer<byte[]>> parts) throws IOException {
        try (DataOutputStream out =
                new DataOutputStream(
                        new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES))) {
            out.writeLong(kind.magic());
            out.writeInt(kind.version());
            int[] count = {0};
            parts.accept(
                    part -> {
                        writePart(out, part);
                        count[0]++;
                    });
            out.writeInt(END);
            out.writeInt(count[0]);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static void writePart(DataOutputStream out, byte[] part) {
        try {
            out.writeInt(part.length);
            out.writeInt(checksum(part));
            out.write(part);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads the file, part by part.
     *
     * @throws IOException if the file is invalid. Its one-line message names the file, the position
     *     and the problem.
     */
    public void read(Consumer<ByteBuffer> parts) throws IOException {
        try (DataInputStream in =
                new DataInputStream(
                        new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
            expect(in.readLong() == kind.magic(), "is not a valid " + kind.name() + " of Pharos");
            int version = in.readInt();
            expect(
                    version >= kind.oldest() && version <= kind.version(),
                    "has format version "
                            + version
                            + " (expected: "
                            + kind.version()
                            + "; it was written by a newer release of Pharos)");
            readParts(in, parts);
        } catch (EOFException e) {
            throw new IOException(damagedAt(Files.size(file)) + "the file ends too early", e);
        }
    }

    private void readParts(DataInputStream in, Consumer<ByteBuffer> parts) throws IOException {
        long at = HEADER_BYTES;
        int count = 0;
        for (int length = in.readInt(); length != END; length = in.readInt()) {
            expectAt(at, length > 0, "part " + count + " has the invalid length " + length);
            int checksum = in.readInt();
            byte[] part = in.readNBytes(length);
            expectAt(at, part.length == length, "the file ends in the middle of part " + count);
            expectAt(
                    at,
                    checksum(part) == checksum,
                    "the checksum of part " + count + " does not match");
            try {
                parts.accept(ByteBuffer.wrap(part));
            } catch (CodecException e) {
                throw new IOException(damagedAt(at) + e.getMessage(), e);
            }
            at += FRAME_BYTES + length;
            count++;
        }
        int promised = in.readInt();
        expectAt(at, promised == count, "it has " + count + " of " + promised + " parts");
    }

    private void expectAt(long offset, boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(damagedAt(offset) + otherwise);
        }
    }

    private String damagedAt(long offset) {
        return file + " is damaged at byte " + offset + ": ";
    }

    private void expect(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException(file + " " + otherwise);
        }
    }

    /** Returns the CRC32C of the bytes. */
    public static int checksum(byte[] bytes) {
        return checksum(ByteBuffer.wrap(bytes));
    }

    /** Returns the CRC32C of the remaining bytes, and moves the buffer's position to its end. */
    public static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
