package dev.pharos.server.cli.backup;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.options.StartOptions;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.log.BackupSource.Backup;
import dev.pharos.server.storage.ConflictPolicy;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.OptionalLong;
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
                    + " instances are not included. A running node must be on this machine; of a"
                    + " stopped node, the data folder is read. The file is checked before it gets"
                    + " its name, and replaces an existing one.",
            "",
            "A running node of a cluster can be backed up while a majority runs. When the"
                    + " majority is lost for good, stop a remaining node and repeat the command:"
                    + " the file then contains what this node knew to be committed, and pharos"
                    + " restore starts a new cluster from it."
        },
        footer = {
            "",
            "Examples:",
            "  pharos backup /backups/pharos.backup",
            "  pharos backup /backups/pharos.backup --data /var/lib/pharos --json"
        })
public final class BackupCli implements Callable<Integer> {
    private static final String PATH = "/v1/pharos/backup";

    @Mixin private NodeCommand command = new NodeCommand();

    @Parameters(paramLabel = "FILE", description = "The backup file to write.")
    private Path file = Path.of("");

    @Option(
            names = "--unconfirmed",
            description =
                    "For a stopped node of a cluster: include the writes at the end of its log that"
                            + " it did not know to be committed. Some may have been acknowledged.")
    private boolean unconfirmed;

    @Override
    public Integer call() throws IOException {
        Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder (expected: the name of a file in it)");
        }
        if (Files.exists(file, NOFOLLOW_LINKS) && !Files.isRegularFile(file, NOFOLLOW_LINKS)) {
            throw new IOException(
                    file + " is a link, a pipe or a device (expected: the name of a regular file)");
        }
        if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
            throw new IOException(
                    "cannot write to "
                            + folder
                            + " (expected: an existing folder that this user can write to)");
        }
        Path part = file.resolveSibling(file.getFileName() + ".part");
        Files.deleteIfExists(part);
        Files.createFile(part, FileUtils.ownerOnly(folder)); // it has the key that signs tokens
        try {
            OptionalLong left = write(part);
            BackupSummary backupSummary = BackupSummary.of(part);
            FileUtils.sync(part);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
            backupSummary.requireComplete("what was backed up into " + file);
            backupSummary.print(command, "backed up", file);
            left.ifPresent(entries -> command.err().println(ofMember(backupSummary, entries)));
            return 0;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Returns the note on a backup that was read from one stopped node of a cluster. */
    private static String ofMember(BackupSummary backupSummary, long left) {
        return "this backup has the state of one node of a cluster, up to revision "
                + backupSummary.counts().revision()
                + "; newer writes that only other nodes had are missing"
                + (left == 0
                        ? ""
                        : ("; the last %d entries of its log are left out, as it did not know them"
                                        + " to be committed (--unconfirmed includes them)")
                                .formatted(left));
    }

    /**
     * Writes the backup. Returns the number of log entries that were left out; empty when it comes
     * from a running node or a standalone one.
     */
    private OptionalLong write(Path part) throws IOException {
        if (command.target().isNamed()
                || !Files.isDirectory(command.target().data().resolve("raft"))) {
            command.node().download(PATH, part);
            return OptionalLong.empty();
        }
        try (DataFolder folder = DataFolder.open(command.target().data())) {
            return read(folder, part);
        } catch (FindingException e) {
            if (!DataFolder.isTaken(e)) {
                throw e;
            }
            command.node().download(PATH, part);
            return OptionalLong.empty();
        }
    }

    private static OfflineNode open(OfflineDataFolder still, DataFolder folder) throws IOException {
        if (!Files.exists(folder.configCopy())) {
            return OfflineNode.open(still);
        }
        try {
            LoadedSettings loaded = new StartOptions().withDatabase();
            if (loaded.database().isPresent()) {
                return OfflineNode.open(still, folder, loaded, ConflictPolicy.STOP);
            }
        } catch (SettingException e) {
            throw new IOException(e.getMessage(), e);
        }
        throw new IOException(
                "this node has last run with its configurations in a database, and the settings"
                        + " found here have none (expected: a running node, or the home folder of"
                        + " the node as the current one)");
    }

    private OptionalLong read(DataFolder folder, Path part) throws IOException {
        try (OfflineDataFolder still = OfflineDataFolder.of(folder, unconfirmed);
                OfflineNode node = open(still, folder);
                Backup backup = node.backups().take().toCompletableFuture().join();
                OutputStream out = Files.newOutputStream(part)) {
            backup.writeTo(out);
            return still.omittedEntries();
        } catch (CompletionException e) {
            throw new IOException(StageFailures.cause(e).getMessage(), e);
        }
    }
}
