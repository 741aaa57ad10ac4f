package dev.pharos.server.cluster.raft.snapshot;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.option.SnapshotCopierOptions;
import com.alipay.sofa.jraft.storage.snapshot.Snapshot;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotCopier;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends JRaft's snapshot storage, so that snapshots are synced to disk and are checked at each
 * start.
 */
public final class DurableSnapshotStorage extends LocalSnapshotStorage {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    /** The name that JRaft uses for the folder of a snapshot that is still being written. */
    private static final String DRAFT = "temp";

    private static final Pattern NAME =
            Pattern.compile(Snapshot.JRAFT_SNAPSHOT_PREFIX + "(\\d{1,18})");

    private static final long PAUSE_NANOS = 2_000_000_000;

    private final Path folder;
    private final RaftOptions options;
    private final Path log;
    private final LongSupplier logBegins;
    private final AtomicBoolean draftFailed = new AtomicBoolean();

    /** The reader of the last snapshot that was received from another member. */
    private final AtomicReference<@Nullable SnapshotReader> received = new AtomicReference<>();

    /** The time of the last failed attempt to receive a snapshot. */
    private volatile long notReceivedNanos = System.nanoTime() - PAUSE_NANOS;

    /**
     * Creates the storage. The folder is not accessed yet.
     *
     * @param log the folder of the Raft log. The log must be open when {@link #init} is called.
     * @param logBegins supplies the index of the log's first entry
     */
    public DurableSnapshotStorage(
            Path folder, RaftOptions options, Path log, LongSupplier logBegins) {
        super(folder.toString(), null, options);
        this.folder = folder;
        this.options = options;
        this.log = log;
        this.logBegins = logBegins;
    }

    /**
     * Initializes the storage. It first checks that the newest snapshot is intact, and that there
     * is no gap between the snapshot and the log. Without these checks, JRaft would silently start
     * with an older state.
     *
     * @throws UncheckedIOException if a check fails. The one-line message names the file and the
     *     remedy.
     */
    @Override
    public boolean init(@Nullable Void nothing) {
        try {
            long newest = newest();
            if (newest != 0) {
                check(newest);
            }
            long begins = logBegins.getAsLong();
            if (begins > newest + 1) {
                Phrase found =
                        newest == 0
                                ? new Phrase("there is no snapshot in {folder}")
                                        .with("folder", folder)
                                : new Phrase("the newest snapshot is {path}")
                                        .with("path", path(newest));
                throw new PhrasedException(
                        new Phrase(
                                        "the Raft log {log} begins at entry {first}, but {found}"
                                                + " (expected: a snapshot of entry {needed}, or"
                                                + " later)")
                                .with("log", log)
                                .with("first", begins)
                                .with("found", found)
                                .with("needed", begins - 1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    new PhrasedException(
                            new Phrase("{problem}. {remedy}")
                                    .with("problem", Phrase.messageOf(e))
                                    .with("remedy", LogException.REMEDY),
                            e));
        }
        return super.init(null);
    }

    private Path path(long index) {
        return folder.resolve(Snapshot.JRAFT_SNAPSHOT_PREFIX + index);
    }

    /** Returns the index of the newest snapshot; 0 if there is none. */
    private long newest() throws IOException {
        if (!Files.isDirectory(folder)) {
            return 0;
        }
        return FileUtils.names(folder).stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .mapToLong(name -> Long.parseLong(name.group(1)))
                .max()
                .orElse(0);
    }

    private void check(long index) throws IOException {
        Path meta = SnapshotChecksum.meta(path(index));
        SnapshotChecksum sealed = SnapshotChecksum.read(path(index));
        if (!Files.exists(meta)) {
            throw new PhrasedException(new Phrase("{file} is missing").with("file", meta));
        }
        if (sealed.index() != index || sealed.checksum() != SnapshotChecksum.checksum(meta)) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} is damaged (expected: metadata of entry {index}, term"
                                            + " {term}, CRC32C {checksum})")
                            .with("file", meta)
                            .with("index", sealed.index())
                            .with("term", sealed.term())
                            .with("checksum", "%08x".formatted(sealed.checksum())));
        }
    }

    /** Creates a writer for a new snapshot. Nothing is written to disk yet. */
    @Override
    public DurableSnapshotWriter create() {
        closeReceived();
        return new DurableSnapshotWriter(folder.resolve(DRAFT), this, options);
    }

    /**
     * Closes the reader of the last snapshot that was received from the leader. JRaft never closes
     * this reader, and an open reader keeps the snapshot from being deleted. Closing is safe when a
     * new snapshot begins, because JRaft has finished reading by then.
     */
    private void closeReceived() {
        SnapshotReader reader = received.getAndSet(null);
        try {
            if (reader != null) {
                reader.close();
            }
        } catch (IOException | IllegalStateException _) {
            // JRaft has already closed the reader, because the snapshot installation was cancelled.
        }
    }

    /**
     * Creates a writer for a snapshot from another member. If the folder cannot be created, the
     * writer fails later, when it is used.
     */
    @Override
    public SnapshotWriter create(boolean fromEmpty) {
        DurableSnapshotWriter writer = create();
        try {
            writer.begin();
        } catch (IOException e) {
            LOG.error("cannot create the folder for a snapshot from the leader: {}", e.toString());
        }
        return writer;
    }

    /**
     * Records that a snapshot from the leader could not be saved, and makes the next {@link #open}
     * return null. JRaft calls that method to load the received snapshot. It would otherwise get an
     * older snapshot, and mistake it for the received one.
     */
    void draftFailed(IOException failure) {
        LOG.error("a snapshot cannot be installed: {}", failure.toString());
        draftFailed.set(true);
    }

    @Override
    public @Nullable SnapshotReader open() {
        return draftFailed.getAndSet(false) ? null : super.open();
    }

    /**
     * Starts to download a snapshot from the leader. After a failure it refuses new downloads for a
     * short time, because each attempt transfers the whole snapshot.
     */
    @Override
    public @Nullable SnapshotCopier startToCopyFrom(String uri, SnapshotCopierOptions options) {
        long now = System.nanoTime();
        if (now - notReceivedNanos < PAUSE_NANOS) {
            return null;
        }
        RemoteSnapshotCopier remoteSnapshotCopier = new RemoteSnapshotCopier();
        remoteSnapshotCopier.setStorage(this);
        if (!remoteSnapshotCopier.init(uri, options)) {
            return null;
        }
        remoteSnapshotCopier.start();
        return remoteSnapshotCopier;
    }

    /**
     * Downloads a snapshot, and reports I/O errors to JRaft as temporary. After a normal I/O error,
     * such as a full disk, JRaft would stop the member permanently.
     */
    private final class RemoteSnapshotCopier extends LocalSnapshotCopier {
        @Override
        public int getCode() {
            int code = super.getCode();
            return code == RaftError.EIO.getNumber() ? RaftError.EAGAIN.getNumber() : code;
        }

        @Override
        public void join() throws InterruptedException {
            super.join();
            if (getReader() != null) {
                received.set(getReader());
            } else {
                LOG.error(
                        "could not receive a snapshot from the leader; the leader will send it"
                                + " again: {}",
                        getErrorMsg());
                notReceivedNanos = System.nanoTime();
                create().discard();
            }
        }
    }
}
