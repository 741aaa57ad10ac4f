package dev.pharos.server.cluster.raft.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.cluster.raft.storage.Disk;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.FileDisk;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.metrics.Histogram;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Promises of the history files beyond the contract of a store. */
final class HistoryFilesTest {
    private static final long FILE_BYTES = 10_000;
    private static final int ROWS = 100;
    private static final String TEXT = "x".repeat(500);

    @TempDir Path folder;
    private Path home;
    private Path snapshot;

    @BeforeEach
    void makeFolders() throws IOException {
        home = folder.resolve("history");
        snapshot = Files.createDirectory(folder.resolve("snapshot"));
    }

    @Test
    void sealsLargeFilesAndReadsAllOfThem() throws Exception {
        HistoryFixture historyFixture = filled(open());
        assertThat(names(home)).hasSizeBetween(5, 10);
        assertThat(historyFixture.contents("d"))
                .hasSize(ROWS)
                .contains(TEXT + 0, TEXT + (ROWS - 2));
    }

    @Test
    void restoresTheHistoryFromASnapshot() throws Exception {
        HistoryFiles files = open();
        HistoryFixture historyFixture = filled(files);
        HistoryFiles.Sealed sealed = files.seal();
        ConfigState.Snapshot image = historyFixture.state().snapshot();
        List<HistoryRow> rows = image.history();
        List<String> contents = historyFixture.contents("d");
        historyFixture.apply(HistoryFixture.publish("d", "later"));
        assertThat(sealed.linkInto(snapshot)).containsExactlyElementsOf(names(snapshot));
        historyFixture.apply(HistoryFixture.publish("d", "last"));
        List<String> laterContents = historyFixture.contents("d");
        files.close();

        HistoryFiles again = open();
        assertThat(names(home)).isEmpty();
        again.adopt(snapshot, rows);
        for (int i = 0; i < rows.size(); i++) {
            assertThat(text(again, rows.get(i).number())).isEqualTo(contents.get(i));
        }
        assertThat(again.load(ROWS + 1)).isEmpty();
        HistoryFixture other = new HistoryFixture(again);
        other.state().restore(image);
        other.apply(HistoryFixture.publish("d", "later"));
        other.apply(HistoryFixture.publish("d", "last"));
        assertThat(other.contents("d")).isEqualTo(laterContents).startsWith("later");
    }

    @Test
    void keepsRowsForASnapshotThatArePurgedMeanwhile() throws Exception {
        HistoryFiles files = open();
        HistoryFixture historyFixture = filled(files);
        HistoryFiles.Sealed sealed = files.seal();
        List<HistoryRow> rows = historyFixture.rows();
        historyFixture.keepNewest(1);
        int before = names(home).size();
        sealed.linkInto(snapshot);
        assertThat(names(home)).hasSizeLessThan(before);

        HistoryFiles again = open();
        again.adopt(snapshot, rows);
        for (HistoryRow row : rows) {
            assertThat(again.load(row.number())).isPresent();
        }
    }

    @Test
    void deletesUnusedAndCompactsSparseFiles() throws Exception {
        HistoryFiles files = open();
        HistoryFixture historyFixture = filled(files);
        historyFixture.apply(HistoryFixture.publish("rare", "r"));
        for (int i = 0; i < ROWS; i++) {
            historyFixture.apply(HistoryFixture.publish("d", TEXT + "again" + i));
        }
        long full = bytes(home);
        historyFixture.keepNewest(5);
        for (int i = 0; i < ROWS; i++) { // each change compacts one file at most
            historyFixture.apply(HistoryFixture.publish("d", TEXT + "more" + i));
            historyFixture.keepNewest(5);
        }
        assertThat(historyFixture.contents("rare")).containsExactly("r");
        assertThat(historyFixture.contents("d")).hasSize(5);
        assertThat(bytes(home)).isLessThan(full / 3).isLessThan(4 * FILE_BYTES);
    }

    @Test
    void compactsASparseFileOnlyWhenMostOfTheHistoryIsUnused() throws Exception {
        HistoryFixture historyFixture = new HistoryFixture(open());
        historyFixture.apply(HistoryFixture.publish("rare", "r"));
        for (int i = 0; i < ROWS; i++) {
            historyFixture.apply(HistoryFixture.publish("d", TEXT + i));
        }
        Path first = home.resolve(names(home).stream().sorted().findFirst().orElseThrow());
        long whole = Files.size(first);

        historyFixture.keepNewest(ROWS * 3 / 4);
        assertThat(first).hasSize(whole);

        historyFixture.keepNewest(1);
        assertThat(Files.size(first)).isLessThan(whole / 10);
        assertThat(historyFixture.contents("rare")).containsExactly("r");
    }

    @Test
    void compactsASparseFileFromASnapshot() throws Exception {
        HistoryFiles files = open();
        HistoryFixture before = new HistoryFixture(files);
        before.apply(HistoryFixture.publish("rare", "r"));
        for (int i = 0; i < ROWS; i++) {
            before.apply(HistoryFixture.publish("d", TEXT + i));
        }
        before.keepNewest(ROWS * 3 / 4);
        files.seal().linkInto(snapshot);
        ConfigState.Snapshot image = before.state().snapshot();
        files.close();
        HistoryFiles again = open();
        again.adopt(snapshot, image.history());
        HistoryFixture after = new HistoryFixture(again);
        after.state().restore(image);
        Path first = home.resolve(names(home).stream().sorted().findFirst().orElseThrow());

        after.keepNewest(1);

        assertThat(Files.size(first)).isLessThan(FILE_BYTES / 10);
        assertThat(after.contents("rare")).containsExactly("r");
    }

    @Test
    void keepsEveryWantedRowOfACompactedFile() throws Exception {
        HistoryFixture historyFixture = new HistoryFixture(HistoryFiles.open(home, 60_000));
        List<String> wanted = new ArrayList<>();
        for (int i = 0; i < 600; i++) { // runs of one to four wanted rows between others
            boolean isWanted = i % 20 < 1 + i / 20 % 4;
            String dataId = isWanted ? "kept" + i : "busy";
            historyFixture.apply(HistoryFixture.publish(dataId, TEXT + i));
            if (isWanted) {
                wanted.add(String.valueOf(i));
            }
        }
        long full = bytes(home);

        for (int rows = 250; rows > 0; rows -= 10) { // each change compacts one file at most
            historyFixture.keepNewest(rows);
        }

        assertThat(bytes(home)).isLessThan(full * 2 / 3);
        assertThat(wanted)
                .allSatisfy(
                        i ->
                                assertThat(historyFixture.contents("kept" + i))
                                        .containsExactly(TEXT + i));
    }

    @Test
    void losesOnlyTheDamagedRow() throws Exception {
        HistoryFiles files = open();
        HistoryFixture historyFixture = filled(files);
        files.seal().linkInto(snapshot);
        Path file = home.resolve(names(home).getFirst());
        byte[] bytes = Files.readAllBytes(file);
        List<Long> lost = new ArrayList<>();
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        for (HistoryRow row : historyFixture.rows()) {
            try {
                assertThat(files.load(row.number())).isPresent();
            } catch (FaultException e) {
                lost.add(row.number());
                assertThat(e.fault()).isInstanceOf(Fault.Unavailable.class);
                assertThat(e.getMessage()).contains("row " + row.number(), file.toString());
            }
        }
        assertThat(lost).hasSize(1);
    }

    @Test
    void refusesAFileOfALaterFormat() throws Exception {
        HistoryFiles files = open();
        filled(files);
        files.seal().linkInto(snapshot);
        Path file = snapshot.resolve(names(snapshot).getFirst());
        Files.write(file, HistoryFileHeader.of(2, 1).array());
        assertThatThrownBy(() -> open().adopt(snapshot, List.of()))
                .hasMessageContaining(
                        "has version 2 (expected: 1; it was written by a newer release of Pharos)");
    }

    @Test
    void waitsForSpaceOnAFullDisk() throws Exception {
        LimitedDisk disk = new LimitedDisk(FileDisk.at(home, Histogram.ofTimes()));
        HistoryFiles files = HistoryFiles.open(disk, FILE_BYTES);
        List<String> heard = new CopyOnWriteArrayList<>();
        files.setDiskSpaceListener(
                new DiskSpaceListener() {
                    @Override
                    public void diskFull(LogException.Full full) {
                        heard.add("gone");
                    }

                    @Override
                    public void spaceAvailable() {
                        heard.add("back");
                    }
                });
        HistoryFixture historyFixture = filled(files);
        disk.full = true;
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(
                        () -> historyFixture.apply(HistoryFixture.publish("d", "waits")),
                        Thread.ofPlatform()::start);
        await().untilAsserted(() -> assertThat(heard).contains("gone"));
        assertThat(text(files, 1)).as("reads go on meanwhile").isEqualTo(TEXT + 0);
        assertThat(writer).isNotDone();
        disk.full = false;
        writer.get(1, TimeUnit.MINUTES);
        assertThat(heard).containsExactly("gone", "back");
        assertThat(historyFixture.contents("d").getFirst()).isEqualTo(TEXT + (ROWS - 1));
    }

    @Test
    void closesWhileItWaitsForDiskSpace() throws Exception {
        LimitedDisk disk = new LimitedDisk(FileDisk.at(home, Histogram.ofTimes()));
        HistoryFiles files = HistoryFiles.open(disk, FILE_BYTES);
        disk.full = true;
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(
                        () -> new HistoryFixture(files).apply(HistoryFixture.publish("d", "waits")),
                        Thread.ofPlatform()::start);
        files.close();
        writer.get(1, TimeUnit.MINUTES);
    }

    private HistoryFiles open() throws IOException {
        return HistoryFiles.open(home, FILE_BYTES);
    }

    /** Returns a history with the rows 1 to {@link #ROWS} of one configuration. */
    private static HistoryFixture filled(HistoryFiles files) {
        HistoryFixture historyFixture = new HistoryFixture(files);
        for (int i = 0; i < ROWS; i++) {
            historyFixture.apply(HistoryFixture.publish("d", TEXT + i));
        }
        return historyFixture;
    }

    private static String text(HistoryFiles files, long number) {
        return files.load(number).orElseThrow().content().text();
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static long bytes(Path folder) throws IOException {
        long sum = 0;
        for (String name : names(folder)) {
            sum += Files.size(folder.resolve(name));
        }
        return sum;
    }

    /** Real folder whose disk can be full. */
    private static final class LimitedDisk implements Disk {
        private final Disk disk;
        private volatile boolean full;

        LimitedDisk(Disk disk) {
            this.disk = disk;
        }

        @Override
        public Path folder() {
            return disk.folder();
        }

        @Override
        public List<String> names() throws IOException {
            return disk.names();
        }

        @Override
        public OpenFile open(String name) throws IOException {
            return new Guarded(disk.open(name));
        }

        @Override
        public void rename(String from, String to) throws IOException {
            disk.rename(from, to);
        }

        @Override
        public void delete(String name) throws IOException {
            disk.delete(name);
        }

        private final class Guarded implements OpenFile {
            private final OpenFile openFile;

            Guarded(OpenFile openFile) {
                this.openFile = openFile;
            }

            @Override
            public long size() throws IOException {
                return openFile.size();
            }

            @Override
            public void read(ByteBuffer into, long offset) throws IOException {
                openFile.read(into, offset);
            }

            @Override
            public void write(ByteBuffer from, long offset) throws IOException {
                if (full) {
                    openFile.write(from.slice(0, from.remaining() / 2), offset);
                    throw new LogException.Full(folder(), new IOException("no room"));
                }
                openFile.write(from, offset);
            }

            @Override
            public void truncate(long size) throws IOException {
                openFile.truncate(size);
            }

            @Override
            public void sync() throws IOException {
                openFile.sync();
            }

            @Override
            public void close() throws IOException {
                openFile.close();
            }
        }
    }
}
