package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.backup.PendingRestore;
import dev.pharos.server.bootstrap.StartCheck;
import dev.pharos.server.cli.backup.OfflineNode;
import dev.pharos.server.cli.options.StartOptions;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.storage.ConflictException;
import dev.pharos.server.storage.ConflictPolicy;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code migrate merge}: merges the configurations of a data folder into its database. */
@Command(
        name = "merge",
        description = {
            "Merge the configurations from the data folder of a stopped node into the database that"
                    + " is configured for that node.",
            "",
            "A node merges its data folder into the database automatically when it first starts"
                    + " with a database. That start fails if a configuration differs between the"
                    + " folder and the database. Use this command to resolve the differences."
                    + " Without --keep, the command lists the differences, changes nothing, and"
                    + " exits with 1. A configuration that exists only in the folder or only in the"
                    + " database is always kept."
        },
        footer = {
            "  pharos migrate merge",
            "  pharos migrate merge --keep database",
            "  pharos migrate merge --keep folder --conf my.conf --data /var/lib/pharos/data"
        })
final class MigrateMergeCli implements Callable<Integer> {
    @Mixin private OutputFormat format = new OutputFormat();
    @Mixin private StartOptions options = new StartOptions();

    @Option(
            names = "--keep",
            paramLabel = "database|folder",
            description =
                    "Which version to keep when a configuration differs between the database and"
                            + " the data folder.")
    private Optional<String> keep = Optional.empty();

    @Override
    public Integer call() throws IOException, SettingException {
        ConflictPolicy policy = policy();
        LoadedSettings loaded = options.withDatabase();
        StartCheck.database(loaded); // Fails if no database is configured.
        try (DataFolder folder = DataFolder.open(options.data())) {
            merge(folder, loaded, policy);
            format.result(json -> json.flag("merged", true));
            format.line(
                    new Phrase("the database now contains the configurations of {folder}")
                            .with("folder", folder.path()));
            return 0;
        } catch (ConflictException e) {
            print(e);
            return ExitCodes.NEGATIVE;
        }
    }

    /**
     * Merges the data folder into the database. If the folder was just restored from a backup, a
     * successful merge replaces the pending restore, so the next start does not write the backup to
     * the database.
     */
    private static void merge(DataFolder folder, LoadedSettings loaded, ConflictPolicy policy)
            throws IOException {
        Optional<PendingRestore> restore = PendingRestore.read(folder.path());
        if (restore.isPresent()) {
            restore.get().complete();
        }
        try {
            new OfflineNode(folder, () -> Optional.of(loaded), policy).close();
        } catch (IOException e) {
            if (restore.isPresent()) {
                restore.get().write();
            }
            throw e;
        }
    }

    private ConflictPolicy policy() throws IOException {
        return switch (keep.orElse("")) {
            case "" -> ConflictPolicy.STOP;
            case "database" -> ConflictPolicy.DATABASE;
            case "folder" -> ConflictPolicy.FOLDER;
            default ->
                    throw new PhrasedException(
                            new Phrase("--keep: {value} (expected: database or folder)")
                                    .with("value", keep.orElse("")));
        };
    }

    private void print(ConflictException e) {
        if (format.json()) {
            format.result(
                    json ->
                            json.flag("merged", false)
                                    .objects("differences", e.conflicts(), MigrateMergeCli::write));
            return;
        }
        format.listing(e.conflicts())
                .column(new Phrase("CONFIGURATION"), ConflictException.Conflict::key)
                .column(new Phrase("MD5 IN FOLDER"), ConflictException.Conflict::folder)
                .column(new Phrase("MD5 IN DATABASE"), ConflictException.Conflict::database)
                .print();
        format.note(
                new Phrase(
                        "pharos: nothing was changed; to merge, add --keep database or --keep"
                                + " folder"));
    }

    private static void write(JsonWriter json, ConflictException.Conflict one) {
        json.text("name", one.key().toString())
                .text("md5InFolder", one.folder())
                .text("md5InDatabase", one.database());
    }
}
