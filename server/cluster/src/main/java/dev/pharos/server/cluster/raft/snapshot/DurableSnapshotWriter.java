package dev.pharos.server.cluster.raft.snapshot;

import com.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import dev.pharos.server.files.FileUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a snapshot in such a way that a failure, such as a full disk, cannot stop the node.
 *
 * <p>JRaft stops the node if it cannot create the snapshot folder or save the metadata. This class
 * therefore does both steps itself, inside the state machine's snapshot callback. A failure in that
 * callback only cancels the snapshot. JRaft just renames the finished folder.
 */
public final class DurableSnapshotWriter extends LocalSnapshotWriter {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    private final DurableSnapshotStorage storage;
    private final Path folder;
    private @Nullable SnapshotMeta meta;
    private boolean finished;

    DurableSnapshotWriter(Path folder, DurableSnapshotStorage storage, RaftOptions options) {
        super(folder.toString(), storage, options);
        this.storage = storage;
        this.folder = folder;
    }

    /** Creates the snapshot's folder, or empties the folder if it exists. */
    public Path begin() throws IOException {
        FileUtils.delete(folder);
        return Files.createDirectory(folder);
    }

    /** Deletes the unfinished snapshot to free its disk space. */
    void discard() {
        try {
            FileUtils.delete(folder);
        } catch (IOException e) {
            LOG.warn("an unfinished snapshot in {} cannot be deleted: {}", folder, e.toString());
        }
    }

    /**
     * Finishes a snapshot that JRaft has requested. Syncs all added files to disk, together with
     * the metadata from JRaft's request.
     */
    public void finish() throws IOException {
        finish(getCurrentMeta());
    }

    /**
     * Finishes a snapshot whose metadata the caller supplies. Syncs all added files and the
     * metadata to disk.
     */
    public void finish(SnapshotMeta snapshotMeta) throws IOException {
        for (String file : listFiles()) {
            requireWhole(file);
            FileUtils.sync(folder.resolve(file));
        }
        var _ = saveMeta(snapshotMeta);
        if (!super.sync()) {
            throw new IOException(folder + " cannot be written");
        }
        SnapshotChecksum.of(folder, snapshotMeta).write(folder);
        FileUtils.sync(folder.resolve(SnapshotChecksum.FILE));
        FileUtils.sync(folder);
        finished = true;
    }

    /**
     * Checks that a file has the expected size. JRaft does not notice if it fails to write the last
     * bytes of a received file.
     */
    private void requireWhole(String file) throws IOException {
        LocalFileMeta expected = (LocalFileMeta) getFileMeta(file);
        String size = size(file);
        if (expected.hasChecksum() && !expected.getChecksum().equals(size)) {
            throw new IOException(
                    "%s has %s bytes (expected: %s)"
                            .formatted(folder.resolve(file), size, expected.getChecksum()));
        }
    }

    private String size(String file) throws IOException {
        return Long.toString(Files.size(folder.resolve(file)));
    }

    /**
     * Adds a complete file to the snapshot. The file's size is recorded, so that a member that
     * receives the snapshot can check it. The size is stored in the checksum field, which JRaft
     * does not use.
     */
    @Override
    public boolean addFile(String file) {
        try {
            return addFile(file, LocalFileMeta.newBuilder().setChecksum(size(file)).build());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean saveMeta(SnapshotMeta snapshotMeta) {
        meta = snapshotMeta;
        return super.saveMeta(snapshotMeta);
    }

    @Override
    public boolean sync() throws IOException {
        return finished || super.sync();
    }

    /** Closes the writer. If the snapshot came from another member, it is synced to disk first. */
    @Override
    public void close(boolean keepFailed) throws IOException {
        try {
            if (isOk() && meta != null && !finished) {
                finish(meta);
            }
            super.close(keepFailed);
        } catch (IOException e) {
            storage.draftFailed(e);
            discard();
            throw e;
        }
    }
}
