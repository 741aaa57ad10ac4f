package dev.pharos.server.cluster.replication;

import static java.nio.file.StandardOpenOption.APPEND;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.replication.Delta;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.cluster.codec.StringPool;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.files.OwnerOnly;
import dev.pharos.server.spi.PhrasedException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A journal of the changes to ephemeral instances since their last snapshot. It is kept in numbered
 * files next to the snapshot. Each file has a header, followed by batches of writes with a length
 * and a checksum each.
 *
 * <p>The files are not synced, but appended data survives if the process is killed. An incomplete
 * batch is ignored, together with the rest of its file. A file holds at most {@value #BYTES_MAX}
 * bytes, and further writes are saved only by the next snapshot. Thread-safe.
 */
final class EphemeralJournal implements AutoCloseable {
    private static final long MAGIC = 0x504841524f535752L; // "PHAROSWR"
    private static final int VERSION = 1;
    private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;
    private static final int FRAME_BYTES = 2 * Integer.BYTES;
    private static final long BYTES_MAX = 64 << 20;

    private final Path folder;
    private final String name;
    private long number;
    private long bytes;
    private @Nullable FileChannel open;

    /**
     * Opens the journal next to a snapshot file. Existing files are kept until {@link #deleteUpTo}
     * deletes them.
     */
    EphemeralJournal(Path snapshot) throws IOException {
        this.folder = snapshot.toAbsolutePath().resolveSibling("");
        this.name = snapshot.getFileName() + ".writes-";
        this.number = existingFiles().keySet().stream().reduce(0L, Math::max);
    }

    /** Returns all writes in order. */
    synchronized List<Delta> read() throws IOException {
        List<Delta> writes = new ArrayList<>();
        StringPool strings = new StringPool();
        for (Path file : existingFiles().values()) {
            try (DataInputStream in =
                    new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
                if (in.readLong() == MAGIC && in.readInt() == VERSION) {
                    read(in, strings, writes);
                }
            } catch (EOFException _) {
                // End of file. The last batch may be incomplete if the process was killed.
            } catch (CodecException e) {
                throw new PhrasedException(
                        new Phrase("{file} cannot be read: {reason}")
                                .with("file", file)
                                .with("reason", Phrase.messageOf(e)),
                        e);
            }
        }
        return writes;
    }

    private static void read(DataInputStream in, StringPool strings, List<Delta> writes)
            throws IOException {
        while (true) {
            int length = in.readInt();
            int checksum = in.readInt();
            byte[] batch = length > 0 && length <= BYTES_MAX ? in.readNBytes(length) : new byte[0];
            if (batch.length != length || ChecksummedFile.checksum(batch) != checksum) {
                return;
            }
            ByteReader fields = new ByteReader(ByteBuffer.wrap(batch), strings);
            writes.addAll(fields.each(ReplicationFields::delta));
            fields.end();
        }
    }

    /** Appends a batch. If the write fails, no part of the batch remains in the file. */
    synchronized void append(List<Delta> writes) throws IOException {
        byte[] batch = ReplicationFields.WRITES.encode(writes);
        if (bytes + batch.length > BYTES_MAX) {
            throw new IOException("the journal is full");
        }
        FileChannel file = open();
        ByteBuffer framed = ByteBuffer.allocate(FRAME_BYTES + batch.length);
        framed.putInt(batch.length).putInt(ChecksummedFile.checksum(batch)).put(batch).flip();
        try {
            write(file, framed);
        } catch (IOException e) {
            file.truncate(bytes);
            throw e;
        }
    }

    private FileChannel open() throws IOException {
        FileChannel file = open;
        if (file == null) {
            file = FileChannel.open(OwnerOnly.createFile(file(++number)), APPEND);
            open = file;
            bytes = 0;
            write(file, ByteBuffer.allocate(HEAD_BYTES).putLong(MAGIC).putInt(VERSION).flip());
        }
        return file;
    }

    private void write(FileChannel file, ByteBuffer content) throws IOException {
        int size = content.remaining();
        while (content.hasRemaining()) {
            file.write(content);
        }
        bytes += size;
    }

    /**
     * Closes the current file, so that further writes go to a new file. The next snapshot will
     * include all writes in the earlier files.
     *
     * @return the number of the last file that was written
     */
    synchronized long startNewFile() throws IOException {
        close();
        return number;
    }

    /**
     * Deletes all files up to and including the number {@code last}. Call this when a snapshot
     * includes their writes.
     */
    synchronized void deleteUpTo(long last) throws IOException {
        for (Path file : existingFiles().headMap(last, true).values()) {
            Files.delete(file);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        FileChannel file = open;
        open = null;
        bytes = 0;
        if (file != null) {
            file.close();
        }
    }

    private Path file(long fileNumber) {
        return folder.resolve(name + fileNumber);
    }

    private NavigableMap<Long, Path> existingFiles() throws IOException {
        NavigableMap<Long, Path> files = new TreeMap<>();
        if (!Files.isDirectory(folder)) {
            return files;
        }
        for (String file : FileUtils.names(folder)) {
            if (file.startsWith(name) && file.substring(name.length()).matches("\\d{1,18}")) {
                files.put(Long.valueOf(file.substring(name.length())), folder.resolve(file));
            }
        }
        return files;
    }
}
