package dev.pharos.testkit.distribution;

import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.JvmFlags;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A container of the image as a plain process. An unpacked distribution stands for its folder, a
 * loopback address for its network, and a hosts file for DNS. Entry point and variables of the
 * image are read from the Dockerfile.
 */
final class PlainContainer implements AutoCloseable {
    static final String HOME = "/home/nacos";

    private final Path home;
    private final Place place;
    private final Map<String, String> variables = new HashMap<>();
    private final Process process;
    private final Curl curl;

    /** Where a container is reached; {@code name} need not be in {@code hosts} yet. */
    record Place(HostsFile hosts, String name, String ip, int port) {
        void publish() throws IOException {
            hosts.put(name, ip);
        }

        String address() {
            return ip + ":" + port;
        }
    }

    /** Starts the container, and returns at once. */
    PlainContainer(Path home, Place place, Map<String, String> environment, List<String> arguments)
            throws IOException {
        this.home = home;
        this.place = place;
        variables.put("PHAROS_JAVA_HOME", System.getProperty("java.home"));
        variables.put("PHAROS_REGISTRY_ALLOWED_NETWORKS", AllowedNetworks.LOOPBACK);
        // Also read by the JVMs of commands.
        variables.put("JAVA_TOOL_OPTIONS", place.hosts().jvmFlag() + " " + JvmFlags.shortLived());
        variables.put("SERVER_ADDRESS", place.ip());
        for (String assignment : instructions("ENV")) {
            String[] parts = assignment.split("=", 2);
            variables.put(parts[0], here(parts[1]).replace("$PATH", System.getenv("PATH")));
        }
        environment.forEach((name, value) -> variables.put(name, here(value)));

        List<String> command =
                new ArrayList<>(Document.of(instructions("ENTRYPOINT").getLast()).texts());
        command.addAll(arguments);
        command.replaceAll(this::here);
        ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
        builder.environment().clear();
        builder.environment().putAll(variables);
        this.process =
                builder.redirectErrorStream(true).redirectOutput(outputFile().toFile()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        this.curl = new Curl(place.address());
    }

    private static List<String> instructions(String keyword) throws IOException {
        return Files.readAllLines(Repository.top().resolve("Dockerfile")).stream()
                .filter(line -> line.startsWith(keyword + " "))
                .map(line -> line.substring(keyword.length() + 1))
                .toList();
    }

    private String here(String text) {
        return text.replace(HOME, home.toString());
    }

    private Path outputFile() {
        return home.resolve("container.out");
    }

    /** Returns the log of the container. */
    String output() throws IOException {
        return Files.readString(outputFile());
    }

    Path home() {
        return home;
    }

    Place place() {
        return place;
    }

    Curl curl() {
        return curl;
    }

    /** Runs a command in the container. */
    ProcessResult exec(List<String> command) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>(List.of("env")); // searches the container's PATH
        command.forEach(word -> words.add(here(word)));
        return UnpackedDistribution.run(home, variables, words.toArray(String[]::new));
    }

    /** Waits until the node is a member that knows all changes. */
    void awaitMember() {
        await(place.name() + " takes part")
                .failFast(this::requireRunning)
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .untilAsserted(curl::assertTakesPart);
    }

    void requireRunning() throws IOException {
        if (!process.isAlive()) {
            throw new AssertionError(place.name() + " has ended: " + output());
        }
    }

    /** Returns the health of the node, with its findings. */
    String health() {
        return curl.ask("GET", "/actuator/health");
    }

    String publish(String dataId, String content) {
        return curl.publish("g", dataId, content);
    }

    String read(String dataId) {
        return curl.read("g", dataId, "consistency", "strong");
    }

    /** Sends SIGTERM, and returns the exit code. */
    int stop() throws InterruptedException {
        process.destroy();
        return process.waitFor();
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        curl.close();
    }
}
