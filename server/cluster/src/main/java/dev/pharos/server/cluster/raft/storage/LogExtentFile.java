package dev.pharos.server.cluster.raft.storage;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A file that records a lower bound for the end of the Raft log. It is used to detect data loss: if
 * the log ends earlier, a segment file is missing or was shortened.
 *
 * <p>The file is updated only when a new segment begins or the log is truncated. The loss of
 * records that were appended after the last update is not detected.
 *
 * <p>The file contains these big-endian fields: a magic number (8 bytes), the format version (4
 * bytes), the era (4 bytes, see {@link SegmentName}) and the first index (8 bytes) of the last
 * segment, the index of a synced record (8 bytes), and a CRC32C of these fields (4 bytes).
 *
 * @param segment the last segment. If a later segment file exists, it has no records.
 * @param index the index of a synced record, or the segment's first index minus one if the segment
 *     was empty
 */
public record LogExtentFile(SegmentName segment, long index) {
    public static final String FILE = "reach";
    private static final int BYTES = 36;
    private static final long MAGIC = 0x5048_4152_4f53_5243L; // "PHAROSRC" in ASCII
    private static final int FORMAT = 1;

    /**
     * Reads the extent file, if the folder has one.
     *
     * @throws LogException.Damaged if the file is damaged
     */
    static Optional<LogExtentFile> read(Disk disk, List<String> files) throws IOException {
        if (!files.contains(FILE)) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        try (Disk.OpenFile openFile = disk.open(FILE)) {
            openFile.read(bytes.limit((int) Math.min(BYTES, openFile.size())), 0);
        }
        bytes.rewind();
        if (bytes.limit() == BYTES) {
            LogExtentFile extent =
                    new LogExtentFile(
                            new SegmentName(bytes.getInt(12), bytes.getLong(16)),
                            bytes.getLong(24));
            if (bytes.equals(extent.bytes())) {
                return Optional.of(extent);
            }
        }
        throw new LogException.Damaged(
                disk.folder().resolve(FILE),
                0,
                new Phrase("it is not a valid log extent file of format 1"));
    }

    /** Replaces the file atomically, and syncs it to disk. */
    void write(Disk disk) throws IOException {
        disk.replace(FILE, bytes());
    }

    private ByteBuffer bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        bytes.putLong(MAGIC).putInt(FORMAT);
        bytes.putInt(segment.era()).putLong(segment.firstIndex()).putLong(index);
        return bytes.putInt(ChecksummedFile.checksum(bytes.duplicate().flip())).flip();
    }

    /**
     * Checks that the log reaches at least as far as this file says.
     *
     * @param segments the segments that were created since the log was last reset, in order
     */
    void require(Path folder, List<Segment> segments) throws LogException {
        Optional<Segment> last =
                segments.isEmpty() ? Optional.empty() : Optional.of(segments.getLast());
        if (last.filter(found -> found.name().era() > segment.era()).isPresent()) {
            return; // The log was reset after this file was written, so the file is obsolete.
        }
        if (segments.stream().noneMatch(found -> found.name().equals(segment))) {
            throw new LogException.Damaged(
                    folder.resolve(segment.file()),
                    new Phrase("is missing: the log reached record {index} or later")
                            .with("index", index));
        }
        if (last.isPresent() && last.get().lastIndex() < index) {
            throw new LogException.Damaged(
                    last.get().path(),
                    last.get().end(),
                    new Phrase(
                                    "record {unreadable} cannot be read, but the log reached record"
                                            + " {index}")
                            .with("unreadable", last.get().lastIndex() + 1)
                            .with("index", index));
        }
    }
}
