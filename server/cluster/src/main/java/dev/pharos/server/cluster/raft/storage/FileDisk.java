package dev.pharos.server.cluster.raft.storage;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.pharos.server.files.FileUtils;
import dev.pharos.server.files.SystemError;
import dev.pharos.server.metrics.Histogram;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A {@link Disk} that is a real folder in the file system. */
public record FileDisk(Path folder, Histogram syncs) implements Disk {
    /** If a write fails while less than this much space is free, the disk is assumed to be full. */
    private static final long SPARE_BYTES = 64 << 10;

    /**
     * The maximum number of bytes in one write call. The JDK copies the data of each write into an
     * off-heap buffer, and keeps that buffer for the thread. The limit keeps these buffers small.
     */
    private static final int WRITE_BYTES = 256 << 10;

    /** Returns the disk for a folder, and creates the folder if it does not exist. */
    public static FileDisk at(Path folder, Histogram syncs) throws IOException {
        Path absolute = folder.toAbsolutePath().normalize();
        make(absolute);
        return new FileDisk(absolute, syncs);
    }

    private static void make(Path folder) throws IOException {
        Path parent = folder.getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            make(parent);
            Files.createDirectory(folder);
            FileUtils.sync(parent);
        }
    }

    @Override
    public List<String> names() throws IOException {
        FileUtils.sync(folder);
        return FileUtils.names(folder);
    }

    @Override
    public OpenFile open(String name) throws IOException {
        Path path = folder.resolve(name);
        try {
            return new FileStore(path, FileChannel.open(path, CREATE, READ, WRITE), syncs);
        } catch (IOException e) {
            throw isFull(path, e, 0) ? new LogException.Full(path, e) : e;
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(folder.resolve(from), folder.resolve(to), ATOMIC_MOVE);
        FileUtils.sync(folder);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
        FileUtils.sync(folder);
    }

    /**
     * Returns whether a failure was caused by a full disk. It also checks the free space, because
     * Java does not reveal the error code on Windows.
     */
    private static boolean isFull(Path path, IOException e, int wanted) {
        File folder = path.resolveSibling(".").toFile();
        return SystemError.NO_SPACE.hasCaused(e)
                || SystemError.QUOTA_EXCEEDED.hasCaused(e)
                || (folder.exists() && folder.getUsableSpace() < wanted + SPARE_BYTES);
    }

    private record FileStore(Path path, FileChannel channel, Histogram syncs) implements OpenFile {
        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void read(ByteBuffer into, long offset) throws IOException {
            for (long at = offset; into.hasRemaining(); ) {
                int count = channel.read(into, at);
                if (count < 0) {
                    return;
                }
                at += count;
            }
        }

        @Override
        public void write(ByteBuffer from, long offset) throws IOException {
            int wanted = from.remaining();
            try {
                for (long at = offset; from.hasRemaining(); ) {
                    int count = Math.min(from.remaining(), WRITE_BYTES);
                    int written = channel.write(from.slice(from.position(), count), at);
                    from.position(from.position() + written);
                    at += written;
                }
            } catch (IOException e) {
                throw isFull(path, e, wanted) ? new LogException.Full(path, e) : e;
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            channel.truncate(size);
        }

        @Override
        public void sync() throws IOException {
            long sinceNanos = System.nanoTime();
            channel.force(false);
            syncs.record(System.nanoTime() - sinceNanos);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
