package dev.pharos.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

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

    /** Several commands, because they load different classes. */
    private static final ClassCache CLASSES = new ClassCache("cli", 8);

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
            String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
            List<String> command = new ArrayList<>(List.of(java));
            command.addAll(NodeProcess.FLAGS);
            command.addAll(List.of("-cp", ServerBuild.current().classpath(), MAIN));
            command.addAll(List.of(words));
            command.addAll(0, before);
            ProcessBuilder builder =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile());
            Process process = before.isEmpty() ? CLASSES.start(builder) : builder.start();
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
