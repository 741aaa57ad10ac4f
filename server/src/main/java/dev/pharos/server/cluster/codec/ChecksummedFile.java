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
 * File that consists of parts with a checksum each, so that missing or changed data is noticed.
 * Format: magic number, version; parts, each with its length and CRC32C; a length of -1, and the
 * number of parts.
 */
public record ChecksummedFile(Path file, Kind kind) {
    private static final int END = -1;
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

    /** Size of length and checksum of a part. */
    private static final int FRAME_BYTES = 2 * Integer.BYTES;

    private static final int BUFFER_BYTES = 1 << 16;

    /**
     * Type of such a file.
     *
     * @param name name in messages
     * @param magic number at the beginning of the file
     * @param version version of the format of the parts that is written
     * @param oldest oldest version that is still read
     */
    public record Kind(String name, long magic, int version, int oldest) {
        /** Creates a type of which only the present version is read. */
        public Kind(String name, long magic, int version) {
            this(name, magic, version, version);
        }
    }

    /**
     * Replaces the file at once, so that a crash of the process leaves the old one or the new one.
     */
    public void replace(Consumer<Consumer<byte[]>> parts) throws IOException {
        AtomicFile.replace(file, next -> new ChecksummedFile(next, kind).write(parts));
    }

    /** Writes the file with all parts that {@code parts} hands over. The caller syncs it. */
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
     * @throws IOException with one line that names the file, the place and the fault
     */
    public void read(Consumer<ByteBuffer> parts) throws IOException {
        try (DataInputStream in =
                new DataInputStream(
                        new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES))) {
            expect(in.readLong() == kind.magic(), "is no " + kind.name() + " of Pharos");
            int version = in.readInt();
            expect(
                    version >= kind.oldest() && version <= kind.version(),
                    "has version "
                            + version
                            + " (expected: "
                            + kind.version()
                            + "; a newer Pharos has written it)");
            readParts(in, parts);
        } catch (EOFException e) {
            throw new IOException(damagedAt(Files.size(file)) + "it ends too early", e);
        }
    }

    private void readParts(DataInputStream in, Consumer<ByteBuffer> parts) throws IOException {
        long at = HEADER_BYTES;
        int count = 0;
        for (int length = in.readInt(); length != END; length = in.readInt()) {
            expectAt(at, length > 0, "part " + count + " has the length " + length);
            int checksum = in.readInt();
            byte[] part = in.readNBytes(length);
            expectAt(at, part.length == length, "it ends within part " + count);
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

    private static int checksum(byte[] part) {
        CRC32C crc = new CRC32C();
        crc.update(part);
        return (int) crc.getValue();
    }
}
