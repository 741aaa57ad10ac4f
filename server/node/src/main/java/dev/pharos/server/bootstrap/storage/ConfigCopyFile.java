package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.settings.NamingSettings;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.StateSnapshotCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.text.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Scanner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores a local copy of the database's configurations, in the snapshot format. It also manages the
 * related files in the same folder.
 */
record ConfigCopyFile(Path folder, Phrase node) implements LocalCopy {
    private static final ChecksummedFile.Kind KIND =
            // "PHAROSCF" in ASCII
            new ChecksummedFile.Kind(new Phrase("copy of configurations"), 0x504841524f534346L, 1);
    private static final String DATABASE_ID = "database-id";
    private static final String PRIMARY = "database-primary";
    private static final int PRIMARY_VERSION = 1;

    @Override
    public void save(Saved copy) throws IOException {
        NamingState.Snapshot none = new NamingState.Snapshot(List.of(), NamingSettings.INITIAL);
        StateSnapshot all = new StateSnapshot(copy.state(), none, AccessView.EMPTY);
        new ChecksummedFile(path(), KIND).replace(parts -> StateSnapshotCodec.write(all, parts));
        // Write the database id only after the configurations. A crash between the two writes
        // leaves new configurations with the old id. That is safe, because a database that has got
        // a new id is still recognized by its old id.
        if (databaseId() != copy.databaseId()) {
            AtomicFile.write(folder, DATABASE_ID, Long.toString(copy.databaseId()));
        }
    }

    @Override
    public boolean exists() {
        return Files.exists(path());
    }

    @Override
    public Optional<Saved> load() throws IOException {
        if (!exists()) {
            return Optional.empty();
        }
        StateSnapshot all =
                StateSnapshotCodec.read(new ChecksummedFile(path(), KIND), Subjects.STANDARD);
        return Optional.of(new Saved(all.configs(), databaseId()));
    }

    @Override
    public void savePrimary(Primary primary) throws IOException {
        String text =
                Stream.of(
                                PRIMARY_VERSION,
                                primary.databaseId(),
                                primary.predecessorId(),
                                primary.term(),
                                primary.server(),
                                primary.isReplica())
                        .map(String::valueOf)
                        .collect(Collectors.joining(" "));
        AtomicFile.write(folder, PRIMARY, text);
    }

    @Override
    public Primary loadPrimary() throws IOException {
        Optional<String> text = DataFolder.read(folder, PRIMARY);
        if (text.isEmpty()) {
            return Primary.NONE;
        }
        try (Scanner in = new Scanner(text.get()).useLocale(Locale.ROOT)) {
            in.nextInt(); // A later version may only append fields.
            return new Primary(
                    in.nextLong(), in.nextLong(), in.nextLong(), in.nextLong(), in.nextBoolean());
        } catch (NoSuchElementException e) {
            throw new IOException(folder.resolve(PRIMARY) + " is damaged", e);
        }
    }

    @Override
    public Path setAside(List<ConfigView> views) throws IOException {
        return new SetAsideFolder(folder.resolve("set-aside")).add(views, Instant.now());
    }

    @Override
    public void forgetCommonAccounts() throws IOException {
        Files.deleteIfExists(DataFolder.commonAccounts(folder));
        FileUtils.sync(folder);
    }

    @Override
    public String commandOptions() {
        return " --data " + ShellWords.quoted(folder.toString());
    }

    private Path path() {
        return DataFolder.configCopy(folder);
    }

    /**
     * Returns the id of the database that the local copy comes from, or 0 if the id is unknown. A
     * data folder with the older format version 2 has no file with this id.
     */
    private long databaseId() throws IOException {
        try {
            return Long.parseLong(DataFolder.read(folder, DATABASE_ID).orElse(""));
        } catch (NumberFormatException _) {
            return 0;
        }
    }
}
