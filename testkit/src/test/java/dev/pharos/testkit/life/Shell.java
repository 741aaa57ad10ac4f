package dev.pharos.testkit.life;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs shell commands, and waits for their end. */
final class Shell {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private Shell() {}

    /** The exit status of a command, and its output on both streams. */
    record Output(int status, String text) {}

    /**
     * Runs a command.
     *
     * @param before the words that enter a namespace
     */
    static Output run(List<String> before, String script) {
        List<String> command = new ArrayList<>(before);
        command.addAll(List.of("sh", "-ec", script));
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            process.onExit()
                    .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .exceptionally(_ -> process.destroyForcibly());
            String text = new String(process.getInputStream().readAllBytes(), UTF_8);
            return new Output(process.onExit().join().exitValue(), text.strip());
        } catch (IOException failure) {
            throw new UncheckedIOException(script, failure);
        }
    }

    /** Runs a command that builds the test's world. Fails: if the command fails. */
    static void require(List<String> before, String script) {
        Output output = run(before, script);
        if (output.status() != 0) {
            throw new IllegalStateException(script + ": " + output.text());
        }
    }

    static String quoted(Object word) {
        return "'" + word.toString().replace("'", "'\\''") + "'";
    }

    /** Replaces a file atomically, so that a running node never reads half of it. */
    static void write(Path file, List<String> lines) {
        try {
            Files.createDirectories(file.getParent());
            Path next = Files.write(file.resolveSibling(file.getFileName() + ".next"), lines);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failure) {
            throw new UncheckedIOException(file.toString(), failure);
        }
    }
}
