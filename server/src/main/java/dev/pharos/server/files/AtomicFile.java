package dev.pharos.server.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;

/** Writes small files atomically: readers see the old or the new content, never a part. */
public final class AtomicFile {
    private AtomicFile() {}

    /**
     * Replaces the content of the file {@code name} by a line. Durable on return.
     *
     * @param attributes of the new file, such as its permissions
     */
    public static void write(Path folder, String name, String line, FileAttribute<?>... attributes)
            throws IOException {
        Path next = folder.resolve(name + ".new");
        Files.deleteIfExists(next);
        try (FileChannel channel = FileChannel.open(next, Set.of(CREATE_NEW, WRITE), attributes)) {
            channel.write(UTF_8.encode(line + "\n"));
            channel.force(true);
        }
        Files.move(next, folder.resolve(name), ATOMIC_MOVE);
        FileUtils.sync(folder);
    }

    /** Does the same for a secret: only the user of this process can read the file. */
    public static void writeSecret(Path folder, String name, String secret) throws IOException {
        write(folder, name, secret, FileUtils.ownerOnly(folder));
    }
}
