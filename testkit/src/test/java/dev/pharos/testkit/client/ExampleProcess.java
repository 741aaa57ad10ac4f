package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.machine.JvmFlags;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A running provider or consumer of a Java example. It uses only the loopback address. */
final class ExampleProcess implements AutoCloseable {
    static final String ANSWER = "provider says: ";
    static final String FAILURE = "no answer: ";

    /** Dubbo refuses to register 127.0.0.1, but it accepts a name for that address. */
    private static final String HOST = "loopback.test";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Path log;
    private final Process process;
    private int takenChars;

    /**
     * Starts an application that has been built.
     *
     * @param module {@code provider} or {@code consumer}
     * @param home the folder for the log and the caches, which no other application may use
     * @param properties system properties, each as {@code name=value}
     */
    ExampleProcess(Example example, String module, Path home, List<String> properties)
            throws IOException {
        this.log = Files.createDirectories(home).resolve("example.log");
        Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost " + HOST);
        List<String> command = JvmFlags.java("160m");
        command.add("-Duser.home=" + home);
        command.add("-Djdk.net.hosts.file=" + hosts);
        command.add("-Dserver.address=127.0.0.1");
        command.add("-Dspring.cloud.nacos.discovery.ip=127.0.0.1");
        properties.forEach(property -> command.add("-D" + property));
        command.add("-jar");
        command.add(example.folder().resolve(module + "/target/" + module + ".jar").toString());
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(?i)NACOS_.*|.*_proxy"));
        builder.environment().put("DUBBO_IP_TO_BIND", HOST);
        this.process = builder.start();
    }

    /** Waits until the log contains a text that {@link #takeCalls} has not yet passed. */
    void awaitOutput(String text) {
        await(text + "; see " + log)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .until(this::newOutput, seen -> !process.isAlive() || seen.contains(text));
        assertThat(process.isAlive()).as("the application runs; see %s", log).isTrue();
    }

    /** Waits until a consumer has made this many further calls, with or without success. */
    void awaitCalls(int count) {
        int wanted = calls(newOutput()).size() + count;
        await(count + " calls; see " + log)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> calls(newOutput()).size(), seen -> seen >= wanted);
    }

    /** Returns one log line for each call since the last use of this method. */
    List<String> takeCalls() {
        String output = newOutput();
        takenChars += output.length();
        return calls(output);
    }

    /** Stops the application gracefully, and waits for its end. */
    void stop() {
        terminate();
        awaitEnd();
    }

    /** Sends SIGTERM, and does not wait. */
    void terminate() {
        process.destroy();
    }

    void awaitEnd() {
        await("the end; see " + log).atMost(TIMEOUT).until(() -> !process.isAlive());
    }

    private static List<String> calls(String output) {
        return output.lines().filter(one -> one.contains(ANSWER) || one.contains(FAILURE)).toList();
    }

    /** Returns only whole lines, because the application may be writing the last line. */
    private String newOutput() {
        try {
            String all = Files.readString(log, ISO_8859_1);
            return all.substring(takenChars, all.lastIndexOf('\n') + 1);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
