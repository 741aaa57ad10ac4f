package dev.pharos.bench.outage;

import dev.pharos.testkit.machine.JvmFlags;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The processes that run providers and consumers with an official Java client. */
final class Applications implements AutoCloseable {
    private static final String MAIN = "dev.pharos.client.driver.OutageApplications";

    /** Each run has new services, because a server may still list the providers of the last run. */
    private final String prefix = "outage-" + ProcessHandle.current().pid() + "-";

    private final Path client;
    private final Path folder;
    private final List<Process> processes = new ArrayList<>();

    /** Takes the build folder of a module in {@code testkit/clients}, and a folder for logs. */
    Applications(Path client, Path folder) {
        this.client = client;
        this.folder = folder;
    }

    /** Starts the providers. Each process has one provider of every service. */
    void startProviders(String server) throws IOException {
        for (int i = 1; i <= ConsumerLists.PROVIDERS; i++) {
            processes.add(
                    command("providers" + i, "provide", server, prefix, "127.7." + i + ".")
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start());
        }
    }

    /** Starts the consumers. Call it after {@link #startProviders}. */
    void startConsumers(String server, ConsumerLists lists) throws IOException {
        Process consumers = command("consumers", "consume", server, prefix).start();
        processes.add(consumers);
        Thread.ofPlatform().daemon().start(() -> read(consumers, lists));
    }

    private static void read(Process consumers, ConsumerLists lists) {
        try (BufferedReader output = consumers.inputReader(StandardCharsets.UTF_8)) {
            output.lines()
                    .filter(line -> line.startsWith("size "))
                    .map(line -> line.split(" ", -1))
                    .forEach(words -> lists.update(words[1], Integer.parseInt(words[2])));
        } catch (IOException | UncheckedIOException _) { // the process was killed
        }
    }

    private ProcessBuilder command(String name, String... arguments) throws IOException {
        List<String> flags = List.of("-Dcom.alibaba.nacos.client.naming.local.ip=127.0.0.1");
        return java(client, folder.resolve(name), flags, MAIN, List.of(arguments));
    }

    /** Returns the command of an application that keeps its files and its log in {@code home}. */
    static ProcessBuilder java(
            Path client, Path home, List<String> flags, String main, List<String> arguments)
            throws IOException {
        Files.createDirectories(home);
        List<String> command = JvmFlags.java("256m");
        command.add("-Duser.home=" + home);
        command.addAll(flags);
        command.add("-Dorg.slf4j.simpleLogger.showDateTime=true");
        command.add("-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");
        command.addAll(List.of("-cp", client + "/classes:" + client + "/lib/*", main));
        command.addAll(arguments);
        return new ProcessBuilder(command).redirectError(home.resolve("client.log").toFile());
    }

    /** Kills one provider of every service. */
    void killProviders() {
        processes.removeFirst().destroyForcibly();
    }

    /** Throws if a process has ended by itself, which would falsify the measurement. */
    void requireRunning() {
        if (!processes.stream().allMatch(Process::isAlive)) {
            throw new IllegalStateException("an application has ended; see its client.log");
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
