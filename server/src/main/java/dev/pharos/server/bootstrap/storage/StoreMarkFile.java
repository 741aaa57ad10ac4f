package dev.pharos.server.bootstrap.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.backup.PendingRestore;
import dev.pharos.server.cluster.agreement.StoreAgreement;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.cluster.report.StoreMark.Standing;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.storage.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file in which a cluster member stores its {@link StoreMark}, as one line. */
public record StoreMarkFile(DataFolder folder) implements StoreAgreement.MarkWriter {
    private static final String NAME = "cluster-store";

    /** Returns the address of the configured store, in the format of a {@link StoreMark}. */
    public static String addressOf(LoadedSettings loaded) {
        return loaded.database().stream()
                .flatMap(database -> database.addresses().stream())
                .map(one -> StorageSettings.placeOf(one.url()))
                .sorted()
                .collect(Collectors.joining(","));
    }

    /**
     * Returns the store that this node last used. Call this before the startup gives a new folder
     * its node id or deletes the local copy of a database.
     */
    public StoreMark read(LoadedSettings loaded) throws IOException {
        if (PendingRestore.read(folder.path()).isPresent()) {
            // After a restore, this node starts a new cluster.
            return new StoreMark(Standing.CONFIRMED, addressOf(loaded));
        }
        if (!folder.hasData()) {
            return StoreMark.NONE;
        }
        Path file = folder.path().resolve(NAME);
        if (!Files.exists(file)) {
            return derive(loaded);
        }
        String[] words = new String(Files.readAllBytes(file), UTF_8).strip().split(" ", 2);
        return Stream.of(Standing.values())
                .filter(standing -> standing.name().equals(words[0]))
                .findFirst()
                .map(standing -> new StoreMark(standing, words.length > 1 ? words[1] : ""))
                .orElse(StoreMark.NONE);
    }

    /**
     * Derives the mark for a folder that has none, because release 0.3.0 or a standalone node last
     * used it. The cluster of such a node may be in the middle of moving to the database.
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

    /** Writes the mark only if it has changed, so that a node can restart on a full disk. */
    public void keep(StoreMark mark) throws IOException {
        Path file = folder.path().resolve(NAME);
        String line = mark.standing() + " " + mark.address() + "\n";
        if (!Files.exists(file) || !new String(Files.readAllBytes(file), UTF_8).equals(line)) {
            write(mark);
        }
    }

    /** Deletes the mark. A standalone node may change its store, so the mark could become wrong. */
    public void delete() throws IOException {
        Files.deleteIfExists(folder.path().resolve(NAME));
    }
}
