package dev.pharos.server.files;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Syncs and deletes files and folders. */
public final class FileUtils {
    private FileUtils() {}

    /**
     * Flushes a file to disk. For a folder, this flushes the creation, renaming and deletion of its
     * entries.
     *
     * <p>Windows cannot sync a folder, so this method skips folders on Windows. Windows also
     * silently ignores the sync of a file that is open only for reading, so this method opens files
     * for writing on Windows.
     */
    public static void sync(Path fileOrFolder) throws IOException {
        if (Platform.IS_WINDOWS && Files.isDirectory(fileOrFolder)) {
            return;
        }
        try (FileChannel channel =
                FileChannel.open(fileOrFolder, Platform.IS_WINDOWS ? WRITE : READ)) {
            channel.force(true);
        }
    }

    /** Deletes a file, or a folder with its contents, if it exists. */
    public static void delete(Path fileOrFolder) throws IOException {
        if (!Files.exists(fileOrFolder)) {
            return;
        }
        List<Path> innermostFirst;
        try (Stream<Path> all = Files.walk(fileOrFolder)) {
            innermostFirst = all.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : innermostFirst) {
            Files.delete(path);
        }
    }

    /** Returns whether the folder exists and is not empty. */
    public static boolean hasFiles(Path folder) throws IOException {
        return Files.isDirectory(folder) && !names(folder).isEmpty();
    }

    /** Returns the names of the files and folders in a folder, in no particular order. */
    public static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
