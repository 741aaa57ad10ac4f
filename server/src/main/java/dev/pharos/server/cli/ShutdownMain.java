package dev.pharos.server.cli;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.StopFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Main class of {@code shutdown.cmd}: stops the node of a data folder, and waits for its end. */
final class ShutdownMain {
    private static final Duration STOPPING_MAX = Duration.ofSeconds(60);

    private ShutdownMain() {}

    /** Argument: the data folder. */
    public static void main(String[] arguments) throws InterruptedException {
        try {
            System.out.println(stop(Path.of(arguments[0])));
        } catch (IOException e) {
            System.err.println("pharos: " + e.getMessage());
            System.exit(1);
        }
    }

    private static String stop(Path data) throws IOException, InterruptedException {
        Optional<String> note = DataFolder.runningNodeNote(data);
        if (note.isEmpty()) {
            return "no node runs on " + data;
        }
        String pid = note.get().split(",", 2)[0];
        StopFile stopFile = new StopFile(data);
        long end = System.nanoTime() + STOPPING_MAX.toNanos();
        try {
            while (DataFolder.runningNodeNote(data).isPresent()) {
                if (System.nanoTime() - end > 0) {
                    throw new IOException(
                            "the node still runs after %d s (%s); taskkill /f /%s ends it for sure"
                                    .formatted(STOPPING_MAX.toSeconds(), pid, pid));
                }
                stopFile.create(); // each time, because a node that is starting deletes it
                Thread.sleep(StopFile.INTERVAL);
            }
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "the node on "
                            + data
                            + " ("
                            + pid
                            + ") is another user's: that user, or an administrator, can stop it",
                    e);
        } finally {
            stopFile.delete();
        }
        return "stopped: " + pid + ", data " + data;
    }
}
