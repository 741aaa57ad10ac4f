package dev.pharos.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.testkit.machine.JvmFlags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the {@code pharos} command line as a process of its own. */
public final class CliProcess {
    private static final String MAIN = "dev.pharos.server.cli.CliMain";
    private static final int TIMEOUT_SECONDS = 300;

    private CliProcess() {}

    /** Exit status and output, errors included. */
    public record Result(int status, String text) {}

    /** Runs a command. Fails: when it has not ended within five minutes. */
    public static Result types(String... words) {
        return typesAfter(List.of(), words);
    }

    /** Like {@link #types}, with words before the command, such as those of a network namespace. */
    public static Result typesAfter(List<String> before, String... words) {
        try {
            Path output = Files.createTempFile("said", ".txt");
            List<String> command = new ArrayList<>(before);
            command.addAll(JvmFlags.java(NodeProcess.HEAP));
            command.addAll(AotCache.flags());
            command.add(MAIN);
            command.addAll(List.of(words));
            Process process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError("no end of pharos " + String.join(" ", words));
            }
            Result all = new Result(process.exitValue(), Files.readString(output, UTF_8).strip());
            Files.delete(output);
            return all;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException failure) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(failure);
        }
    }
}
