package dev.pharos.server.folder;

import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.service.hold.StoreKnowledge;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file that records when the store of configurations began: when its first node started on an
 * empty or restored data folder. A folder without this file belongs to an established store.
 */
public record StoreBeginningFile(Path folder) {
    private static final String NAME = "store-began";
    private static final String EMPTY = "empty";
    private static final String INTACT = "intact ";
    private static final String RESTORED = "restored";

    /** Records that the folder is empty. The node writes the time when it first takes clients. */
    public void markEmpty() throws IOException {
        AtomicFile.write(folder, NAME, EMPTY);
    }

    /**
     * Records that a backup replaces lost data. The node writes the time when it first takes
     * clients.
     */
    public void markRestored() throws IOException {
        AtomicFile.write(folder, NAME, RESTORED);
    }

    /** Returns whether the folder is new, and the node has not looked at its store yet. */
    public boolean isEmpty() throws IOException {
        return read().equals(EMPTY);
    }

    /** Records that the new folder has found configurations in the database. */
    public void markIntact(long nowMillis) throws IOException {
        AtomicFile.write(folder, NAME, INTACT + nowMillis);
    }

    /** Returns the time of {@link #markIntact}. */
    public Optional<Long> intactMillis() throws IOException {
        return Optional.of(read())
                .filter(text -> text.matches(INTACT + "\\d{1,18}"))
                .map(text -> Long.valueOf(text.substring(INTACT.length())));
    }

    /** Returns the beginning for {@link StoreKnowledge}. At the first start, that is now. */
    public long begin(long nowMillis) throws IOException {
        String text = read();
        if (text.isEmpty() || text.startsWith(INTACT)) {
            return text.isEmpty() ? StoreKnowledge.ESTABLISHED : StoreKnowledge.INTACT;
        }
        long stored = parse(text);
        if (stored > nowMillis) {
            write(nowMillis);
        }
        return Math.min(stored, nowMillis);
    }

    /** Returns whether the store began after this time, or has not begun yet. */
    public boolean isAfter(long millis) throws IOException {
        String text = read();
        return !text.isEmpty() && !text.startsWith(INTACT) && parse(text) > millis;
    }

    private String read() throws IOException {
        return DataFolder.read(folder, NAME).orElse("");
    }

    private static long parse(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : Long.MAX_VALUE;
    }

    public void write(long millis) throws IOException {
        AtomicFile.write(folder, NAME, Long.toString(millis));
    }
}
