package dev.pharos.server.files;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes small files atomically. Readers see either the old or the new content, never a partial
 * write. Only the user of this process can read the new file.
 */
public final class AtomicFile {
    private AtomicFile() {}

    /** Writes the new content into an empty temporary file. */
    public interface Writer {
        void writeTo(Path file) throws IOException;
    }

    /**
     * Lets {@code writer} fill a temporary file, and then renames that file to replace the target.
     * The result survives a crash of the process, but not a crash of the machine.
     */
    public static void replace(Path file, Path temporary, Writer writer) throws IOException {
        // A temporary file that a crash has left behind may have the wrong permissions.
        Files.deleteIfExists(temporary);
        writer.writeTo(OwnerOnly.createFile(temporary));
        Files.move(temporary, file, ATOMIC_MOVE);
    }

    /** Replaces a file through a temporary file whose name ends with {@code .new}. */
    public static void replace(Path file, Writer writer) throws IOException {
        replace(file, file.resolveSibling(file.getFileName() + ".new"), writer);
    }

    /** Replaces a file so that the new content also survives a crash of the machine. */
    public static void replaceDurably(Path file, Writer writer) throws IOException {
        replace(
                file,
                next -> {
                    writer.writeTo(next);
                    FileUtils.sync(next);
                });
        FileUtils.sync(requireNonNull(file.toAbsolutePath().getParent()));
    }

    /**
     * Replaces the content of the file {@code name} with one line. The line is safely on disk when
     * this method returns.
     */
    public static void write(Path folder, String name, String line) throws IOException {
        replaceDurably(folder.resolve(name), next -> Files.writeString(next, line + "\n"));
    }
}
