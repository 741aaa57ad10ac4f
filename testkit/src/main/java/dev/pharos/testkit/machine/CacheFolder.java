package dev.pharos.testkit.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder with results that are slow to make. Later test runs reuse these results. */
public final class CacheFolder {
    private CacheFolder() {}

    /** Fills the empty folder. */
    @FunctionalInterface
    public interface Work<E extends Exception> {
        void run() throws IOException, E;
    }

    /**
     * Empties and fills the folder, unless this JDK has already filled it for the same key.
     *
     * @param key a text that changes whenever an input of the work changes
     */
    public static <E extends Exception> void update(Path folder, String key, Work<E> work)
            throws IOException, E {
        Path stamp = folder.resolve("key.txt");
        String wanted = Runtime.version() + "\n" + key;
        if (!Files.exists(stamp) || !Files.readString(stamp).equals(wanted)) {
            Folders.emptied(folder);
            work.run();
            Files.writeString(stamp, wanted);
        }
    }
}
