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
 * File with the bodies of history rows that have successive numbers: {@link HistoryFileHeader},
 * records, and an index once the file is sealed. Index: offset of each record (4 bytes each; 0:
 * removed), number of records (4), magic number (4); big-endian. So a sealed file takes no memory
 * but a bit for each row, and damage to one record is limited to that one.
 *
 * <p>Thread: one at a time changes, any reads.
 */
final class HistoryBodyFile {
    private static final Pattern NAME = Pattern.compile("history-(\\d{18})");
    private static final String TEMPORARY = ".new";
    private static final int INDEX_MAGIC = 0x50484249; // PHBI
    private static final int INDEX_END_BYTES = 2 * Integer.BYTES;
    private static final int RUN_BYTES = 128 << 10;
    private static final int OFFSETS_FIRST = 64;

    private final Disk disk;
    private final long first;

    /** Rows that are still wanted, by their distance from the first one. */
    private final BitSet live = new BitSet();

    private long liveBytes;
    private long end;

    /** Present until the file is sealed. */
    private @Nullable OpenPart open;

    private record OpenPart(Disk.OpenFile openFile, IntBuffer offsets, int count) {
        /** Returns the same part with one more record. Readers of the old one do not see it. */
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

    /** Creates a file for new records. Its header is written with the first of them. */
    static HistoryBodyFile create(Disk disk, long first) throws IOException {
        Disk.OpenFile openFile = disk.open(name(first));
        return new HistoryBodyFile(
                disk, first, 0, new OpenPart(openFile, IntBuffer.allocate(OFFSETS_FIRST), 0));
    }

    /**
     * Opens a sealed file.
     *
     * @throws IOException if a newer Pharos has written it
     */
    static HistoryBodyFile sealed(Disk disk, long first) throws IOException {
        Path path = disk.folder().resolve(name(first));
        try (FileChannel channel = FileChannel.open(path, READ)) {
            HistoryFileHeader.check(path, read(channel, 0, HistoryFileHeader.BYTES), first);
            return new HistoryBodyFile(disk, first, channel.size(), null);
        }
    }

    /**
     * Returns the number of the first row in a file of this name; empty if it is not such a file.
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

    /** Returns the number that the next row must have. Only before the file is sealed. */
    synchronized long next() {
        return first + openPart().count;
    }

    /** Returns where the last record ends. Unit: bytes. */
    synchronized long end() {
        return end;
    }

    /** Appends all records or none. They are not synced. */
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

    /** Ends the file with its index; it does not change afterwards. */
    void seal() throws IOException {
        OpenPart part = openPart();
        part.openFile.truncate(end); // a failed attempt may have left part of an index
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

    /** Marks the body of this row as wanted, until {@link #forget}. */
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
        }
    }

    boolean isWanted() {
        return !live.isEmpty();
    }

    /** Returns whether more than half of the file is no longer wanted. */
    boolean isSparse() {
        return 2 * liveBytes < end;
    }

    private int place(long number) {
        return Math.toIntExact(number - first);
    }

    /**
     * Returns the body of a row; empty if it is not in this file, or not any more. Thread: any.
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
     * Returns where the record of a row begins. The channel was opened before, so if the file has
     * been sealed meanwhile, the index is in it.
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
            throw new IOException("it does not end with an index");
        }
        return count;
    }

    /** Replaces a sealed file by one that has only its wanted records. */
    HistoryBodyFile compact() throws IOException {
        String unborn = name() + TEMPORARY;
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
                    int lastLength =
                            HistoryBodyRecord.length(
                                    read(old, lastAt, HistoryBodyRecord.FRAME_BYTES));
                    if (lastLength < 0) {
                        throw new IOException("no record begins at byte " + lastAt);
                    }
                    ByteBuffer run =
                            read(
                                    old,
                                    from,
                                    (int) (lastAt - from)
                                            + HistoryBodyRecord.FRAME_BYTES
                                            + lastLength);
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
        // Only now, because Windows does not replace an open file.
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

    /** Returns whether a sealed file still has records that are no longer wanted. */
    boolean hasForgotten() throws IOException {
        try (FileChannel channel = FileChannel.open(path(), READ)) {
            IntBuffer offsets = offsets(channel);
            return IntStream.range(0, offsets.limit())
                    .anyMatch(place -> offsets.get(place) != 0 && !live.get(place));
        }
    }

    /**
     * Gives some records of a sealed file other texts. Forgotten records stay, since a snapshot
     * that is under way may need them; a damaged one that gets a text is dropped.
     */
    void replace(Map<Long, String> texts) throws IOException {
        String unborn = name() + TEMPORARY;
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
                    long from = at;
                    at += record.get().limit();
                    openFile.write(record.get(), from);
                }
            }
            openFile.write(index(offsets, count), at);
        }
        Files.move(disk.folder().resolve(unborn), path(), ATOMIC_MOVE, REPLACE_EXISTING);
        synchronized (this) {
            end = at;
        }
    }

    /** Returns a record with its new text, if it gets one; empty if it is gone or damaged. */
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
     * Returns the last of the wanted records that follow this one closely enough to be copied with
     * it.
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
            throw new IllegalStateException(name() + " is sealed");
        }
        return now;
    }

    private static ByteBuffer read(FileChannel channel, long at, int length) throws IOException {
        if (at < 0 || length < 0 || length > channel.size() - at) {
            throw new IOException("it has no " + length + " bytes at " + at);
        }
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining() && channel.read(bytes, at + bytes.position()) >= 0) {}
        if (bytes.hasRemaining()) {
            throw new IOException("it ends within " + length + " bytes at " + at);
        }
        return bytes.flip();
    }
}
