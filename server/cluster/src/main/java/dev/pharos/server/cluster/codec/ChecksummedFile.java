package dev.pharos.server.cluster.codec;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.spi.PhrasedException;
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
    public record Kind(Phrase name, long magic, int version, int oldest) {
        /** Creates a file type that can read only the current format version. */
        public Kind(Phrase name, long magic, int version) {
            this(name, magic, version, version);
        }
    }

    /** Passes the parts of a file to a consumer, in order. */
    public interface Content {
        void forEach(Consumer<byte[]> parts) throws IOException;
    }

    /**
     * Replaces the file atomically. If the process crashes, either the old or the new file remains.
     */
    public void replace(Content parts) throws IOException {
        AtomicFile.replace(file, next -> new ChecksummedFile(next, kind).write(parts));
    }

    /**
     * Writes the file with all parts that {@code parts} supplies. The caller must sync the file to
     * disk.
     */
    public void write(Content parts) throws IOException {
        try (DataOutputStream out =
                new DataOutputStream(
                        new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES))) {
            out.writeLong(kind.magic());
            out.writeInt(kind.version());
            int[] count = {0};
            parts.forEach(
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
            if (in.readLong() != kind.magic()) {
                throw new PhrasedException(
                        new Phrase("{file} is not a valid {kind} of Pharos")
                                .with("file", file)
                                .with("kind", kind.name()));
            }
            int version = in.readInt();
            if (version < kind.oldest() || version > kind.version()) {
                throw new PhrasedException(
                        new Phrase(
                                        "{file} has format version {version} (expected: {expected};"
                                                + " it was written by a newer release of Pharos)")
                                .with("file", file)
                                .with("version", version)
                                .with("expected", kind.version()));
            }
            readParts(in, parts);
        } catch (EOFException e) {
            throw new PhrasedException(
                    damagedAt(Files.size(file), new Phrase("the file ends too early")), e);
        }
    }

    private void readParts(DataInputStream in, Consumer<ByteBuffer> parts) throws IOException {
        long at = HEADER_BYTES;
        int count = 0;
        for (int length = in.readInt(); length != END; length = in.readInt()) {
            if (length <= 0) {
                throw damaged(
                        at,
                        new Phrase("part {part} has the invalid length {length}")
                                .with("part", count)
                                .with("length", length));
            }
            int checksum = in.readInt();
            byte[] part = in.readNBytes(length);
            if (part.length != length) {
                throw damaged(
                        at,
                        new Phrase("the file ends in the middle of part {part}")
                                .with("part", count));
            }
            if (checksum(part) != checksum) {
                throw damaged(
                        at,
                        new Phrase("the checksum of part {part} does not match")
                                .with("part", count));
            }
            try {
                parts.accept(ByteBuffer.wrap(part));
            } catch (CodecException e) {
                throw new PhrasedException(damagedAt(at, Phrase.messageOf(e)), e);
            }
            at += FRAME_BYTES + length;
            count++;
        }
        int promised = in.readInt();
        if (promised != count) {
            throw damaged(
                    at,
                    new Phrase("it has {count} of {promised} parts")
                            .with("count", count)
                            .with("promised", promised));
        }
    }

    private IOException damaged(long offset, Phrase problem) {
        return new PhrasedException(damagedAt(offset, problem));
    }

    private Phrase damagedAt(long offset, Phrase problem) {
        return new Phrase("{file} is damaged at byte {offset}: {problem}")
                .with("file", file)
                .with("offset", offset)
                .with("problem", problem);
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
