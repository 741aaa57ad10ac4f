package dev.pharos.server.cluster.raft.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Writes the replicated state into the files of a snapshot, and restores the state from these
 * files.
 */
public interface SnapshotSource {
    /**
     * Takes an immutable copy of the current state. All earlier commands have been applied when
     * this is called, and the Raft log delivers no new command until the stage completes.
     *
     * <p>Must not block. Slow work belongs in {@link FrozenState#write}.
     */
    CompletionStage<FrozenState> take();

    /**
     * Replaces the current state with the state in a snapshot. Blocks.
     *
     * @throws IOException if a file is invalid. Its one-line message names the file, the position
     *     and the problem.
     */
    void restore(Path folder) throws IOException;

    /**
     * Returns the size of the state in a snapshot's folder, in bytes. Hard-linked files are not
     * counted.
     */
    long size(Path folder) throws IOException;

    /** An immutable copy of the replicated state, which is waiting to be written as a snapshot. */
    interface FrozenState {
        /**
         * Writes the state into files in the given empty folder. Each file must begin with a format
         * version. The caller syncs the files afterwards. This method blocks, but new commands are
         * still applied while it runs.
         *
         * @return the names of the files
         */
        List<String> write(Path folder) throws IOException;
    }
}
