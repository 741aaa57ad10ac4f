package dev.pharos.server.cli.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.options.StartOptions;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.files.OwnerOnly;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.storage.ConflictPolicy;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code backup}: writes all durable state of a node into one file. */
@Command(
        name = "backup",
        description = {
            "Write a consistent copy of all durable state of a node into one file. Ephemeral"
                    + " instances are not included. A running node can be on another"
                    + " machine. If the node is stopped, the command reads its data folder."
                    + " The command"
                    + " verifies the new backup before it replaces an existing file.",
            "",
            "You can back up a running cluster node only while a majority of the nodes is running."
                    + " If the majority is lost permanently, run pharos cluster recover first,"
                    + " or stop a remaining node and run this command on its machine. The backup"
                    + " then contains every write that this node has."
        },
        footer = {
            "  pharos backup /backups/pharos.backup",
            "  pharos backup /backups/pharos.backup --data /var/lib/pharos/data --json",
            "  pharos backup /backups/pharos.backup --keep 14 --server 10.0.0.7:8848"
        })
public final class BackupCli implements Callable<Integer> {
    private static final String PATH = "/v1/pharos/backup";

    @Mixin private NodeCommand command = new NodeCommand();

    @Parameters(paramLabel = "FILE", description = "The backup file to write.")
    private Path file = Path.of("");

    @Option(
            names = "--keep",
            paramLabel = "COUNT",
            description =
                    "Add the time to the name of the file, and then delete the oldest backups"
                            + " with this name until COUNT are left. The node must be running.")
    private Optional<Integer> keep = Optional.empty();

    @Override
    public Integer call() throws IOException {
        if (keep.isPresent() && keep.get() < 1) {
            throw new PhrasedException(
                    new Phrase("--keep is {count} (expected: at least 1)")
                            .with("count", keep.get()));
        }
        Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
        if (Files.isDirectory(file)) {
            throw new PhrasedException(
                    new Phrase("{file} is a folder (expected: the name of a file in it)")
                            .with("file", file));
        }
        if (Files.exists(file, NOFOLLOW_LINKS) && !Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} is a link, a pipe or a device (expected: the name of a"
                                            + " regular file)")
                            .with("file", file));
        }
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            throw new PhrasedException(
                    new Phrase(
                                    "cannot write to {folder} (expected: an existing folder that"
                                            + " this user can write to)")
                            .with("folder", folder));
        }
        Path part = file.resolveSibling(file.getFileName() + ".part");
        Files.deleteIfExists(part);
        OwnerOnly.createFile(part);
        try {
            Source source = write(part);
            BackupSummary backupSummary = BackupSummary.of(part);
            Path target = keep.isPresent() ? new BackupSeries(file).at(Instant.now()) : file;
            FileUtils.sync(part);
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
            backupSummary.requireComplete(new Phrase("the backup {file}").with("file", target));
            backupSummary.print(
                    command, new Phrase("backed up {file}").with("file", target), target);
            if (source == Source.STOPPED_MEMBER) {
                command.note(ofMember(backupSummary));
            } else if (source == Source.RUNNING_NODE) {
                reportStored();
            }
            if (keep.isPresent()) {
                prune(target, keep.get());
            }
            return 0;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private enum Source {
        RUNNING_NODE,
        STOPPED_NODE,
        STOPPED_MEMBER
    }

    /** Sets the node's metric. A failure is only a warning, because the backup is good. */
    private void reportStored() {
        try {
            NodeClient.Response response = command.node().post(PATH + "/stored", Map.of());
            // Release 0.7.0 has neither this path nor the metric.
            if (response.status() != HttpURLConnection.HTTP_NOT_FOUND) {
                command.node().requireSuccess(response);
            }
        } catch (IOException e) {
            command.note(
                    new Phrase(
                                    "pharos: warning: the backup is stored, but the node's metric"
                                            + " does not show it: {reason}")
                            .with("reason", Phrase.messageOf(e)));
        }
    }

    private void prune(Path newest, int count) throws IOException {
        for (Path old : new BackupSeries(file).before(newest).stream().skip(count - 1L).toList()) {
            Files.delete(old);
            command.line(new Phrase("deleted the old backup {file}").with("file", old));
        }
    }

    /**
     * Returns the warning to print when the backup was read from the data folder of a stopped
     * cluster node.
     */
    private static Phrase ofMember(BackupSummary backupSummary) {
        return new Phrase(
                        "this backup has the state of one node of a cluster, up to revision"
                                + " {revision}; newer writes that only other nodes had are"
                                + " missing")
                .with("revision", backupSummary.counts().revision());
    }

    /**
     * Writes the backup. A series never reads the data folder: the lock could keep the node from
     * starting, and the old data of a stopped member would replace newer backups.
     */
    private Source write(Path part) throws IOException {
        if (keep.isEmpty()
                && !command.isNamed()
                && Files.isDirectory(DataFolder.log(command.data()))) {
            try (DataFolder folder = DataFolder.open(command.data())) {
                return read(folder, part);
            } catch (FindingException e) {
                if (!DataFolder.isTaken(e)) {
                    throw e;
                }
            }
        }
        command.noteServerOfVariable();
        command.node().download("POST", PATH, part);
        return Source.RUNNING_NODE;
    }

    /** Returns the settings if the stopped node keeps its configurations in a database. */
    private static Optional<LoadedSettings> database(DataFolder folder)
            throws IOException, SettingException {
        if (!Files.exists(folder.configCopy())) {
            return Optional.empty();
        }
        LoadedSettings loaded = new StartOptions().withDatabase();
        if (loaded.database().isPresent()) {
            return Optional.of(loaded);
        }
        throw new PhrasedException(
                new Phrase(
                        "cannot read the configurations: the stopped node keeps them in a database,"
                                + " but the settings in the current folder name no database. Either"
                                + " start the node, or run this command in the node's home"
                                + " folder"));
    }

    private Source read(DataFolder folder, Path part) throws IOException {
        try (var node = new OfflineNode(folder, () -> database(folder), ConflictPolicy.STOP)) {
            node.backUp(part);
            return node.isMember() ? Source.STOPPED_MEMBER : Source.STOPPED_NODE;
        } catch (CompletionException e) {
            throw new PhrasedException(Phrase.messageOf(StageFailures.cause(e)), e);
        }
    }
}
