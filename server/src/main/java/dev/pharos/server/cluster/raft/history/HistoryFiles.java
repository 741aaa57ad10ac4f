package dev.pharos.server.cluster.raft.history;

import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.cluster.raft.storage.Disk;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.FileDisk;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Earlier versions of configurations, in files that are only appended to, and sealed when they are
 * large or a snapshot is taken.
 *
 * <p>Nothing here is durable by itself. The log is, until a snapshot is taken; and the snapshot has
 * links to the files sealed at its moment. So this folder is emptied at each start: the snapshot's
 * files are linked into it again, and rows that the log repeats are appended again. No crash can
 * leave too much in it, or too little.
 */
public final class HistoryFiles implements ConfigHistoryStore {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final long RETRY_MILLIS = 500;

    private final Disk disk;
    private final long fileBytes;
    private final CountDownLatch closing = new CountDownLatch(1);
    private volatile DiskSpaceListener diskSpace = DiskSpaceListener.NONE;

    /** Files by the number of the first row in each; the last one may still grow. */
    private final TreeMap<Long, HistoryBodyFile> files = new TreeMap<>();

    private Optional<HistoryBodyFile> growing = Optional.empty();

    /** Files that a snapshot is about to link, and that must not change until then. */
    private List<HistoryBodyFile> sealedFiles = List.of();

    /** Held files that are no longer needed here. */
    private final List<HistoryBodyFile> unwanted = new ArrayList<>();

    private HistoryFiles(Disk disk, long fileBytes) {
        this.disk = disk;
        this.fileBytes = fileBytes;
    }

    /**
     * Opens a store in this folder, and empties it.
     *
     * @param fileBytes size from which on a file is sealed
     */
    public static HistoryFiles open(Path folder, long fileBytes) throws IOException {
        return open(FileDisk.at(folder, Histogram.ofTimes()), fileBytes); // it is never synced
    }

    /** Opens a store in the folder of this disk, and empties it. */
    public static HistoryFiles open(Disk disk, long fileBytes) throws IOException {
        for (String name : names(disk.folder())) {
            Files.delete(disk.folder().resolve(name));
        }
        return new HistoryFiles(disk, fileBytes);
    }

    /** Sets the listener that hears when the disk is full, and when it has space again. */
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
            throw new UncheckedIOException("history cannot be written: " + e.getMessage(), e);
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
        LOG.error("history writes wait for disk space: {}", full.get().getMessage());
        diskSpace.diskFull(full.get());
        try {
            while (!closing.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
                if (attempt(write).isEmpty()) {
                    LOG.info("history has disk space again");
                    break;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        diskSpace.spaceAvailable();
    }

    /** Returns the failure if the disk is full; empty if the records are written. */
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
     * Removes the bodies of all removed rows from the files. Thread: any; blocks.
     *
     * @throws IOException also while a snapshot is under way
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
            throw new IOException("a snapshot is under way");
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
            LOG.warn("history file={} is damaged, so its contents are not converted", file.path());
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
        Optional<HistoryBodyFile> sparsest = Optional.empty();
        for (HistoryRow row : rows) {
            Map.Entry<Long, HistoryBodyFile> entry = files.floorEntry(row.number());
            if (entry == null) {
                continue;
            }
            HistoryBodyFile file = entry.getValue();
            file.forget(row);
            if (growing.filter(file::equals).isEmpty()) {
                dropIfUnwanted(file);
                sparsest = file.isSparse() && file.isWanted() ? Optional.of(file) : sparsest;
            }
        }
        // Compacting one file for each change is enough, and keeps the change short.
        sparsest.filter(file -> !sealedFiles.contains(file)).ifPresent(this::compact);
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
            LOG.debug("history file={} stays as large as it is: {}", file.name(), e.toString());
        }
    }

    @Override
    public Optional<HistoryRow.Body> load(long number) {
        Optional<HistoryBodyFile> file = fileOf(number);
        try {
            return file.isPresent() ? file.get().read(number) : Optional.empty();
        } catch (IOException | CodecException e) {
            LOG.warn(
                    "history row={} file={} unreadable: {}",
                    number,
                    file.get().path(),
                    e.toString());
            throw FaultException.unavailable(
                    "the body of history row "
                            + number
                            + " is damaged in "
                            + file.get().path()
                            + ": "
                            + e.getMessage(),
                    "other rows can be read; a backup may have this one");
        }
    }

    private synchronized Optional<HistoryBodyFile> fileOf(long number) {
        return Optional.ofNullable(files.floorEntry(number)).map(Map.Entry::getValue);
    }

    /**
     * Seals all bodies saved until now for a snapshot. The files do not change until the snapshot
     * has linked them.
     *
     * <p>Order: not during {@link #save}.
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

    /** Sealed files of one moment. */
    public final class Sealed {
        private final List<HistoryBodyFile> sealed;

        private Sealed(List<HistoryBodyFile> sealed) {
            this.sealed = sealed;
        }

        /**
         * Links the files into a folder and releases them; returns their names there. Only once.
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
     * Replaces all files by those that a snapshot has linked into this folder, for the bodies of
     * these rows.
     */
    public synchronized void adopt(Path folder, List<HistoryRow> rows) throws IOException {
        release();
        for (HistoryBodyFile file : files.values()) {
            file.delete();
        }
        files.clear();
        growing = Optional.empty();
        for (String name : names(folder)) {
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

    /**
     * Returns those of the rows whose bodies are missing or damaged in the folder of a snapshot.
     */
    public static List<HistoryRow> unreadable(Path folder, List<HistoryRow> rows)
            throws IOException {
        Disk disk = FileDisk.at(folder, Histogram.ofTimes());
        TreeMap<Long, HistoryBodyFile> files = new TreeMap<>();
        for (String name : names(folder)) {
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
            LOG.warn("history rows={} have no file in the snapshot: their bodies are lost", lost);
        }
    }

    /** Gives a file a second name; on a file system without hard links, copies it. */
    public static void link(Path from, Path to) throws IOException {
        try {
            Files.createLink(to, from);
        } catch (UnsupportedOperationException | IOException e) {
            LOG.debug("copied: {}", e.toString());
            Files.copy(from, to);
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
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
            LOG.warn("history was not closed: {}", e.toString());
        }
    }
}
