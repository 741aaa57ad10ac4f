package dev.pharos.server.cluster.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.snapshot.DurableSnapshotStorage;
import dev.pharos.server.cluster.raft.snapshot.DurableSnapshotWriter;
import dev.pharos.server.cluster.raft.storage.FileDisk;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Creates the Raft folder for a new one-member group that starts with existing state, such as a
 * restored backup.
 */
public final class InitialState {
    /**
     * The index and the term of the snapshot that holds the initial state. The log begins after
     * this index.
     */
    private static final int FIRST = 1;

    private InitialState() {}

    /** Writes the initial state. */
    public interface StateWriter {
        /**
         * Writes the files of a snapshot into the given folder.
         *
         * @return the names of the files
         */
        List<String> fill(Path folder) throws IOException;
    }

    /**
     * Creates the member's folder, which must not exist yet. All files are safely on disk when this
     * method returns.
     *
     * @param self the id of the member
     */
    public static void write(Path folder, String self, StateWriter state) throws IOException {
        RaftMember.prepareLibrary();
        RaftMemberSettings settings = RaftMemberSettings.stopped(self, folder);
        VoteStorage.create(FileDisk.at(folder, Histogram.ofTimes()));
        DurableSnapshotStorage snapshots =
                new DurableSnapshotStorage(
                        settings.snapshots(), new RaftOptions(), settings.log(), () -> FIRST);
        expect(snapshots.init(null), settings.snapshots());
        DurableSnapshotWriter writer = snapshots.create();
        Path files = writer.begin();
        for (String name : state.fill(files)) {
            expect(writer.addFile(name), files);
        }
        SnapshotMeta meta =
                SnapshotMeta.newBuilder()
                        .setLastIncludedIndex(FIRST)
                        .setLastIncludedTerm(FIRST)
                        .addPeers(RaftMember.peer(self).toString())
                        .build();
        writer.finish(meta);
        writer.close();
        FileUtils.sync(settings.snapshots());
        FileUtils.sync(folder);
    }

    private static void expect(boolean done, Path where) throws IOException {
        if (!done) {
            throw new PhrasedException(
                    new Phrase("{folder} cannot be written").with("folder", where));
        }
    }
}
