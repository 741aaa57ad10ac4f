package dev.pharos.server.cluster.raft.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * The folder of a log, with the file operations that the log needs. It is an interface so that
 * tests can make each operation fail.
 */
public interface Disk {
    /** The suffix of a file that is still being written. */
    String TEMPORARY = ".new";

    Path folder();

    /**
     * Returns the names of all files, in no particular order. The folder is synced first, so that
     * the listed files survive a crash.
     */
    List<String> names() throws IOException;

    /**
     * Opens a file, and creates it if it does not exist. The folder is not synced, so a new file
     * may be lost in a crash.
     *
     * @throws LogException.Full if there is no disk space to create the file
     */
    OpenFile open(String name) throws IOException;

    /** Renames a file atomically, and syncs the change to disk. */
    void rename(String from, String to) throws IOException;

    /** Creates or replaces a small file atomically, and syncs it to disk. */
    default void replace(String name, ByteBuffer content) throws IOException {
        try (OpenFile file = open(name + TEMPORARY)) {
            file.truncate(0);
            file.write(content, 0);
            file.sync();
        }
        rename(name + TEMPORARY, name);
    }

    /**
     * Deletes a file, and syncs the change to disk. So even after a crash, deletions have taken
     * effect in the order of the calls.
     */
    void delete(String name) throws IOException;

    /** An open file. */
    interface OpenFile extends Closeable {
        long size() throws IOException;

        /** Reads until the buffer is full or the file ends. */
        void read(ByteBuffer into, long offset) throws IOException;

        /**
         * Writes the remaining bytes of the buffer. After a failure, some of the bytes may be in
         * the file.
         *
         * @throws LogException.Full if the disk is full
         */
        void write(ByteBuffer from, long offset) throws IOException;

        void truncate(long size) throws IOException;

        /** Syncs the file's content and size to disk. */
        void sync() throws IOException;
    }
}
