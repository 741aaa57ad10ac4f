package dev.pharos.server.cli;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.StopFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The main class of {@code shutdown.cmd}. It stops the node that uses a data folder, and waits
 * until the node has exited.
 */
final class ShutdownMain {
    private static final Duration STOPPING_MAX = Duration.ofSeconds(60);

    private ShutdownMain() {}

    /** Stops the node. The only argument is its data folder. */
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
                            "the node is still running after "
                                    + STOPPING_MAX.toSeconds()
                                    + " s; to force it to stop, run taskkill /f /"
                                    + pid);
                }
                // Creates the stop file again in each iteration, because a node that is still
                // starting deletes the file.
                stopFile.create();
                Thread.sleep(StopFile.INTERVAL);
            }
        } catch (AccessDeniedException e) {
            throw new IOException(
                    "the node on "
                            + data
                            + " ("
                            + pid
                            + ") belongs to another user; stop it as that user or as an"
                            + " administrator",
                    e);
        } finally {
            stopFile.delete();
        }
        return "stopped: " + pid + ", data " + data;
    }
}
