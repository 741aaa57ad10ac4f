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
 * Writer of a snapshot. The library makes the folder before it asks for the state, and saves its
 * metadata when the state is written; if either fails, as on a full disk, it stops its node. So
 * both are done here in between, where a failure ends only this snapshot. The library is left to
 * rename the folder.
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

    /** Creates the snapshot's folder, or empties it. */
    public Path begin() throws IOException {
        FileUtils.delete(folder);
        return Files.createDirectory(folder);
    }

    /** Deletes what has been written, so that it takes no disk space. */
    void discard() {
        try {
            FileUtils.delete(folder);
        } catch (IOException e) {
            LOG.warn("an unfinished snapshot in {} cannot be deleted: {}", folder, e.toString());
        }
    }

    /**
     * Syncs all added files and the library's metadata, which it gave when it asked for the
     * snapshot.
     */
    public void finish() throws IOException {
        finish(getCurrentMeta());
    }

    /**
     * Syncs all added files and this metadata, for a snapshot that the library has not asked for.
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
     * Checks a file's size: the library does not notice if the last bytes of a file that it
     * receives could not be written.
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

    /** Adds a complete file. Its size is sent with it, in a field that the library does not use. */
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

    /** Also syncs a snapshot that came from another member. */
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
