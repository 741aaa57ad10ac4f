package dev.pharos.server.bootstrap.storage;

import dev.pharos.server.backup.PendingRestore;
import dev.pharos.server.cluster.agreement.StoreAgreement;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.cluster.report.StoreMark.Standing;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.spi.DatabaseUrls;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file in which a cluster member records where it stores configurations. The file holds a
 * {@link StoreMark} as one line.
 */
public record StoreMarkFile(DataFolder folder) implements StoreAgreement.MarkWriter {
    private static final String NAME = "cluster-store";

    /**
     * Returns the database addresses from the settings, in the format of a {@link StoreMark}.
     * Returns an empty string if the node uses no database.
     */
    public static String addressOf(LoadedSettings loaded) {
        return loaded.database().stream()
                .flatMap(database -> database.addresses().stream())
                .map(one -> DatabaseUrls.place(one.url()))
                .sorted()
                .collect(Collectors.joining(","));
    }

    /**
     * Returns where this node last stored its configurations.
     *
     * <p>Call this early in the startup. The result depends on two files that the startup may
     * change: the node id, and the local copy of the database.
     */
    public StoreMark read(LoadedSettings loaded) throws IOException {
        if (PendingRestore.read(folder.path()).isPresent()) {
            // After a backup was restored, this node starts a new cluster. So its own settings
            // decide where configurations are stored.
            return new StoreMark(Standing.CONFIRMED, addressOf(loaded));
        }
        if (!folder.hasData()) {
            return StoreMark.NONE;
        }
        Optional<String> line = DataFolder.read(folder.path(), NAME);
        if (line.isEmpty()) {
            return derive(loaded);
        }
        String[] words = line.get().split(" ", 2);
        return Stream.of(Standing.values())
                .filter(standing -> standing.name().equals(words[0]))
                .findFirst()
                .map(standing -> new StoreMark(standing, words.length > 1 ? words[1] : ""))
                .orElse(StoreMark.NONE);
    }

    /**
     * Infers where configurations were stored, for a data folder that lacks this file. Pharos 0.3.0
     * and standalone nodes do not write the file.
     *
     * <p>A local copy of a database shows that this node has used a database. The cluster then
     * counts as still migrating, because other members may still use their data folders.
     */
    private StoreMark derive(LoadedSettings loaded) {
        if (!Files.exists(folder.configCopy())) {
            return new StoreMark(Standing.CONFIRMED, StoreMark.FOLDER);
        }
        return loaded.database().isPresent()
                ? new StoreMark(Standing.MOVING, addressOf(loaded))
                : StoreMark.NONE;
    }

    @Override
    public void write(StoreMark mark) throws IOException {
        AtomicFile.write(folder.path(), NAME, mark.standing() + " " + mark.address());
    }

    /**
     * Writes the file only if its content would change, so that a node can restart on a full disk.
     */
    public void keep(StoreMark mark) throws IOException {
        String line = (mark.standing() + " " + mark.address()).strip();
        if (!DataFolder.read(folder.path(), NAME).equals(Optional.of(line))) {
            write(mark);
        }
    }

    /**
     * Deletes the file. Call this on a standalone node, because such a node does not keep the file
     * up to date.
     */
    public void delete() throws IOException {
        Files.deleteIfExists(folder.path().resolve(NAME));
    }
}
