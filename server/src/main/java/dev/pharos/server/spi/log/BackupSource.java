package dev.pharos.server.spi.log;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CompletionStage;

/** Source of backups: consistent copies of all durable state. */
public interface BackupSource {
    /**
     * Makes a backup that includes every change acknowledged before the call.
     *
     * <p>Thread: never blocks. Fails: {@code FaultException} with {@code Unavailable} if no backup
     * can be made now.
     */
    CompletionStage<Backup> take();

    /** One backup, kept until it is closed. */
    interface Backup extends Closeable {
        /**
         * Writes the whole backup, with the same content each time. Blocks; holds little of it in
         * memory.
         */
        void writeTo(OutputStream out) throws IOException;

        /**
         * Like {@link #writeTo}, but leaves out accounts, the key of their tokens and the audit.
         */
        void writeWithoutAccountsTo(OutputStream out) throws IOException;
    }
}
