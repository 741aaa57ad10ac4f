package dev.pharos.server.cluster.raft.storage;

import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads a segment from beginning to end, and determines what follows its last complete record.
 * There are three cases:
 *
 * <ul>
 *   <li>Zeros follow. They are space that was reserved in advance.
 *   <li>An unfinished write follows (a torn tail). None of it was acknowledged.
 *   <li>A record of a later batch follows, in this file or in the next file. A batch is written
 *       only after all earlier batches are synced, so a synced record has been lost. The file is
 *       rejected as damaged.
 * </ul>
 */
final class SegmentScanner {
    private static final int WINDOW_BYTES = 256 << 10;

    private final Disk.OpenFile openFile;
    private final SegmentName name;
    private final SegmentLog.RecordVisitor visitor;
    private final long size;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowOffset;
    private int[] offsets = {SegmentName.HEADER_BYTES};
    private int count;

    private SegmentScanner(
            Disk.OpenFile openFile, SegmentName name, SegmentLog.RecordVisitor visitor)
            throws IOException {
        this.openFile = openFile;
        this.name = name;
        this.visitor = visitor;
        this.size = openFile.size();
    }

    /**
     * Reads all records of a segment.
     *
     * @param next the following segment file. If both files have a record with the same index, the
     *     record in the following file is the valid one.
     * @throws LogException.Damaged if the header does not match the file name, or a record is
     *     missing
     */
    static SegmentScanner of(
            Disk.OpenFile openFile,
            Path path,
            SegmentName name,
            Optional<SegmentName> next,
            SegmentLog.RecordVisitor visitor)
            throws IOException {

        SegmentScanner scan = new SegmentScanner(openFile, name, visitor);
        if (!scan.bytesAt(0, SegmentName.HEADER_BYTES).equals(name.header())) {
            throw new LogException.Damaged(
                    path,
                    0,
                    new Phrase("the file does not begin with a valid segment header of format 1"));
        }
        long limit = next.map(SegmentName::firstIndex).orElse(Long.MAX_VALUE);
        while (scan.nextIndex() < limit && scan.step()) {}
        Optional<Phrase> proof =
                next.filter(_ -> scan.nextIndex() < limit).map(SegmentName::file).map(Phrase::of);
        if (next.isEmpty()) {
            proof =
                    scan.findLaterBatch()
                            .map(
                                    header ->
                                            new Phrase("record {index}")
                                                    .with("index", header.index()));
        }
        if (proof.isPresent()) {
            Phrase problem =
                    new Phrase(
                                    "record {index} cannot be read, although later data is readable"
                                            + " ({proof})")
                            .with("index", scan.nextIndex())
                            .with("proof", proof.get());
            throw new LogException.Damaged(path, scan.end(), problem);
        }
        return scan;
    }

    int[] offsets() {
        return offsets;
    }

    int count() {
        return count;
    }

    long size() {
        return size;
    }

    /** Returns whether any non-zero bytes follow the last record. */
    boolean isTorn() throws IOException {
        for (long at = end(); at < size; at++) {
            if (bytesAt(at, 1).get() != 0) {
                return true;
            }
        }
        return false;
    }

    private long end() {
        return offsets[count];
    }

    private long nextIndex() {
        return name.firstIndex() + count;
    }

    private boolean step() throws IOException {
        Optional<RecordHeader> header = frameAt(end(), f -> f.index() == nextIndex());
        if (header.isEmpty()) {
            return false;
        }
        if (count + 1 == offsets.length) {
            offsets = Arrays.copyOf(offsets, Math.max(64, 2 * offsets.length));
        }
        int size = Math.toIntExact(header.get().size());
        offsets[count + 1] = Math.toIntExact(end() + size);
        ByteBuffer record =
                bytesAt(end(), size).slice(RecordHeader.BYTES, size - RecordHeader.BYTES);
        visitor.record(nextIndex(), record.asReadOnlyBuffer());
        count++;
        return true;
    }

    /**
     * Searches after the unreadable data for a valid record of a later batch. Finding such a record
     * proves that the file is damaged, because a batch is written only after all earlier batches
     * are safely on disk.
     */
    private Optional<RecordHeader> findLaterBatch() throws IOException {
        long indexMax = nextIndex() + (size - end()) / RecordHeader.BYTES;
        for (long at = end(); at < size; at++) {
            Optional<RecordHeader> header =
                    frameAt(at, f -> f.batchIndex() > nextIndex() && f.index() <= indexMax);
            if (header.isPresent()) {
                return header;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the header at this offset, if it matches {@code wanted} and its record is complete.
     */
    private Optional<RecordHeader> frameAt(long offset, Predicate<RecordHeader> wanted)
            throws IOException {
        ByteBuffer bytes = bytesAt(offset, RecordHeader.BYTES);
        if (bytes.remaining() < RecordHeader.BYTES) {
            return Optional.empty();
        }
        RecordHeader header = RecordHeader.peek(bytes);
        boolean plausible =
                header.length() >= 0
                        && header.place() >= 0
                        && header.size() <= size - offset
                        && wanted.test(header);
        return plausible && header.isWhole(bytesAt(offset, (int) header.size()))
                ? Optional.of(header)
                : Optional.empty();
    }

    /** Returns {@code length} bytes at the offset, or fewer bytes if the file ends earlier. */
    private ByteBuffer bytesAt(long offset, int length) throws IOException {
        int available = (int) Math.min(length, size - offset);
        if (offset < windowOffset || offset + available > windowOffset + window.limit()) {
            int wanted = (int) Math.min(Math.max(length, WINDOW_BYTES), size - offset);
            if (window.capacity() < wanted) {
                window = ByteBuffer.allocate(wanted);
            }
            openFile.read(window.clear().limit(wanted), offset);
            window.flip();
            windowOffset = offset;
        }
        return window.slice((int) (offset - windowOffset), available);
    }
}
