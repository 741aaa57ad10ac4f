package dev.pharos.server.cluster.raft.history;

import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.cluster.raft.storage.Disk;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.FileDisk;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores earlier versions of configurations in append-only files. A file is sealed (closed for
 * appending) when it is large, or when a snapshot is taken.
 *
 * <p>These files are never synced, because they can be rebuilt. Each snapshot has hard links to the
 * history files that existed when the snapshot was taken, and the Raft log has all later changes.
 * At each start, the folder is emptied and the snapshot's files are linked into it again. Replaying
 * the log then appends the remaining rows. This gives the correct content after any crash.
 */
public final class HistoryFiles implements ConfigHistoryStore {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final long RETRY_MILLIS = 500;

    private final Disk disk;
    private final long fileBytes;
    private final CountDownLatch closing = new CountDownLatch(1);
    private volatile DiskSpaceListener diskSpace = DiskSpaceListener.NONE;

    /** The files, by the number of their first row. Only the last file may still grow. */
    private final TreeMap<Long, HistoryBodyFile> files = new TreeMap<>();

    private Optional<HistoryBodyFile> growing = Optional.empty();

    /**
     * The files that a snapshot is about to hard-link into its folder. They must not change until
     * the links exist.
     */
    private List<HistoryBodyFile> sealedFiles = List.of();

    /**
     * The files that are no longer needed, but cannot be deleted until a running snapshot has
     * created hard links to them.
     */
    private final List<HistoryBodyFile> unwanted = new ArrayList<>();

    private HistoryFiles(Disk disk, long fileBytes) {
        this.disk = disk;
        this.fileBytes = fileBytes;
    }

    /**
     * Empties the folder and starts to store history files in it.
     *
     * @param fileBytes the size at which a file is closed and the next file begins
     */
    public static HistoryFiles open(Path folder, long fileBytes) throws IOException {
        // FileDisk requires a histogram of sync times. It stays empty, because history files are
        // never synced.
        return open(FileDisk.at(folder, Histogram.ofTimes()), fileBytes);
    }

    /** Empties the folder of {@code disk} and starts to store history files in it. */
    public static HistoryFiles open(Disk disk, long fileBytes) throws IOException {
        for (String name : FileUtils.names(disk.folder())) {
            Files.delete(disk.folder().resolve(name));
        }
        return new HistoryFiles(disk, fileBytes);
    }

    /** Sets the listener that is notified when the disk is full, and when it has space again. */
    public void setDiskSpaceListener(DiskSpaceListener listener) {
        diskSpace = listener;
    }

    @Override
    public void save(HistoryChange change) {
        List<HistoryBodyRecord> records =
                change.added().stream().map(HistoryBodyRecord::of).toList();
        try {
            if (!records.isEmpty()) {
                whenThereIsSpace(() -> fileFor(records.getFirst().row().number()).append(records));
            }
            if (!change.replaced().isEmpty()) {
                whenThereIsSpace(() -> replace(change.replaced()));
            }
            forget(change.removed());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "the configuration history cannot be written: " + e.getMessage(), e);
        }
    }

    private interface Write {
        void run() throws IOException;
    }

    private void whenThereIsSpace(Write write) throws IOException {
        Optional<LogException.Full> full = attempt(write);
        if (full.isEmpty()) {
            return;
        }
        LOG.error(
                "the disk is full, so writes to the history are waiting for space: {}",
                full.get().getMessage());
        diskSpace.diskFull(full.get());
        try {
            while (!closing.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                if (attempt(write).isEmpty()) {
                    LOG.info("the disk has space again, so writes to the history continue");
                    break;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        diskSpace.spaceAvailable();
    }

    /**
     * Tries a write once. Returns the failure if the disk is full, or empty if the write succeeded.
     */
    private synchronized Optional<LogException.Full> attempt(Write write) throws IOException {
        try {
            if (closing.getCount() > 0) {
                write.run();
            }
            return Optional.empty();
        } catch (LogException.Full e) {
            return Optional.of(e);
        }
    }

    private void replace(SortedMap<Long, String> texts) throws IOException {
        sealLast();
        for (HistoryBodyFile file :
                texts.keySet().stream()
                        .flatMap(number -> fileOf(number).stream())
                        .distinct()
                        .toList()) {
            if (isIntact(file)) {
                file.replace(texts);
            }
        }
    }

    /**
     * Erases the contents of all removed history rows from the files. Thread-safe. Blocks the
     * caller.
     *
     * @throws IOException if a file cannot be rewritten, or if a snapshot is being taken
     */
    public void eraseRemoved() throws IOException {
        List<Long> firsts;
        synchronized (this) {
            sealLast();
            firsts = List.copyOf(files.keySet());
        }
        for (long first : firsts) {
            eraseRemoved(first);
        }
    }

    private synchronized void eraseRemoved(long first) throws IOException {
        if (!sealedFiles.isEmpty()) {
            throw new IOException(
                    "deleted history rows cannot be erased from the disk while a snapshot is being"
                            + " taken");
        }
        HistoryBodyFile file = files.get(first);
        if (file != null
                && growing.filter(file::equals).isEmpty()
                && isIntact(file)
                && file.hasForgotten()) {
            files.replace(first, file.compact());
        }
    }

    private static boolean isIntact(HistoryBodyFile file) {
        boolean isIntact = file.hasIndex();
        if (!isIntact) {
            LOG.warn(
                    "history file={} is damaged, so Pharos skips this file when it encrypts or"
                            + " decrypts the history",
                    file.path());
        }
        return isIntact;
    }

    private HistoryBodyFile fileFor(long number) throws IOException {
        if (growing.isPresent()) {
            HistoryBodyFile last = growing.get();
            if (last.end() < fileBytes && last.next() == number) {
                return last;
            }
            sealLast();
        }
        HistoryBodyFile file = HistoryBodyFile.create(disk, number);
        files.put(number, file);
        growing = Optional.of(file);
        return file;
    }

    private void sealLast() throws IOException {
        if (growing.isPresent() && growing.get().end() > 0) {
            HistoryBodyFile last = growing.get();
            last.seal();
            growing = Optional.empty();
            dropIfUnwanted(last);
        }
    }

    private synchronized void forget(List<HistoryRow> rows) throws IOException {
        for (HistoryRow row : rows) {
            Map.Entry<Long, HistoryBodyFile> entry = files.floorEntry(row.number());
            if (entry == null) {
                continue;
            }
            HistoryBodyFile file = entry.getValue();
            file.forget(row);
            if (growing.filter(file::equals).isEmpty()) {
                dropIfUnwanted(file);
            }
        }
        if (!rows.isEmpty()) {
            compactIfMostlyUnused();
        }
    }

    /**
     * Compacts the file with the most waste, if more than half of all history bytes are unused.
     * Until then, no file is rewritten, because its other rows will probably be removed soon. Each
     * call compacts only one file, so that the call stays fast.
     */
    private void compactIfMostlyUnused() {
        if (files.values().stream().mapToLong(HistoryBodyFile::unusedMinusUsed).sum() > 0) {
            files.values().stream()
                    .filter(HistoryBodyFile::isWorthCompacting)
                    .filter(file -> growing.filter(file::equals).isEmpty())
                    .filter(file -> !sealedFiles.contains(file))
                    .max(Comparator.comparingLong(HistoryBodyFile::unusedMinusUsed))
                    .ifPresent(this::compact);
        }
    }

    private void dropIfUnwanted(HistoryBodyFile file) throws IOException {
        if (!file.isWanted() && files.remove(file.first(), file)) {
            if (sealedFiles.contains(file)) {
                unwanted.add(file);
            } else {
                file.delete();
            }
        }
    }

    private void compact(HistoryBodyFile file) {
        try {
            files.replace(file.first(), file.compact());
        } catch (IOException e) {
            LOG.debug("could not compact history file={}: {}", file.name(), e.toString());
        }
    }

    @Override
    public Optional<HistoryRow.Body> load(long number) {
        Optional<HistoryBodyFile> file = fileOf(number);
        try {
            return file.isPresent() ? file.get().read(number) : Optional.empty();
        } catch (IOException | CodecException e) {
            LOG.warn(
                    "cannot read history row={} file={}: {}",
                    number,
                    file.get().path(),
                    e.toString());
            throw FaultException.unavailable(
                    new Phrase(
                                    "the body of history row {number} is damaged in {path}:"
                                            + " {reason}")
                            .with("number", number)
                            .with("path", file.get().path())
                            .with("reason", Phrase.messageOf(e)),
                    new Phrase(
                            "other rows are not affected, and a backup may still contain this"
                                    + " row"));
        }
    }

    private synchronized Optional<HistoryBodyFile> fileOf(long number) {
        return Optional.ofNullable(files.floorEntry(number)).map(Map.Entry::getValue);
    }

    /**
     * Closes the current file for appending, and returns all history files for a snapshot. The
     * files do not change until the snapshot has created hard links to them.
     *
     * <p>Must not be called while {@link #save} is running.
     */
    public synchronized Sealed seal() throws IOException {
        release();
        sealLast();
        sealedFiles = List.copyOf(files.values());
        return new Sealed(sealedFiles);
    }

    private synchronized void release() throws IOException {
        sealedFiles = List.of();
        for (HistoryBodyFile file : unwanted) {
            file.delete();
        }
        unwanted.clear();
    }

    /** The sealed files that belong to one snapshot. */
    public final class Sealed {
        private final List<HistoryBodyFile> sealed;

        private Sealed(List<HistoryBodyFile> sealed) {
            this.sealed = sealed;
        }

        /**
         * Hard-links the history files into a snapshot's folder, and returns their names. Only
         * after this call may the files be compacted or deleted again. Call this only once.
         */
        public List<String> linkInto(Path folder) throws IOException {
            try {
                for (HistoryBodyFile file : sealed) {
                    link(file.path(), folder.resolve(file.name()));
                }
                return sealed.stream().map(HistoryBodyFile::name).toList();
            } finally {
                release();
            }
        }
    }

    /**
     * Replaces all current history files with the history files in a snapshot's folder. {@code
     * rows} are the history rows whose contents are still needed.
     */
    public synchronized void adopt(Path folder, List<HistoryRow> rows) throws IOException {
        release();
        for (HistoryBodyFile file : files.values()) {
            file.delete();
        }
        files.clear();
        growing = Optional.empty();
        for (String name : FileUtils.names(folder)) {
            OptionalLong first = HistoryBodyFile.first(name);
            if (first.isPresent()) {
                link(folder.resolve(name), disk.folder().resolve(name));
                files.put(first.getAsLong(), HistoryBodyFile.sealed(disk, first.getAsLong()));
            }
        }
        want(rows);
        for (HistoryBodyFile file : List.copyOf(files.values())) {
            dropIfUnwanted(file);
        }
    }

    /** Returns the history rows whose contents are missing or damaged in a snapshot's folder. */
    public static List<HistoryRow> unreadable(Path folder, List<HistoryRow> rows)
            throws IOException {
        Disk disk = FileDisk.at(folder, Histogram.ofTimes());
        TreeMap<Long, HistoryBodyFile> files = new TreeMap<>();
        for (String name : FileUtils.names(folder)) {
            OptionalLong first = HistoryBodyFile.first(name);
            if (first.isPresent()) {
                files.put(first.getAsLong(), HistoryBodyFile.sealed(disk, first.getAsLong()));
            }
        }
        return rows.stream()
                .filter(row -> !isReadable(files.floorEntry(row.number()), row.number()))
                .toList();
    }

    private static boolean isReadable(
            Map.@Nullable Entry<Long, HistoryBodyFile> file, long number) {
        try {
            return file != null && file.getValue().read(number).isPresent();
        } catch (IOException | CodecException _) {
            return false;
        }
    }

    private void want(List<HistoryRow> rows) {
        int lost = 0;
        for (HistoryRow row : rows) {
            Map.Entry<Long, HistoryBodyFile> file = files.floorEntry(row.number());
            if (file == null) {
                lost++;
            } else {
                file.getValue().want(row);
            }
        }
        if (lost > 0) {
            LOG.warn(
                    "the Raft snapshot has no file for the contents of some history entries, so"
                            + " these contents are lost: rows={}",
                    lost);
        }
    }

    /**
     * Creates a hard link to a file. Copies the file instead if the file system does not support
     * hard links.
     */
    public static void link(Path from, Path to) throws IOException {
        try {
            Files.createLink(to, from);
        } catch (UnsupportedOperationException | IOException e) {
            LOG.debug("cannot create a hard link, so the file is copied: {}", e.toString());
            Files.copy(from, to);
        }
    }

    @Override
    public void close() {
        closing.countDown();
        synchronized (this) {
            growing.ifPresent(HistoryFiles::close);
        }
    }

    private static void close(HistoryBodyFile file) {
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("could not close a history file: {}", e.toString());
        }
    }
}
