package dev.pharos.server.cluster.raft.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Segment file of the log: header, records without gaps, and zeros to its end. The file is filled
 * with zeros some way ahead of its records, as syncing data within a file takes half the time of
 * syncing a file that grows.
 *
 * <p>Thread: one writer; any number of readers during an append, none during {@link
 * #truncateAfter}.
 */
final class Segment implements Closeable {
    private static final String TEMPORARY = ".new";

    private final SegmentName name;
    private final Path path;
    private final Disk.OpenFile openFile;

    /** Offset of each record, and after the last one that of the next. */
    private int[] offsets;

    /**
     * Number of records. Written last, so that a thread that has read it may read as many offsets,
     * and one more.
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

    /** Creates a file with a header and no record. It gets its name when the header is durable. */
    static Segment create(Disk disk, SegmentName name) throws IOException {
        String unborn = name.file() + TEMPORARY;
        try (Disk.OpenFile openFile = disk.open(unborn)) {
            openFile.truncate(0);
            openFile.write(name.header(), 0);
            openFile.sync();
        }
        disk.rename(unborn, name.file());
        return open(disk, new SegmentScanner.Part(name, Optional.empty(), (_, _) -> {}));
    }

    static Segment open(Disk disk, SegmentScanner.Part part) throws IOException {
        SegmentName name = part.name();
        Path path = disk.folder().resolve(name.file());
        Disk.OpenFile openFile = disk.open(name.file());
        try {
            return new Segment(name, path, openFile, SegmentScanner.of(openFile, part, path));
        } catch (IOException e) {
            openFile.close();
            throw e;
        }
    }

    /** Returns whether the process ended while it created this file. */
    static boolean isTemporary(String file) {
        return file.endsWith(TEMPORARY);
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

    /** Returns the index of the last record; one less than the first index if there is none. */
    long lastIndex() {
        return name.firstIndex() + count - 1;
    }

    /** Returns where the last record ends. Unit: bytes. */
    long end() {
        return offsets[count];
    }

    /**
     * Writes a batch and syncs it.
     *
     * @throws LogException.Full if there is no disk space; then nothing of the batch is in the file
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
            truncate(); // else a shorter batch could leave the rest of this one behind it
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
            throw new LogException.Damaged(path, from, "record " + index + " cannot be read");
        }
        return record.get();
    }

    /** Removes the records after this index, durably. */
    void truncateAfter(long index) throws IOException {
        count = Math.toIntExact(index - name.firstIndex() + 1);
        truncate();
    }

    /**
     * Removes what follows the last record: the rest of a batch that was never synced, or records
     * that the next segment supersedes.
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
