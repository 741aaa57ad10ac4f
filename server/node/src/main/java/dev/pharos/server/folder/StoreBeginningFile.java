package dev.pharos.server.folder;

import dev.pharos.server.files.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * The file that records when the store of configurations began: when its first node started on an
 * empty or restored data folder. A folder without this file belongs to an established store.
 */
public record StoreBeginningFile(Path folder) {
    private static final String NAME = "store-began";
    private static final String EMPTY = "empty";
    private static final String RESTORED = "restored";

    /** Records that the folder is empty. The node writes the time when it first takes clients. */
    void markEmpty() throws IOException {
        AtomicFile.write(folder, NAME, EMPTY);
    }

    /**
     * Records that a backup replaces lost data. The node writes the time when it first takes
     * clients.
     */
    public void markRestored() throws IOException {
        AtomicFile.write(folder, NAME, RESTORED);
    }

    /**
     * Returns the beginning in milliseconds since 1970. At the first start, the beginning is now.
     *
     * @param isTakeover whether the node has found a database that only Nacos has written. An empty
     *     folder has then lost nothing.
     * @return the beginning, or empty for an established store
     */
    public OptionalLong begin(long nowMillis, boolean isTakeover) throws IOException {
        String text = DataFolder.read(folder, NAME).orElse("");
        if (text.equals(EMPTY) && isTakeover) {
            delete();
            return OptionalLong.empty();
        }
        if (text.isEmpty()) {
            return OptionalLong.empty();
        }
        long stored = parse(text);
        if (stored > nowMillis) {
            write(nowMillis);
        }
        return OptionalLong.of(Math.min(stored, nowMillis));
    }

    /** Returns whether the store began after this time, or has not begun yet. */
    public boolean isAfter(long millis) throws IOException {
        String text = DataFolder.read(folder, NAME).orElse("");
        return !text.isEmpty() && parse(text) > millis;
    }

    private static long parse(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : Long.MAX_VALUE;
    }

    public void write(long millis) throws IOException {
        AtomicFile.write(folder, NAME, Long.toString(millis));
    }

    private void delete() throws IOException {
        Files.delete(folder.resolve(NAME));
    }
}
