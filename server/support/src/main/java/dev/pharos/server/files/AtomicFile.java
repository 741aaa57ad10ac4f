package dev.pharos.server.files;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;

/**
 * Writes small files atomically. Readers see either the old or the new content, never a partial
 * write.
 */
public final class AtomicFile {
    private AtomicFile() {}

    /** Writes the new content into a temporary file. That file may already exist after a crash. */
    public interface Writer {
        void writeTo(Path file) throws IOException;
    }

    /**
     * Lets {@code writer} fill a temporary file, and then renames that file to replace the target.
     * The result survives a crash of the process, but not a crash of the machine.
     */
    public static void replace(Path file, Path temporary, Writer writer) throws IOException {
        writer.writeTo(temporary);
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
     *
     * @param attributes the attributes of the new file, such as its permissions
     */
    public static void write(Path folder, String name, String line, FileAttribute<?>... attributes)
            throws IOException {
        replaceDurably(
                folder.resolve(name),
                next -> {
                    // Deletes a temporary file that a crash has left behind, because it may have
                    // the wrong permissions.
                    Files.deleteIfExists(next);
                    Files.writeString(Files.createFile(next, attributes), line + "\n");
                });
    }

    /** Works like {@link #write}, but only the user of this process can read the file. */
    public static void writeSecret(Path folder, String name, String secret) throws IOException {
        write(folder, name, secret, FileUtils.ownerOnly(folder));
    }
}
