package dev.pharos.server.cli.backup;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.cluster.raft.snapshot.BackupFile;
import dev.pharos.server.cluster.raft.snapshot.NodeSnapshotSource;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.spi.PhrasedException;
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
        AccessView accounts,
        List<Link> linksWithLogin) {
    /**
     * Reads and checks a whole backup.
     *
     * @throws IOException if the backup cannot be restored
     */
    static BackupSummary of(Path backup) throws IOException {
        if (!Files.isRegularFile(backup)) {
            throw new PhrasedException(new Phrase("there is no file {file}").with("file", backup));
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
                    NodeSnapshotSource.accounts(folder),
                    NodeSnapshotSource.linksWithLogin(folder));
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
    void requireComplete(Phrase title) throws IOException {
        if (!unreadable.isEmpty()) {
            HistoryRow first = unreadable.getFirst();
            throw new PhrasedException(
                    new Phrase(
                                    "{backup} is incomplete: {count} of {total} history rows cannot"
                                            + " be read, starting with row {row} of {configuration}"
                                            + " (the rest of the backup can be restored; an older"
                                            + " backup may have these rows)")
                            .with("backup", title)
                            .with("count", unreadable.size())
                            .with("total", counts.history())
                            .with("row", first.number())
                            .with("configuration", first.key()));
        }
    }

    /**
     * Returns a message that lists the backup's protected namespaces, and its namespaces with a
     * syntax check. A restore resets these settings, so the operator must check the list.
     */
    Phrase describeSafeguards() {
        return new Phrase(
                        "protected namespaces in this backup: {protected}; namespaces with a syntax"
                                + " check: {checked}. If you turned on a protection or a syntax"
                                + " check after the backup was made, turn it on again after you"
                                + " start the node. With a database, that protection or syntax"
                                + " check still applies in the meantime")
                .with("protected", namespaces(Safeguard.Kind.PROTECTION))
                .with("checked", namespaces(Safeguard.Kind.SYNTAX_CHECK));
    }

    private Phrase namespaces(Safeguard.Kind kind) {
        List<String> ids =
                safeguards.stream()
                        .filter(one -> one.kind() == kind)
                        .map(one -> one.namespace().id())
                        .toList();
        return ids.isEmpty() ? new Phrase("none") : Phrase.list(ids);
    }

    void print(OutputFormat format, Phrase title, Path file) {
        format.result(json -> members(json, file));
        format.line(title);
        TextTable table = new TextTable(new Phrase("TAKEN"), Words.time(contents.atMillis()));
        table.row(new Phrase("REVISION"), counts.revision());
        table.row(new Phrase("CONFIGURATIONS"), counts.configs());
        table.row(new Phrase("HISTORY"), counts.history());
        table.row(new Phrase("NAMESPACES"), counts.namespaces());
        table.row(new Phrase("SERVICES"), counts.services());
        table.row(new Phrase("INSTANCES"), counts.instances());
        table.row(new Phrase("BYTES"), bytes);
        table.row("SHA-256", contents.digest());
        format.table(table);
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
