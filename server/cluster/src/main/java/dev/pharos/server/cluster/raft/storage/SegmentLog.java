package dev.pharos.server.cluster.raft.storage;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.spi.PhrasedException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log of consecutively numbered records, stored as segment files in one folder. A change is
 * safely on disk when its call returns. After a disk failure the log accepts no more changes, so
 * that an unsynced record is never acknowledged later. A full disk does not count as a disk
 * failure.
 *
 * <p>If a crash interrupts a call, its effect depends on the operation. An append may have stored
 * the first records of its batch. A truncation may be partly done. A reset is either complete or
 * has no effect.
 *
 * <p>Only one thread at a time makes changes, and any thread may read concurrently. These threads
 * must not be interrupted, because an interrupt closes the file channel.
 */
public final class SegmentLog implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentLog.class);

    private final Disk disk;
    private final SegmentLogSettings settings;

    /**
     * Readers hold the read lock. The write lock is held to add or remove segments, and to remove
     * records. No lock is held while a batch is synced.
     */
    private final ReadWriteLock structure = new ReentrantReadWriteLock();

    /** The segments, oldest first. The list is never empty once the log is open. */
    private final List<Segment> segments = new ArrayList<>();

    private boolean usable = true;
    private IOException failure =
            new PhrasedException(new Phrase("an earlier change to the log did not finish"));

    private SegmentLog(Disk disk, SegmentLogSettings settings) {
        this.disk = disk;
        this.settings = settings;
    }

    /**
     * Receives the records while a log is opened. This costs no extra reads, because opening checks
     * all records anyway.
     */
    public interface RecordVisitor {
        /**
         * Receives one record. Records come in no particular order. The buffer is valid only during
         * the call.
         */
        void record(long index, ByteBuffer bytes) throws IOException;
    }

    /**
     * Opens the log in this folder. If there is no log, it creates a log whose first record will
     * have index 1.
     *
     * @param syncs the histogram that records the duration of syncs
     * @throws LogException.Damaged if data that had been synced is missing
     */
    public static SegmentLog open(
            Path folder, SegmentLogSettings settings, Histogram syncs, RecordVisitor visitor)
            throws IOException {
        return open(FileDisk.at(folder, syncs), settings, visitor);
    }

    static SegmentLog open(Disk disk, SegmentLogSettings settings, RecordVisitor visitor)
            throws IOException {
        SegmentLog log = new SegmentLog(disk, settings);
        try {
            log.recover(visitor);
            return log;
        } catch (IOException e) {
            log.close();
            throw e;
        }
    }

    private void recover(RecordVisitor visitor) throws IOException {
        List<String> files = disk.names();
        List<SegmentName> names =
                files.stream().flatMap(f -> SegmentName.parse(f).stream()).sorted().toList();
        Optional<LogExtentFile> extent = LogExtentFile.read(disk, files);
        int era = names.isEmpty() ? 1 : names.getLast().era();
        Optional<SegmentName> next = Optional.empty();
        for (SegmentName name : names.reversed()) {
            if (name.era() == era) {
                segments.addFirst(Segment.open(disk, name, next, visitor));
                next = Optional.of(name);
            }
        }
        if (extent.isPresent()) {
            extent.get().require(disk.folder(), segments);
        } else {
            begin();
        }
        SegmentName last = segments.getLast().name();
        // Use compareTo, because the JVM generates a record's equals() at its first call, which
        // would add 15 ms to each start.
        if (extent.filter(known -> known.segment().compareTo(last) == 0).isEmpty()) {
            // The extent file does not name the last segment. The previous process stopped after it
            // had created the segment, but before it updated the file.
            writeExtent();
        }
        truncateTails();
        for (String file : files) {
            if (file.endsWith(Disk.TEMPORARY)
                    || SegmentName.parse(file).filter(name -> name.era() < era).isPresent()) {
                disk.delete(file);
            }
        }
    }

    /**
     * Starts a new, empty log. Called if the {@link LogExtentFile} does not exist. Fails if the
     * folder already contains records, because the file must then have been lost.
     */
    private void begin() throws IOException {
        SegmentName first = new SegmentName(1, 1);
        if (segments.isEmpty()) {
            segments.add(Segment.create(disk, first));
            return;
        }
        Segment only = segments.getLast();
        if (only.name().compareTo(first) != 0 || !only.isEmpty()) {
            throw new LogException.Damaged(
                    disk.folder().resolve(LogExtentFile.FILE),
                    new Phrase(
                            "is missing, although the Raft log exists. Without this file, Pharos"
                                    + " cannot check that the log is complete"));
        }
    }

    /**
     * Records in the {@link LogExtentFile} how far the log currently reaches, and syncs that file.
     */
    private void writeExtent() throws IOException {
        Segment last = segments.getLast();
        new LogExtentFile(last.name(), last.lastIndex()).write(disk);
    }

    private void truncateTails() throws IOException {
        Segment last = segments.getLast();
        for (Segment segment : segments) {
            if (segment.truncateTail() && segment.equals(last)) {
                LOG.warn(
                        "removed an unfinished write from the end of the Raft log; that write was"
                                + " never confirmed to a client: file={} offset={} lastIndex={}",
                        last.path(),
                        last.end(),
                        last.lastIndex());
            }
        }
        last.sync(); // The previous process may have been killed before it synced its last write.
    }

    /**
     * Returns the index of the oldest record. If the log is empty, it returns the index that the
     * next record will get.
     */
    public long firstIndex() {
        structure.readLock().lock();
        try {
            return segments.getFirst().firstIndex();
        } finally {
            structure.readLock().unlock();
        }
    }

    /**
     * Returns the index of the newest synced record, or the first index minus one if the log is
     * empty.
     */
    public long lastIndex() {
        structure.readLock().lock();
        try {
            return segments.getLast().lastIndex();
        } finally {
            structure.readLock().unlock();
        }
    }

    /**
     * Returns the record with this index, or empty if it does not exist, was removed, or is not
     * synced yet.
     *
     * @throws LogException.Damaged if the record is damaged
     */
    public Optional<byte[]> read(long index) throws IOException {
        structure.readLock().lock();
        try {
            for (Segment segment : segments.reversed()) {
                if (segment.firstIndex() <= index && index <= segment.lastIndex()) {
                    return Optional.of(segment.read(index));
                }
            }
            return Optional.empty();
        } finally {
            structure.readLock().unlock();
        }
    }

    /**
     * Appends records as one batch, with one write and one sync.
     *
     * @throws LogException.Full if the disk is full. The same batch may be retried.
     */
    public synchronized void append(List<byte[]> records) throws LogException {
        if (!records.isEmpty()) {
            change(() -> segmentFor(records).append(records, settings.reservedBytes()));
        }
    }

    private Segment segmentFor(List<byte[]> records) throws IOException {
        Segment last = segments.getLast();
        long bytes = records.stream().mapToLong(record -> RecordHeader.BYTES + record.length).sum();
        if (last.isEmpty() || last.end() + bytes <= settings.segmentBytes()) {
            return last;
        }
        return addSegment();
    }

    /**
     * Starts a new segment. Only whole segments can be deleted, so this allows the existing records
     * to be deleted later.
     */
    public synchronized void beginSegment() throws LogException {
        if (!segments.getLast().isEmpty()) {
            change(this::addSegment);
        }
    }

    private Segment addSegment() throws IOException {
        Segment last = segments.getLast();
        SegmentName next = new SegmentName(last.name().era(), last.lastIndex() + 1);
        Segment segment = create(next);
        structure.writeLock().lock();
        try {
            segments.add(segment);
        } finally {
            structure.writeLock().unlock();
        }
        return segment;
    }

    /**
     * Creates a new last segment. The segment's name is recorded in the {@link LogExtentFile}
     * before any record is written to the segment.
     */
    private Segment create(SegmentName name) throws IOException {
        Segment segment = Segment.create(disk, name);
        try {
            new LogExtentFile(name, name.firstIndex() - 1).write(disk);
            return segment;
        } catch (LogException.Full e) {
            segment.close();
            disk.delete(name.file());
            throw e;
        }
    }

    /**
     * Removes the records before this index. Only whole segments are deleted, so some of these
     * records may remain. If the index is after the last record, the log is emptied and the next
     * record gets this index.
     */
    public synchronized void truncateBefore(long index) throws LogException {
        if (index > lastIndex() && index > firstIndex()) {
            reset(index);
            return;
        }
        changeStructure(
                () -> {
                    while (segments.size() > 1 && segments.get(1).firstIndex() <= index) {
                        delete(segments.getFirst());
                    }
                    writeExtentIfSpace();
                });
    }

    /**
     * Updates the {@link LogExtentFile}, unless the disk is full. An outdated file is harmless: it
     * says only that the log reaches at least a certain index, and that is still true.
     */
    private void writeExtentIfSpace() throws IOException {
        try {
            writeExtent();
        } catch (LogException.Full e) {
            LOG.debug(
                    "could not update the file that records where the Raft log ends; the file keeps"
                            + " its previous content: {}",
                    e.getMessage());
        }
    }

    /**
     * Removes the records after this index.
     *
     * <p>Truncating a file is not atomic. To survive a crash, this method first creates a new
     * segment that starts at {@code index + 1}. The new segment hides the unwanted records in the
     * old segment. Only then is the old segment truncated.
     *
     * @throws LogException.Full if the disk is full. The call may be retried.
     */
    public synchronized void truncateAfter(long index) throws LogException {
        if (index >= lastIndex()) {
            return;
        }
        if (index < firstIndex()) {
            reset(index + 1);
            return;
        }
        changeStructure(
                () -> {
                    Segment last = segmentOf(index);
                    new LogExtentFile(last.name(), index).write(disk);
                    while (!segments.getLast().equals(last)) {
                        delete(segments.getLast());
                    }
                    if (last.lastIndex() > index) {
                        segments.add(create(new SegmentName(last.name().era(), index + 1)));
                        last.truncateAfter(index);
                    }
                });
    }

    private Segment segmentOf(long index) {
        Segment last = segments.getFirst();
        for (Segment segment : segments) {
            last = segment.firstIndex() <= index ? segment : last;
        }
        return last;
    }

    /**
     * Removes all records. The next record will get the given index.
     *
     * @throws LogException.Full if the disk is full. The call may be retried.
     */
    public synchronized void reset(long nextIndex) throws LogException {
        if (nextIndex < 1) {
            throw new IllegalArgumentException(
                    "nextIndex: " + nextIndex + " (expected: at least 1)");
        }
        changeStructure(
                () -> {
                    int era = segments.getLast().name().era() + 1;
                    segments.add(create(new SegmentName(era, nextIndex)));
                    while (segments.size() > 1) {
                        delete(segments.getFirst());
                    }
                });
    }

    private void delete(Segment segment) throws IOException {
        segments.remove(segment);
        segment.close();
        disk.delete(segment.name().file());
    }

    private interface Change {
        void run() throws IOException;
    }

    private void changeStructure(Change change) throws LogException {
        structure.writeLock().lock();
        try {
            change(change);
        } finally {
            structure.writeLock().unlock();
        }
    }

    /**
     * Runs a change of the log. If the change fails and may be half done, the log refuses all
     * further changes. This also applies if the failure is caused by a bug.
     */
    private void change(Change change) throws LogException {
        if (!usable) {
            throw new LogException.Failed(disk.folder(), failure);
        }
        usable = false;
        try {
            change.run();
            usable = true;
        } catch (LogException.Full e) {
            usable = true;
            throw e;
        } catch (IOException e) {
            failure = e;
            throw new LogException.Failed(disk.folder(), e);
        }
    }

    /** Closes the files. All records are kept, and any later change fails. */
    @Override
    public synchronized void close() throws IOException {
        structure.writeLock().lock();
        try {
            for (Segment segment : segments) {
                segment.close();
            }
        } finally {
            structure.writeLock().unlock();
        }
    }
}
