package dev.pharos.server.cli;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.process.TerminalLanguage;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.StopFile;
import dev.pharos.server.spi.PhrasedException;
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
        Language language = TerminalLanguage.current();
        try {
            System.out.println(language.text(stop(Path.of(arguments[0]))));
        } catch (IOException e) {
            System.err.println("pharos: " + language.text(Phrase.messageOf(e)));
            System.exit(1);
        }
    }

    private static Phrase stop(Path data) throws IOException, InterruptedException {
        Optional<String> note = DataFolder.runningNodeNote(data);
        if (note.isEmpty()) {
            return new Phrase("no node runs on {folder}").with("folder", data);
        }
        String pid = note.get().split(",", 2)[0].replaceFirst("^pid\\s", "");
        StopFile stopFile = new StopFile(data);
        long end = System.nanoTime() + STOPPING_MAX.toNanos();
        try {
            while (DataFolder.runningNodeNote(data).isPresent()) {
                if (System.nanoTime() - end > 0) {
                    throw new PhrasedException(
                            new Phrase(
                                            "the node is still running after {seconds} s; to force"
                                                    + " it to stop, run taskkill /f /pid {pid}")
                                    .with("seconds", STOPPING_MAX.toSeconds())
                                    .with("pid", pid));
                }
                // Creates the stop file again in each iteration, because a node that is still
                // starting deletes the file.
                stopFile.create();
                Thread.sleep(StopFile.INTERVAL);
            }
        } catch (AccessDeniedException e) {
            throw new PhrasedException(
                    new Phrase(
                                    "the node on {folder} (pid {pid}) belongs to another user; stop"
                                            + " it as that user or as an administrator")
                            .with("folder", data)
                            .with("pid", pid),
                    e);
        } finally {
            stopFile.delete();
        }
        return new Phrase("stopped: pid {pid}, data {folder}")
                .with("pid", pid)
                .with("folder", data);
    }
}
