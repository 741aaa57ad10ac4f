package dev.pharos.server.cluster.raft.storage;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown when the log cannot make a change or cannot be read. */
public abstract sealed class LogException extends PhrasedException {
    private static final long serialVersionUID = 1;

    /** The advice for the operator when durable data is missing or damaged. */
    public static final Phrase REMEDY =
            new Phrase(
                    "Remedy: if other nodes of the cluster have the data, move this node's data"
                            + " folder away and start the node again. Otherwise restore the whole"
                            + " data folder from a backup");

    private LogException(Phrase message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** The disk is full. Nothing was added to the log, and the call may be retried later. */
    public static final class Full extends LogException {
        private static final long serialVersionUID = 1;

        public Full(Path file, IOException cause) {
            super(
                    new Phrase("no space left for {file}: {reason}")
                            .with("file", file)
                            .with("reason", Phrase.messageOf(cause)),
                    cause);
        }
    }

    /**
     * The disk has failed, and the log accepts no changes until it is opened again. After the log
     * is reopened, it may or may not contain the interrupted write.
     *
     * <p>A failed sync is not retried. The operating system drops data that it could not sync, so a
     * second sync could succeed although the data is lost.
     */
    public static final class Failed extends LogException {
        private static final long serialVersionUID = 1;

        Failed(Path folder, IOException cause) {
            super(
                    new Phrase(
                                    "the log in {folder} has failed and accepts no changes:"
                                            + " {cause}")
                            .with("folder", folder)
                            .with("cause", cause),
                    cause);
        }
    }

    /**
     * A file of the log is missing or damaged. Continuing would lose records that were already
     * synced.
     */
    public static final class Damaged extends LogException {
        private static final long serialVersionUID = 1;

        Damaged(Path file, long offset, Phrase problem) {
            this(
                    file,
                    new Phrase("is damaged at byte {offset}: {problem}")
                            .with("offset", offset)
                            .with("problem", problem));
        }

        Damaged(Path file, Phrase problem) {
            super(
                    new Phrase("{file} {problem}. {remedy}")
                            .with("file", file)
                            .with("problem", problem)
                            .with("remedy", REMEDY),
                    null);
        }
    }
}
