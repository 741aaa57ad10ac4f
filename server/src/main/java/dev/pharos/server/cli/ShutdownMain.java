package dev.pharos.server.cli;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.output.Language;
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
        Language language = Language.ofEnvironment(System.getenv());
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
            return new Phrase("no node runs on {folder}", "{folder} 上没有节点在运行").with(data);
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
                                                    + " it to stop, run taskkill /f /pid {pid}",
                                            "{seconds} 秒后节点仍在运行；如需强制停止，请执行 taskkill /f /pid {pid}")
                                    .with(STOPPING_MAX.toSeconds(), pid));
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
                                            + " it as that user or as an administrator",
                                    "{folder} 上的节点（进程号 {pid}）属于其他用户；请以该用户或管理员的身份停止它")
                            .with(data, pid),
                    e);
        } finally {
            stopFile.delete();
        }
        return new Phrase("stopped: pid {pid}, data {folder}", "已停止：进程号 {pid}，数据目录 {folder}")
                .with(pid, data);
    }
}
