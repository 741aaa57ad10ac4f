package dev.pharos.server.cluster.raft.history;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.cluster.codec.CodecException;
import dev.pharos.server.cluster.codec.CodecParsers;
import dev.pharos.server.cluster.raft.snapshot.BackupFile;
import dev.pharos.server.cluster.raft.snapshot.SnapshotChecksum;
import dev.pharos.server.cluster.raft.snapshot.StateSnapshotFile;
import dev.pharos.server.cluster.raft.storage.Disk;
import dev.pharos.server.cluster.raft.storage.FileDisk;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.cluster.raft.storage.LogExtentFile;
import dev.pharos.server.cluster.raft.storage.RecordHeader;
import dev.pharos.server.cluster.raft.storage.SegmentLog;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.SegmentName;
import dev.pharos.server.cluster.raft.storage.SimDisk;
import dev.pharos.server.cluster.raft.storage.TestRecords;
import dev.pharos.server.fixtures.Checksums;
import dev.pharos.server.fixtures.Parser;
import dev.pharos.server.metrics.Histogram;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Parsers of the log's files, of snapshots and of backups. */
public final class StorageParsers {
    private static final SegmentLogSettings SETTINGS = new SegmentLogSettings(1 << 10);

    private StorageParsers() {}

    public static List<Parser> all(Path folder) throws IOException {
        SimDisk disk = new SimDisk(0);
        try (SegmentLog log = disk.log(SETTINGS)) {
            log.append(TestRecords.batch("one", "two"));
            log.append(TestRecords.batch("three"));
        }
        String segment =
                disk.names().stream()
                        .filter(name -> SegmentName.parse(name).isPresent())
                        .findFirst()
                        .orElseThrow();
        Path state = folder.resolve(StateSnapshotFile.NAME);
        new StateSnapshotFile(state).write(CodecParsers.snapshot(2));
        new SnapshotChecksum(7, 2, 99).write(folder);
        return List.of(
                fileOfLog("log-segment", disk, segment)
                        .repairedBy(
                                file ->
                                        Checksums.ofRecords(
                                                file,
                                                SegmentName.HEADER_BYTES,
                                                RecordHeader.BYTES)),
                fileOfLog("log-extent", disk, LogExtentFile.FILE)
                        .repairedBy(file -> Checksums.ofHeader(file, 32)),
                Parser.ofChecksummedFile(
                        "snapshot", state, file -> new StateSnapshotFile(file).read()),
                Parser.ofChecksummedFile(
                        "snapshot-checksum",
                        folder.resolve(SnapshotChecksum.FILE),
                        _ -> SnapshotChecksum.read(folder)),
                history(folder),
                backup(folder));
    }

    /** Opens the log with one of its files changed, and reads all records. */
    private static Parser fileOfLog(String name, SimDisk disk, String file) throws IOException {
        Parser.Parse parse =
                input -> {
                    SimDisk changed = disk.copy();
                    try (Disk.OpenFile open = changed.open(file)) {
                        open.truncate(0);
                        open.write(ByteBuffer.wrap(input), 0);
                    }
                    try (SegmentLog log = changed.log(SETTINGS)) {
                        var _ = TestRecords.all(log);
                    }
                };
        try (Disk.OpenFile open = disk.open(file)) {
            ByteBuffer sample = ByteBuffer.allocate((int) open.size());
            open.read(sample, 0);
            return Parser.of(name, parse, List.of(sample.array()))
                    .refusingWith(LogException.Damaged.class);
        }
    }

    private static Parser history(Path folder) throws IOException {
        ConfigState state = new ConfigState();
        state.apply(HistoryFixture.publish("a", "one"));
        state.apply(HistoryFixture.publish("a", "two"));
        List<HistoryRow.RowWithBody> rows = state.drainHistoryChange().added();
        long first = rows.getFirst().row().number();
        Disk disk = FileDisk.at(folder, Histogram.ofTimes());
        HistoryBodyFile written = HistoryBodyFile.create(disk, first);
        written.append(rows.stream().map(HistoryBodyRecord::of).toList());
        written.seal();
        Parser.Read read =
                _ -> {
                    HistoryBodyFile file = HistoryBodyFile.sealed(disk, first);
                    for (HistoryRow.RowWithBody row : rows) {
                        var _ = file.read(row.row().number());
                    }
                };
        // HistoryFiles adds the name of the file to both refusals.
        return Parser.ofFile(
                        "history",
                        written.path(),
                        read,
                        List.of(Files.readAllBytes(written.path())))
                .refusingWith(IOException.class)
                .refusingWith(CodecException.class)
                .repairedBy(
                        file ->
                                Checksums.ofRecords(
                                        file,
                                        HistoryFileHeader.BYTES,
                                        HistoryBodyRecord.FRAME_BYTES));
    }

    private static Parser backup(Path folder) throws IOException {
        Files.writeString(folder.resolve("small"), "text");
        ByteArrayOutputStream sample = new ByteArrayOutputStream();
        try (BackupFile backup =
                new BackupFile(folder, List.of("small", SnapshotChecksum.FILE), 7, 8, () -> {})) {
            backup.writeTo(sample);
        }
        Path target = Files.createDirectories(folder.resolve("unpacked"));
        return Parser.ofFile(
                        "backup",
                        folder.resolve("backup"),
                        file -> BackupFile.unpack(file, target),
                        List.of(sample.toByteArray()))
                .repairedBy(Checksums::ofWhole);
    }
}
