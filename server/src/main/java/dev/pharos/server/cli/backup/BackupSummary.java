package dev.pharos.server.cli.backup;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.cluster.raft.snapshot.BackupFile;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.files.FileUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * A summary of the contents of a valid backup.
 *
 * @param unreadable the history rows whose contents were already damaged when the backup was taken
 */
record BackupSummary(
        long bytes,
        BackupFile.Contents contents,
        NodeSnapshotSource.Counts counts,
        List<HistoryRow> unreadable,
        List<Safeguard> safeguards,
        boolean hasApiTokens) {
    /**
     * Reads and checks a whole backup.
     *
     * @throws IOException if the backup cannot be restored
     */
    static BackupSummary of(Path backup) throws IOException {
        if (!Files.isRegularFile(backup)) {
            throw new IOException("there is no file " + backup);
        }
        Path folder = Files.createTempDirectory("pharos-backup");
        try {
            BackupFile.Contents contents = BackupFile.unpack(backup, folder);
            return new BackupSummary(
                    Files.size(backup),
                    contents,
                    NodeSnapshotSource.countContents(folder),
                    NodeSnapshotSource.unreadable(folder),
                    NodeSnapshotSource.safeguards(folder),
                    NodeSnapshotSource.hasApiTokens(folder));
        } finally {
            FileUtils.delete(folder);
        }
    }

    /**
     * Checks that the backup contains the complete history.
     *
     * @param title the words that name the backup in the error message
     * @throws IOException if history rows are unreadable
     */
    void requireComplete(String title) throws IOException {
        if (!unreadable.isEmpty()) {
            HistoryRow first = unreadable.getFirst();
            throw new IOException(
                    "%s is incomplete: %s of %s history rows cannot be read,"
                                    .formatted(title, unreadable.size(), counts.history())
                            + " starting with row %s of %s".formatted(first.number(), first.key())
                            + " (the rest of the backup can be restored; an older backup may have"
                            + " these rows)");
        }
    }

    /**
     * Returns a message that lists the backup's protected namespaces, and its namespaces with a
     * syntax check. A restore resets these settings, so the operator must check the list.
     */
    String describeSafeguards() {
        return "protected namespaces in this backup: "
                + namespaces(Safeguard.Kind.PROTECTION)
                + "; namespaces with a syntax check: "
                + namespaces(Safeguard.Kind.SYNTAX_CHECK)
                + ". If you turned on a protection or a syntax check after the backup was made,"
                + " turn it on again after you start the node. With a database, that protection or"
                + " syntax check still applies in the meantime";
    }

    private String namespaces(Safeguard.Kind kind) {
        List<String> ids =
                safeguards.stream()
                        .filter(one -> one.kind() == kind)
                        .map(one -> one.namespace().id())
                        .toList();
        return ids.isEmpty() ? "none" : String.join(", ", ids);
    }

    void print(OutputFormat format, String title, Path file) {
        if (format.json()) {
            format.print(json -> members(json, file));
            return;
        }
        format.out().println(title + " " + file);
        TextTable table =
                new TextTable("TAKEN", Instant.ofEpochMilli(contents.atMillis()).toString());
        table.row("REVISION", String.valueOf(counts.revision()));
        table.row("CONFIGURATIONS", String.valueOf(counts.configs()));
        table.row("HISTORY", String.valueOf(counts.history()));
        table.row("NAMESPACES", String.valueOf(counts.namespaces()));
        table.row("SERVICES", String.valueOf(counts.services()));
        table.row("INSTANCES", String.valueOf(counts.instances()));
        table.row("BYTES", String.valueOf(bytes));
        table.row("SHA-256", contents.digest());
        table.print(format.out(), format.language());
    }

    private void members(JsonWriter json, Path file) {
        json.text("file", file.toString())
                .text("taken", Instant.ofEpochMilli(contents.atMillis()).toString())
                .number("revision", counts.revision())
                .number("index", contents.index())
                .number("configurations", counts.configs())
                .number("history", counts.history())
                .number("namespaces", counts.namespaces())
                .number("services", counts.services())
                .number("instances", counts.instances())
                .number("bytes", bytes)
                .text("sha256", contents.digest());
    }
}
