package dev.pharos.server.cluster.raft.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * Folder in which a log lives, with the operations that the log needs, so that a test can make each
 * of them fail.
 */
public interface Disk {
    Path folder();

    /** Returns the names of all files, in no order. Their existence is durable on return. */
    List<String> names() throws IOException;

    /**
     * Opens a file, and creates it if it does not exist. The file's existence is not durable yet.
     *
     * @throws LogException.Full if there is no disk space to create it
     */
    OpenFile open(String name) throws IOException;

    /** Gives a file its final name, atomically. Durable on return. */
    void rename(String from, String to) throws IOException;

    /**
     * Deletes a file. Durable on return, so files vanish in the order in which they are deleted.
     */
    void delete(String name) throws IOException;

    /** An open file. */
    interface OpenFile extends Closeable {
        long size() throws IOException;

        /** Reads into the rest of the buffer, or as much as the file has. */
        void read(ByteBuffer into, long offset) throws IOException;

        /**
         * Writes the rest of the buffer; a failure may leave a part of it in the file.
         *
         * @throws LogException.Full if there is no disk space for it
         */
        void write(ByteBuffer from, long offset) throws IOException;

        void truncate(long size) throws IOException;

        /** Makes content and size durable. */
        void sync() throws IOException;
    }
}
