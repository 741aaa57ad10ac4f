package dev.pharos.server.cluster.raft.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * File that says how far the log has reached at least, so that a segment which is missing, or
 * shorter than before, is noticed. It is written when a segment begins and when the log is cut at
 * either end, never for a batch; what came later may be torn.
 *
 * <p>Format: magic number (8 bytes), format version (4), era (4) and first index (8) of the last
 * segment, index of a record that has been synced (8), CRC32C of these (4); big-endian.
 *
 * @param segment last segment; if the log has a later file, that has no record
 * @param index index of a synced record; one less than the segment's first if there was none
 */
public record LogExtentFile(SegmentName segment, long index) {
    public static final String FILE = "reach";
    private static final String TEMPORARY = FILE + ".new";
    private static final int BYTES = 36;
    private static final long MAGIC = 0x5048_4152_4f53_5243L; // PHAROSRC
    private static final int FORMAT = 1;

    /**
     * Reads the file of this folder.
     *
     * @throws LogException.Damaged if it is not as it was written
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
                disk.folder().resolve(FILE), 0, "this is not the extent of a log, format 1");
    }

    /** Replaces the file, atomically. Durable on return. */
    void write(Disk disk) throws IOException {
        try (Disk.OpenFile openFile = disk.open(TEMPORARY)) {
            openFile.truncate(0);
            openFile.write(bytes(), 0);
            openFile.sync();
        }
        disk.rename(TEMPORARY, FILE);
    }

    private ByteBuffer bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        bytes.putLong(MAGIC).putInt(FORMAT);
        bytes.putInt(segment.era()).putLong(segment.firstIndex()).putLong(index);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.duplicate().flip());
        return bytes.putInt((int) checksum.getValue()).flip();
    }

    /**
     * Checks that the log has everything that this file knows of.
     *
     * @param segments segments of the newest era, in order
     */
    void require(Path folder, List<Segment> segments) throws LogException {
        Optional<Segment> last =
                segments.isEmpty() ? Optional.empty() : Optional.of(segments.getLast());
        if (last.filter(found -> found.name().era() > segment.era()).isPresent()) {
            return; // everything it knew of was given up by a reset
        }
        if (segments.stream().noneMatch(found -> found.name().equals(segment))) {
            throw new LogException.Damaged(
                    folder.resolve(segment.file()),
                    "is missing: the log reached record " + index + " at least");
        }
        if (last.isPresent() && last.get().lastIndex() < index) {
            throw new LogException.Damaged(
                    last.get().path(),
                    last.get().end(),
                    "record %d cannot be read, but the log reached record %d"
                            .formatted(last.get().lastIndex() + 1, index));
        }
    }
}
