package dev.pharos.server.cluster.raft.history;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.READ;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.cluster.raft.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A file with earlier versions of configurations. Each version is the body of one history row, and
 * the rows are numbered consecutively. The file contains a {@link HistoryFileHeader} and one record
 * for each row. When the file is sealed (closed for appending), an index is added at its end.
 *
 * <p>The index has the offset of each record (4 bytes each, 0 for a removed record), the number of
 * records (4 bytes) and a magic number (4 bytes), all big-endian. Thanks to the index, a sealed
 * file needs only one bit of memory for each row, and a damaged record does not affect other
 * records.
 *
 * <p>Only one thread at a time may change the file. Any thread may read it.
 */
final class HistoryBodyFile {
    private static final Pattern NAME = Pattern.compile("history-(\\d{18})");

    private static final int INDEX_MAGIC = 0x50484249; // "PHBI" in ASCII
    private static final int INDEX_END_BYTES = 2 * Integer.BYTES;
    private static final int RUN_BYTES = 128 << 10;
    private static final int OFFSETS_FIRST = 64;

    private final Disk disk;
    private final long first;

    /** The rows that are still needed. Bit 0 stands for the first row of the file. */
    private final BitSet live = new BitSet();

    private long liveBytes;
    private boolean wasCompactionTried;
    private long end;

    /**
     * The open file and the offsets of its records, or null once the file is sealed (closed for
     * appending).
     */
    private @Nullable OpenPart open;

    private record OpenPart(Disk.OpenFile openFile, IntBuffer offsets, int count) {
        /**
         * Returns a copy with one more record. Readers that hold the previous object do not see the
         * new record.
         */
        OpenPart with(int offset) {
            IntBuffer more = offsets;
            if (count == offsets.capacity()) {
                more = IntBuffer.allocate(2 * count).put(0, offsets, 0, count);
            }
            return new OpenPart(openFile, more.put(count, offset), count + 1);
        }
    }

    private HistoryBodyFile(Disk disk, long first, long end, @Nullable OpenPart open) {
        this.disk = disk;
        this.first = first;
        this.end = end;
        this.open = open;
    }

    /** Creates a file for new records. Its header is written together with the first record. */
    static HistoryBodyFile create(Disk disk, long first) throws IOException {
        Disk.OpenFile openFile = disk.open(name(first));
        return new HistoryBodyFile(
                disk, first, 0, new OpenPart(openFile, IntBuffer.allocate(OFFSETS_FIRST), 0));
    }

    /**
     * Opens a file that is sealed (closed for appending).
     *
     * @throws IOException if the file was written by a newer release of Pharos
     */
    static HistoryBodyFile sealed(Disk disk, long first) throws IOException {
        Path path = disk.folder().resolve(name(first));
        try (FileChannel channel = FileChannel.open(path, READ)) {
            HistoryFileHeader.check(path, read(channel, 0, HistoryFileHeader.BYTES), first);
            return new HistoryBodyFile(disk, first, channel.size(), null);
        }
    }

    /**
     * Extracts the number of a file's first history row from the file name. The result is empty if
     * the name is not the name of a history file.
     */
    static OptionalLong first(String name) {
        Matcher matcher = NAME.matcher(name);
        return matcher.matches()
                ? OptionalLong.of(Long.parseLong(matcher.group(1)))
                : OptionalLong.empty();
    }

    private static String name(long first) {
        return "history-%018d".formatted(first);
    }

    long first() {
        return first;
    }

    String name() {
        return name(first);
    }

    Path path() {
        return disk.folder().resolve(name());
    }

    /**
     * Returns the number that the next appended row must have. Call this only while the file is
     * open for appending.
     */
    synchronized long next() {
        return first + openPart().count;
    }

    /** Returns the byte offset at which the last record ends. */
    synchronized long end() {
        return end;
    }

    /** Appends either all of the records or none of them. They are not synced to disk. */
    void append(List<HistoryBodyRecord> records) throws IOException {
        OpenPart part = openPart();
        long at = end;
        if (at == 0) {
            part.openFile.write(HistoryFileHeader.of(first), 0);
            at = HistoryFileHeader.BYTES;
        }
        int size = records.stream().mapToInt(HistoryBodyRecord::size).reduce(0, Math::addExact);
        ByteBuffer batch = ByteBuffer.allocate(size);
        records.forEach(record -> batch.put(record.bytes().duplicate()));
        part.openFile.write(batch.flip(), at);
        for (HistoryBodyRecord record : records) {
            part = part.with(Math.toIntExact(at));
            at += record.size();
        }
        synchronized (this) {
            open = part;
            end = at;
        }
        records.forEach(record -> want(record.row()));
    }

    /** Seals the file by appending its index. No records can be appended afterwards. */
    void seal() throws IOException {
        OpenPart part = openPart();
        // Remove any partial index that a failed call of this method has left.
        part.openFile.truncate(end);
        part.openFile.write(index(part.offsets, part.count), end);
        part.openFile.close();
        synchronized (this) {
            open = null;
        }
    }

    void close() throws IOException {
        OpenPart part = open;
        if (part != null) {
            part.openFile.close();
        }
    }

    void delete() throws IOException {
        close();
        Files.deleteIfExists(path());
    }

    /** Marks the body of this row as needed, until {@link #forget} is called. */
    void want(HistoryRow row) {
        int place = place(row.number());
        if (!live.get(place)) {
            live.set(place);
            liveBytes += row.size();
        }
    }

    void forget(HistoryRow row) {
        int place = place(row.number());
        if (live.get(place)) {
            live.clear(place);
            liveBytes -= row.size();
            wasCompactionTried = false;
        }
    }

    boolean isWanted() {
        return !live.isEmpty();
    }

    /** Returns a number of bytes that is positive if more than half of the file is unused. */
    long unusedMinusUsed() {
        return end - 2 * liveBytes;
    }

    /**
     * Returns whether more than half of the file is unused. After a failed compaction, returns
     * false until another row is removed, so that a damaged file is not read again and again.
     */
    boolean isWorthCompacting() {
        return unusedMinusUsed() > 0 && !wasCompactionTried;
    }

    private int place(long number) {
        return Math.toIntExact(number - first);
    }

    /**
     * Returns the body of a row, or empty if this file does not contain it. Thread-safe.
     *
     * @throws IOException if the record is damaged
     */
    Optional<HistoryRow.Body> read(long number) throws IOException {
        try (FileChannel channel = FileChannel.open(path(), READ)) {
            long at = offset(number, channel);
            if (at == 0) {
                return Optional.empty();
            }
            int length = HistoryBodyRecord.length(read(channel, at, HistoryBodyRecord.FRAME_BYTES));
            if (length < 0 || length > channel.size() - at) {
                throw new IOException("no record begins at byte " + at);
            }
            ByteBuffer record = read(channel, at, HistoryBodyRecord.FRAME_BYTES + length);
            return Optional.of(HistoryBodyRecord.decode(record, number));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /**
     * Returns the offset of a row's record, or 0 if there is no record. A sealed file has these
     * offsets in an index at its end. {@code channel} can read that index even if it was opened
     * before the file was sealed.
     */
    private long offset(long number, FileChannel channel) throws IOException {
        long place = number - first;
        synchronized (this) {
            if (open != null) {
                return place < open.count ? open.offsets.get((int) place) : 0;
            }
        }
        int count = count(channel);
        long at = channel.size() - INDEX_END_BYTES - Integer.BYTES * (count - place);
        return place < count ? read(channel, at, Integer.BYTES).getInt(0) : 0;
    }

    private static int count(FileChannel channel) throws IOException {
        ByteBuffer ending = read(channel, channel.size() - INDEX_END_BYTES, INDEX_END_BYTES);
        int count = ending.getInt(0);
        long room = channel.size() - INDEX_END_BYTES - HistoryFileHeader.BYTES;
        if (ending.getInt(Integer.BYTES) != INDEX_MAGIC
                || count < 0
                || count > room / Integer.BYTES) {
            throw new IOException("the index at the end of the file is missing or invalid");
        }
        return count;
    }

    /** Rewrites a sealed file so that it contains only the records that are still needed. */
    HistoryBodyFile compact() throws IOException {
        wasCompactionTried = true;
        String unborn = name() + Disk.TEMPORARY;
        Files.deleteIfExists(disk.folder().resolve(unborn));
        long at = HistoryFileHeader.BYTES;
        try (FileChannel old = FileChannel.open(path(), READ);
                Disk.OpenFile openFile = disk.open(unborn)) {
            openFile.write(HistoryFileHeader.of(first), 0);
            IntBuffer oldOffsets = offsets(old);
            int count = oldOffsets.limit();
            IntBuffer offsets = IntBuffer.allocate(count);
            int place = live.nextSetBit(0);
            while (place >= 0 && place < count) {
                int last = lastOfRun(oldOffsets, place);
                long from = oldOffsets.get(place);
                if (from != 0) {
                    long lastAt = oldOffsets.get(last);
                    ByteBuffer frame = read(old, lastAt, HistoryBodyRecord.FRAME_BYTES);
                    int lastLength = HistoryBodyRecord.length(frame);
                    if (lastLength < 0) {
                        throw new IOException("no record begins at byte " + lastAt);
                    }
                    int length = (int) (lastAt - from) + HistoryBodyRecord.FRAME_BYTES + lastLength;
                    ByteBuffer run = read(old, from, length);
                    openFile.write(run, at);
                    for (int i = place; i <= last; i++) {
                        offsets.put(i, Math.toIntExact(at + oldOffsets.get(i) - from));
                    }
                    at += run.limit();
                }
                place = live.nextSetBit(last + 1);
            }
            openFile.write(index(offsets, count), at);
        }
        // Move only after closing, because Windows cannot replace an open file.
        Files.move(disk.folder().resolve(unborn), path(), ATOMIC_MOVE, REPLACE_EXISTING);
        HistoryBodyFile smaller = new HistoryBodyFile(disk, first, at, null);
        smaller.live.or(live);
        smaller.liveBytes = liveBytes;
        return smaller;
    }

    boolean hasIndex() {
        try (FileChannel channel = FileChannel.open(path(), READ)) {
            return count(channel) >= 0;
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns whether a sealed file still contains records that are no longer needed. */
    boolean hasForgotten() throws IOException {
        try (FileChannel channel = FileChannel.open(path(), READ)) {
            IntBuffer offsets = offsets(channel);
            return IntStream.range(0, offsets.limit())
                    .anyMatch(place -> offsets.get(place) != 0 && !live.get(place));
        }
    }

    /**
     * Rewrites a sealed file with new configuration contents in some records. If such a record is
     * damaged, it is dropped.
     *
     * <p>The records of removed history rows are kept, because a snapshot that is being written may
     * still need them.
     *
     * @param texts the new contents, by row number
     */
    void replace(Map<Long, String> texts) throws IOException {
        String unborn = name() + Disk.TEMPORARY;
        Files.deleteIfExists(disk.folder().resolve(unborn));
        long at = HistoryFileHeader.BYTES;
        try (FileChannel old = FileChannel.open(path(), READ);
                Disk.OpenFile openFile = disk.open(unborn)) {
            openFile.write(HistoryFileHeader.of(first), 0);
            IntBuffer oldOffsets = offsets(old);
            int count = oldOffsets.limit();
            IntBuffer offsets = IntBuffer.allocate(count);
            for (int place = 0; place < count; place++) {
                Optional<ByteBuffer> record =
                        copy(old, oldOffsets.get(place), first + place, texts);
                if (record.isPresent()) {
                    offsets.put(place, Math.toIntExact(at));
                    openFile.write(record.get(), at);
                    at += record.get().limit();
                }
            }
            openFile.write(index(offsets, count), at);
        }
        Files.move(disk.folder().resolve(unborn), path(), ATOMIC_MOVE, REPLACE_EXISTING);
        synchronized (this) {
            end = at;
        }
    }

    /**
     * Reads the record of the row {@code number} for copying. If {@code texts} has a new content
     * for this row, the returned record has the new content. The result is empty if the record is
     * missing or damaged.
     */
    private Optional<ByteBuffer> copy(
            FileChannel channel, long at, long number, Map<Long, String> texts) throws IOException {
        if (at <= 0 || at > channel.size() - HistoryBodyRecord.FRAME_BYTES) {
            return Optional.empty();
        }
        int length = HistoryBodyRecord.length(read(channel, at, HistoryBodyRecord.FRAME_BYTES));
        if (length < 0 || length > channel.size() - at - HistoryBodyRecord.FRAME_BYTES) {
            return Optional.empty();
        }
        ByteBuffer record = read(channel, at, HistoryBodyRecord.FRAME_BYTES + length);
        String text = texts.get(number);
        if (text == null) {
            return Optional.of(record);
        }
        try {
            HistoryRow.Body body = HistoryBodyRecord.decode(record, number);
            return Optional.of(
                    HistoryBodyRecord.encode(number, body.with(body.content().withText(text))));
        } catch (IOException | CodecException _) {
            return Optional.empty();
        }
    }

    private static IntBuffer offsets(FileChannel channel) throws IOException {
        int count = count(channel);
        long indexAt = channel.size() - INDEX_END_BYTES - (long) Integer.BYTES * count;
        return read(channel, indexAt, Integer.BYTES * count).asIntBuffer();
    }

    /**
     * Returns the position of the last record that can be copied in one block with the record at
     * position {@code place}. A block has only adjacent records that are still needed.
     */
    private int lastOfRun(IntBuffer offsets, int place) {
        int from = offsets.get(place);
        int last = place;
        while (from != 0
                && last + 1 < offsets.limit()
                && live.get(last + 1)
                && offsets.get(last + 1) > offsets.get(last)
                && offsets.get(last + 1) - from < RUN_BYTES) {
            last++;
        }
        return last;
    }

    private static ByteBuffer index(IntBuffer offsets, int count) {
        ByteBuffer index = ByteBuffer.allocate(Integer.BYTES * count + INDEX_END_BYTES);
        for (int i = 0; i < count; i++) {
            index.putInt(offsets.get(i));
        }
        return index.putInt(count).putInt(INDEX_MAGIC).flip();
    }

    private OpenPart openPart() {
        OpenPart now = open;
        if (now == null) {
            throw new IllegalStateException(name() + " is sealed, so no records can be appended");
        }
        return now;
    }

    private static ByteBuffer read(FileChannel channel, long at, int length) throws IOException {
        if (at < 0 || length < 0 || length > channel.size() - at) {
            throw new IOException(
                    "the file is too short to read " + length + " bytes at offset " + at);
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining() && channel.read(bytes, at + bytes.position()) >= 0) {}
        if (bytes.hasRemaining()) {
            throw new IOException(
                    "the file ended while reading " + length + " bytes at offset " + at);
        }
        return bytes.flip();
    }
}
