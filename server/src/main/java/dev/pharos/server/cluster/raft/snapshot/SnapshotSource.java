package dev.pharos.server.cluster.raft.snapshot;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Writes the state into the files of a snapshot, and restores it from them. */
public interface SnapshotSource {
    /**
     * Freezes the state as it is. The log hands over no command until the stage completes, and all
     * commands handed over before are applied.
     *
     * <p>Thread: never blocks; slow work is left to {@link FrozenState#write}.
     */
    CompletionStage<FrozenState> take();

    /**
     * Replaces the present state by that of a snapshot. Blocks.
     *
     * @throws IOException with one line that names the file, the place and the fault
     */
    void restore(Path folder) throws IOException;

    /**
     * Returns the size of the state in a snapshot's folder, without files that are only linked
     * there. Unit: bytes.
     */
    long size(Path folder) throws IOException;

    /** A state that no longer changes. */
    interface FrozenState {
        /**
         * Writes the state into files of this empty folder; each begins with a format version. The
         * log syncs them. Blocks, while new commands are applied.
         *
         * @return the names of the files
         */
        List<String> write(Path folder) throws IOException;
    }
}
