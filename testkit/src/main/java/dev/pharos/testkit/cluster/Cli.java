package dev.pharos.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Language;
import dev.pharos.server.cli.CliMain;
import dev.pharos.testkit.machine.JvmFlags;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs commands of {@code pharos}. Tests of the distribution run them through its script. */
public final class Cli {
    private static final int TIMEOUT_SECONDS = 60;

    private Cli() {}

    /** Exit status and output, errors included. */
    public record Result(int status, String text) {}

    /**
     * Runs a command in this JVM, which saves the second that a new one needs. Its log lines go to
     * {@code target/test.log}, not into the result. Fails: when it has not ended within a minute.
     */
    public static Result run(String... words) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int status =
                CompletableFuture.supplyAsync(
                                () -> CliMain.run(Language.ENGLISH, out, out, words),
                                Thread.ofPlatform().daemon()::start)
                        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join();
        return new Result(status, text.toString().strip());
    }

    /** Like {@link #run}, as the owner of the data folder of the node at {@code ip:port}. */
    public static Result runAt(String address, String... words) {
        String data = "--data=" + OperatorLogin.dataFolder(address);
        return run(Stream.concat(Stream.of(words), Stream.of(data)).toArray(String[]::new));
    }

    /**
     * Runs a command as a process, after words such as those that enter a network namespace. Fails:
     * when it has not ended within a minute.
     */
    public static Result runAsProcess(List<String> before, String... words) {
        try {
            Path output = Files.createTempFile("said", ".txt");
            List<String> command = new ArrayList<>(before);
            command.addAll(JvmFlags.java(NodeProcess.HEAP));
            command.addAll(
                    List.of("-cp", ServerBuild.current().classpath(), CliMain.class.getName()));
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
