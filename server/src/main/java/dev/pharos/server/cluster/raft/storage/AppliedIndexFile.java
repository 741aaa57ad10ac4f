package dev.pharos.server.cluster.raft.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * File with the index of the last log entry whose effect this member has served. Such entries are
 * committed and stay so, but after a start there may be no leader that confirms it. Format: 8 bytes
 * of name and version, the index, CRC32C of all before.
 *
 * <p>Written before an entry takes effect, and never synced: the end of the process loses nothing
 * of it, a crash of the machine some seconds. A file that cannot be read counts as missing.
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
     * Returns the last entry whose effect was served before this start; empty if that is unknown.
     * Blocks.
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
                    "{} cannot be read: durable state is served only when a leader is heard",
                    file());
            return OptionalLong.empty();
        }
        last = bytes.getLong(HEAD.length);
        return OptionalLong.of(last);
    }

    /** Records that the state has everything again that was served before this start. */
    public void setRestored() {
        restored = true;
    }

    /** Returns whether the state has everything again that was served before this start. */
    public boolean isRestored() {
        return restored;
    }

    /** Records the index from now on, as this member begins to serve its state. */
    public synchronized void begin() {
        recording = true;
        write();
    }

    /** Records that this entry is about to take effect. */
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
                        "after a start without a majority this node will serve the state of now,"
                                + " without later changes: {} cannot be written: {}",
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
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(0, SIZE - Integer.BYTES));
        return (int) crc.getValue();
    }

    /** Stops recording, as this member does not serve its state any more. */
    public synchronized void close() {
        recording = false;
        Disk.OpenFile file = openFile;
        openFile = null;
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            LOG.warn("closing {}: {}", file(), e.toString());
        }
    }
}
