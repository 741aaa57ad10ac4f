package dev.pharos.server.cluster.raft.storage;

import dev.pharos.core.model.Phrase;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * One segment file of the log. It contains a header, consecutive records, and then zeros up to its
 * end. Space for future records is filled with zeros in advance, because a sync takes half as long
 * if the file does not grow.
 *
 * <p>Only one thread may write. Any number of threads may read during an append, but no thread may
 * read during {@link #truncateAfter}.
 */
final class Segment implements Closeable {

    private final SegmentName name;
    private final Path path;
    private final Disk.OpenFile openFile;

    /** The offset of each record, followed by the offset at which the next record will begin. */
    private int[] offsets;

    /**
     * The number of records. An append updates this field last, so a thread that has read it can
     * safely read the first {@code count + 1} elements of {@link #offsets}.
     */
    private volatile int count;

    private long size;
    private boolean torn;

    private Segment(SegmentName name, Path path, Disk.OpenFile openFile, SegmentScanner scan)
            throws IOException {
        this.name = name;
        this.path = path;
        this.openFile = openFile;
        this.offsets = scan.offsets();
        this.count = scan.count();
        this.size = scan.size();
        this.torn = scan.isTorn();
    }

    /**
     * Creates a segment that has a header and no records. The file gets its final name only after
     * the header is synced.
     */
    static Segment create(Disk disk, SegmentName name) throws IOException {
        disk.replace(name.file(), name.header());
        return open(disk, name, Optional.empty(), (_, _) -> {});
    }

    static Segment open(
            Disk disk,
            SegmentName name,
            Optional<SegmentName> next,
            SegmentLog.RecordVisitor visitor)
            throws IOException {

        Path path = disk.folder().resolve(name.file());
        Disk.OpenFile openFile = disk.open(name.file());
        try {
            return new Segment(
                    name, path, openFile, SegmentScanner.of(openFile, path, name, next, visitor));
        } catch (IOException e) {
            openFile.close();
            throw e;
        }
    }

    SegmentName name() {
        return name;
    }

    Path path() {
        return path;
    }

    long firstIndex() {
        return name.firstIndex();
    }

    boolean isEmpty() {
        return count == 0;
    }

    /**
     * Returns the index of the last record, or the first index minus one if the segment is empty.
     */
    long lastIndex() {
        return name.firstIndex() + count - 1;
    }

    /** Returns the byte offset at which the last record ends. */
    long end() {
        return offsets[count];
    }

    /**
     * Writes a batch of records and syncs it.
     *
     * @throws LogException.Full if the disk is full. No part of the batch remains in the file then.
     */
    void append(List<byte[]> records, int reservedBytes) throws IOException {
        int grown = count + records.size();
        if (grown >= offsets.length) {
            offsets = Arrays.copyOf(offsets, Math.max(grown + 1, 2 * offsets.length));
        }
        ByteBuffer batch = encode(records, reservedBytes);
        size = Math.max(size, end() + batch.remaining());
        try {
            openFile.write(batch, end());
        } catch (LogException.Full e) {
            // Remove the partly written batch. If the next batch were shorter, the end of this
            // batch would remain in the file.
            truncate();
            throw e;
        }
        openFile.sync();
        count = grown;
    }

    private ByteBuffer encode(List<byte[]> records, int reservedBytes) {
        long bytes = records.stream().mapToLong(record -> RecordHeader.BYTES + record.length).sum();
        long until = end() + bytes;
        if (until > size) {
            until += reservedBytes - until % reservedBytes;
        }
        ByteBuffer batch = ByteBuffer.allocate(Math.toIntExact(until - end()));
        for (int place = 0; place < records.size(); place++) {
            byte[] record = records.get(place);
            batch.put(RecordHeader.encode(lastIndex() + 1 + place, place, record)).put(record);
            offsets[count + place + 1] = Math.toIntExact(end() + batch.position());
        }
        return batch.rewind();
    }

    /** Returns the record of this index, which must be in this segment. */
    byte[] read(long index) throws IOException {
        int place = Math.toIntExact(index - name.firstIndex());
        int from = offsets[place];
        ByteBuffer bytes = ByteBuffer.allocate(offsets[place + 1] - from);
        openFile.read(bytes, from);
        Optional<byte[]> record = RecordHeader.decode(bytes.flip(), index);
        if (record.isEmpty()) {
            throw new LogException.Damaged(
                    path, from, new Phrase("record {index} cannot be read").with("index", index));
        }
        return record.get();
    }

    /** Removes the records after this index, and syncs the change to disk. */
    void truncateAfter(long index) throws IOException {
        count = Math.toIntExact(index - name.firstIndex() + 1);
        truncate();
    }

    /**
     * Removes any data after the last valid record. A crash can leave such data behind during an
     * append or during {@link SegmentLog#truncateAfter}.
     *
     * @return whether there was anything to remove
     */
    boolean truncateTail() throws IOException {
        if (!torn) {
            return false;
        }
        truncate();
        torn = false;
        return true;
    }

    void sync() throws IOException {
        openFile.sync();
    }

    private void truncate() throws IOException {
        openFile.truncate(end());
        openFile.sync();
        size = end();
    }

    @Override
    public void close() throws IOException {
        openFile.close();
    }
}
