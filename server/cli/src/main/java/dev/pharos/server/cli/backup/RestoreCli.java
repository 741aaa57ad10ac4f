package dev.pharos.server.cli.backup;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.backup.BackupRestorer;
import dev.pharos.server.backup.PendingRestore;
import dev.pharos.server.bootstrap.storage.CommonAccountsFile;
import dev.pharos.server.cli.options.DataFolderOption;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import dev.pharos.server.storage.RestorePolicy;
import dev.pharos.server.text.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code restore}: checks a backup or restores it into a data folder. */
@Command(
        name = "restore",
        description = {
            "Restore a backup into the data folder of a stopped node, or only check the file.",
            "When you start a node on this folder, the node forms a new cluster. If the node's"
                    + " settings name a database, the node writes the restored configurations to"
                    + " that database. If the database already contains different configurations,"
                    + " you must give --force or --keep-database. With --force, the overwritten"
                    + " versions stay in the history of each configuration."
        },
        footer = {
            "  pharos restore /backups/pharos.backup --verify",
            "  pharos restore /backups/pharos.backup --data /var/lib/pharos/data",
            "  pharos restore /backups/pharos.backup --force"
        })
public final class RestoreCli implements Callable<Integer> {
    @Mixin private OutputFormat format = new OutputFormat();
    @Mixin private DataFolderOption data = new DataFolderOption();

    @Parameters(paramLabel = "FILE", description = "A file written by pharos backup.")
    private Path file = Path.of("");

    @Option(names = "--verify", description = "Only check the file and print what it contains.")
    private boolean verify;

    @Option(
            names = "--force",
            description =
                    "Restore even if the data folder already contains data. The old data is moved"
                            + " to another folder. If the node uses a database, the data in the"
                            + " database is overwritten too.")
    private boolean force;

    @Option(
            names = "--keep-database",
            description =
                    "Leave the configurations and accounts in the database as they are. The users,"
                            + " roles and permissions of the backup are not restored.")
    private boolean keepsDatabase;

    @Override
    public Integer call() throws IOException {
        BackupSummary backupSummary = BackupSummary.of(file);
        if (verify) {
            backupSummary.requireComplete(Phrase.of(file));
            backupSummary.print(format, new Phrase("whole: {file}").with("file", file), file);
            return 0;
        }
        try (DataFolder folder = openFolder()) {
            RestorePolicy policy = policy(folder);
            RunningMembers.requireNone(folder);
            PreviousData previous = new PreviousData(folder, format);
            Optional<StateSnapshot> state = previous.load();
            state.ifPresent(old -> previous.compare(old, backupSummary));
            Optional<AccessView> dropped =
                    policy == RestorePolicy.KEEP
                            ? Optional.of(
                                    state.flatMap(RestoreCli::accountsIn)
                                            .orElse(backupSummary.accounts()))
                            : Optional.empty();
            boolean isLoss = previous.isLost(state, backupSummary);
            AccessView before = state.map(StateSnapshot::access).orElse(AccessView.EMPTY);
            var accounts = new AccountChanges(before, backupSummary.accounts());
            // A database keeps its accounts if the backup has none.
            boolean keepsUsers =
                    policy == RestorePolicy.KEEP
                            || (backupSummary.accounts().users().isEmpty()
                                    && Files.exists(folder.configCopy()));
            Optional<Path> aside =
                    BackupRestorer.restoreTo(folder, file, before, force, isLoss, policy);
            if (dropped.isPresent()) {
                new CommonAccountsFile(DataFolder.commonAccounts(folder.path()))
                        .dropped()
                        .save(dropped.get());
            }
            backupSummary.print(
                    format,
                    new Phrase("restored into {folder} from {file}")
                            .with("folder", folder.path())
                            .with("file", file),
                    file);
            aside.ifPresent(
                    old ->
                            format.note(
                                    new Phrase("the previous data is in {folder}")
                                            .with("folder", old)));
            format.note(
                    isLoss
                            ? new Phrase(
                                    "running applications keep the contents that only"
                                            + " they have. After the start, run `pharos config"
                                            + " recover` to bring these contents back. This does"
                                            + " not cover contents that the restore replaces in a"
                                            + " database")
                            : new Phrase(
                                    "after the start, running applications get the"
                                            + " contents of the backup"));
            if (policy == RestorePolicy.REPLACE) {
                format.note(
                        new Phrase(
                                "if this node has a database, the next start replaces the"
                                        + " configurations and accounts in the database with the"
                                        + " backup. To leave the database as it is, repeat this"
                                        + " command with --keep-database"));
            }
            if (policy == RestorePolicy.KEEP) {
                format.note(
                        new Phrase(
                                "the users, roles and permissions of the backup were not restored."
                                        + " At its next start, the node reads the accounts from the"
                                        + " database instead. Its log then lists each account"
                                        + " that differs from the former state"));
            } else if (keepsDatabase) {
                format.note(
                        new Phrase(
                                "--keep-database was ignored, because this data folder was last"
                                        + " used without a database. The accounts of the backup"
                                        + " were restored. If the node is now configured to use a"
                                        + " database, run this command again before you start the"
                                        + " node"));
            }
            if (state.isPresent() && !keepsUsers) {
                accounts.ofUsers().forEach(format::note);
            }
            accounts.ofTokens().forEach(format::note);
            for (Link link : backupSummary.linksWithLogin()) {
                format.note(
                        new Phrase(
                                        "backups leave out the password of the link {link}, so the"
                                                + " link copies nothing until you run pharos link"
                                                + " change {link} --user {user}")
                                .with("link", link.name())
                                .with("user", ShellWords.quoted(link.connection().user())));
            }
            format.note(backupSummary.describeSafeguards());
        }
        return 0;
    }

    /**
     * Opens the data folder. If the folder is in use, this method replaces the error, because the
     * advice in that error is about starting a node.
     */
    private DataFolder openFolder() throws IOException {
        try {
            return DataFolder.open(data.path());
        } catch (IOException e) {
            if (!DataFolder.isTaken(e)) {
                throw e;
            }
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was restored, because a node or another command is"
                                            + " using the data folder {folder} (folder-locked;"
                                            + " remedy: stop the node or wait for the command, and"
                                            + " then run this command again)")
                            .with("folder", data.path()),
                    e);
        }
    }

    /**
     * Returns the accounts in the data that the restore replaces. They include the changes that the
     * database has missed during an outage.
     */
    private static Optional<AccessView> accountsIn(StateSnapshot state) {
        return Optional.of(state.access()).filter(accounts -> !accounts.users().isEmpty());
    }

    /**
     * Returns the restore policy that the options select.
     *
     * <p>{@code --keep-database} is ignored for a node that has run without a database. The option
     * skips the user accounts in the backup, so such a node would have no accounts at all.
     */
    private RestorePolicy policy(DataFolder folder) throws IOException {
        if (keepsDatabase) {
            boolean hasNoDatabase =
                    folder.hasRunWithoutDatabase() && PendingRestore.read(folder.path()).isEmpty();
            return hasNoDatabase ? RestorePolicy.STOP : RestorePolicy.KEEP;
        }
        return force ? RestorePolicy.REPLACE : RestorePolicy.STOP;
    }
}
