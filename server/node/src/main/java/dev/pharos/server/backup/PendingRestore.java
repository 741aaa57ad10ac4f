package dev.pharos.server.backup;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.storage.RestorePolicy;
import dev.pharos.server.text.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * A restore of a backup that is half done: the data folder is restored, but the database is not.
 * The node finishes the restore at its next start. Only then is it certain whether the node uses a
 * database.
 *
 * @param backup the path of the backup file, for use in messages
 */
public record PendingRestore(Path folder, RestorePolicy policy, String backup) {
    private static final String NAME = "restored";

    /** Returns the pending restore of a data folder, if there is one. */
    public static Optional<PendingRestore> read(Path folder) throws IOException {
        return DataFolder.read(folder, NAME).map(line -> parse(folder, line));
    }

    private static PendingRestore parse(Path folder, String line) {
        String[] words = line.split(" ", 2);
        RestorePolicy policy =
                Arrays.stream(RestorePolicy.values())
                        .filter(one -> one.name().equals(words[0]))
                        .findFirst()
                        .orElse(RestorePolicy.STOP);
        return new PendingRestore(folder, policy, words[words.length - 1]);
    }

    /**
     * Records this restore in the data folder. The record is safely on disk when this method
     * returns.
     */
    public void write() throws IOException {
        AtomicFile.write(folder, NAME, policy + " " + backup);
    }

    /** Deletes the record of this restore durably, so that no later start repeats the restore. */
    public void complete() throws IOException {
        Files.deleteIfExists(folder.resolve(NAME));
        FileUtils.sync(folder);
    }

    /**
     * Checks the restore for a node that has no database. Fails if the restore was run with {@code
     * --keep-database}. Such a restore leaves out the user accounts of the backup, so the node
     * would start without users.
     */
    public void requireAccounts() throws IOException {
        if (policy == RestorePolicy.KEEP) {
            throw new PhrasedException(
                    new Phrase(
                                    "the data folder was restored with --keep-database, so the node"
                                            + " takes its accounts from the database. But the"
                                            + " settings name no database. Add the database"
                                            + " settings, or run `{command}` to restore the"
                                            + " accounts from the backup")
                            .with("command", forcedCommand()));
        }
    }

    private String forcedCommand() {
        return "pharos restore %s --data %s --force"
                .formatted(ShellWords.quoted(backup), ShellWords.quoted(folder.toString()));
    }

    /**
     * Returns advice that names the commands for resolving a difference between the backup and the
     * database.
     */
    Phrase remedy() {
        String command = forcedCommand();
        return new Phrase(
                        "to replace the configurations and accounts in the database, run"
                                + " `{command}` and start the node; to keep them, run `{command}"
                                + " --keep-database`")
                .with("command", command);
    }
}
