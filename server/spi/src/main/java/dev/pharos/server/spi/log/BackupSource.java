package dev.pharos.server.spi.log;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletionStage;

/** Creates backups. A backup is a consistent copy of all durable state. */
public interface BackupSource {
    /**
     * Makes a backup that includes every change acknowledged before the call. Never blocks. The
     * stage fails with an {@code Unavailable} fault if no backup can be made now.
     */
    CompletionStage<Backup> take();

    /** A backup, which stays available until it is closed. */
    interface Backup extends Closeable {
        /**
         * Streams the whole backup, using little memory. Every call writes the same content. Blocks
         * the caller.
         */
        void writeTo(OutputStream out) throws IOException;
    }
}
