package dev.pharos.server.cluster.raft.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.cluster.codec.ChecksummedFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file with the index of the last log entry that this member has applied and shown to clients.
 * All entries up to that index are committed. So after a restart, the member can apply them again
 * even if there is no leader.
 *
 * <p>The file contains a magic number and a version (8 bytes together), the index, and a CRC32C of
 * these fields. It is written before an entry takes effect, and is never synced. So the index
 * survives a crash of the process. After a crash of the machine, it may be some seconds old. An
 * unreadable file is treated as missing.
 */
public final class AppliedIndexFile {
    private static final String FILE = "shown";
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final byte[] HEAD = "PHSHOW\0\1".getBytes(UTF_8);
    private static final int SIZE = 2 * Long.BYTES + Integer.BYTES;

    private final Disk disk;
    private long last;
    private boolean recording;
    private Disk.@Nullable OpenFile openFile;
    private boolean failing;
    private volatile boolean restored;

    public AppliedIndexFile(Disk disk) {
        this.disk = disk;
    }

    /**
     * Returns the index of the last entry that this member had applied before it restarted, or
     * empty if the index is unknown. Blocks.
     */
    public synchronized OptionalLong before() throws IOException {
        if (!disk.names().contains(FILE)) {
            return OptionalLong.empty();
        }
        ByteBuffer bytes = ByteBuffer.allocate(SIZE);
        open().read(bytes, 0);
        bytes.flip();
        recording =
                bytes.limit() == SIZE
                        && bytes.slice(0, HEAD.length).equals(ByteBuffer.wrap(HEAD))
                        && bytes.getInt(SIZE - Integer.BYTES) == crc(bytes);
        if (!recording) {
            LOG.warn(
                    "{} cannot be read. This node will not serve its stored data until it has"
                            + " contacted the leader",
                    file());
            return OptionalLong.empty();
        }
        last = bytes.getLong(HEAD.length);
        return OptionalLong.of(last);
    }

    /**
     * Records that this member has replayed the log up to the index that it had reached before its
     * restart.
     */
    public void setRestored() {
        restored = true;
    }

    /**
     * Returns whether this member has replayed the log up to the index that it had reached before
     * its restart.
     */
    public boolean isRestored() {
        return restored;
    }

    /**
     * Starts to write the applied index to the file. Call this when the member begins to serve its
     * durable data to clients.
     */
    public synchronized void begin() {
        recording = true;
        write();
    }

    /** Records that the entry with this index is about to be applied. */
    public synchronized void recordIndex(long index) {
        last = index;
        if (recording) {
            write();
        }
    }

    private void write() {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE).put(HEAD).putLong(last);
        bytes.putInt(crc(bytes)).flip();
        try {
            open().write(bytes, 0);
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                LOG.warn(
                        "{} cannot be written: {}. This file records the last applied change. If"
                                + " this node restarts while the cluster has no majority, the node"
                                + " will serve its data without the changes made from now on",
                        file(),
                        e.toString());
            }
            failing = true;
        }
    }

    private Disk.OpenFile open() throws IOException {
        Disk.OpenFile file = openFile;
        if (file == null) {
            file = disk.open(FILE);
            openFile = file;
        }
        return file;
    }

    private Path file() {
        return disk.folder().resolve(FILE);
    }

    private static int crc(ByteBuffer bytes) {
        return ChecksummedFile.checksum(bytes.slice(0, SIZE - Integer.BYTES));
    }

    /**
     * Stops writing the applied index to the file. Call this when the member no longer serves its
     * durable data to clients.
     */
    public synchronized void close() {
        recording = false;
        Disk.OpenFile file = openFile;
        openFile = null;
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            LOG.warn("could not close {}: {}", file(), e.toString());
        }
    }
}
