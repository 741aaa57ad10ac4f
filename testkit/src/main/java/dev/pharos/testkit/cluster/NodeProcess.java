package dev.pharos.testkit.cluster;

import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.testkit.machine.AotCache;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.JvmFlags;
import dev.pharos.testkit.machine.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * A node as a process of its own, started like an operator does: with the same main class, a port
 * and a data folder. It can be killed, and started again on the same port with the same data.
 *
 * <p>Its output goes to {@code node.log} in its folder, whose end is part of each failure message.
 */
public final class NodeProcess implements TestNode {
    static final String HEAP = "256m";

    static final AotCache CLASSES =
            new AotCache("node", () -> ServerBuild.current().entries(), TypicalNodeRun::record);

    /** Eight nodes that start at once on two busy cores have taken more than 30 s. */
    private static final Duration READY = Duration.ofMinutes(1);

    private static final Duration STOPPED = Duration.ofMinutes(1);
    private static final int LOG_LINES_SHOWN = 40;

    private final Path folder;
    private final Site site;
    private List<String> options;
    private ServerBuild build;
    private Process process;
    private int logBefore;

    /**
     * Where and how a node runs.
     *
     * @param before words before its command
     * @param flags further JVM flags
     */
    public record Site(String host, int port, List<String> before, List<String> flags) {
        static Site loopback(int port) {
            return new Site("127.0.0.1", port, List.of(), List.of());
        }

        Site with(List<String> further) {
            return new Site(host, port, before, further);
        }
    }

    private NodeProcess(ServerBuild build, Path folder, Site site, List<String> options) {
        this.build = build;
        this.folder = folder.toAbsolutePath();
        this.site = site;
        this.options = List.copyOf(options);
        this.process = launch();
        OperatorLogin.register(address(), this.folder.resolve("data"));
    }

    /**
     * Starts a node without data, and waits until it is ready. Fails: when that takes more than a
     * minute.
     *
     * @param folder for its data and its log; earlier content is deleted
     * @param options further options of the command line
     */
    public static NodeProcess start(Path folder, String... options) {
        return startWith(List.of(), folder, options);
    }

    /**
     * Like {@link #start}, with JVM flags.
     *
     * @param flags further JVM flags
     */
    public static NodeProcess startWith(List<String> flags, Path folder, String... options) {
        Folders.emptied(folder);
        Site site = Site.loopback(FreePorts.forNode()).with(flags);
        NodeProcess node = new NodeProcess(ServerBuild.current(), folder, site, List.of(options));
        node.awaitReady();
        return node;
    }

    /**
     * Like {@link #start}, at another address than loopback and with the data elsewhere.
     *
     * @param data an empty folder
     */
    public static NodeProcess startAt(Site site, Path folder, Path data, List<String> options)
            throws IOException {
        Files.createSymbolicLink(Folders.emptied(folder).resolve("data"), data);
        NodeProcess node = new NodeProcess(ServerBuild.current(), folder, site, options);
        node.awaitReady();
        return node;
    }

    /** Starts a node without data, and does not wait for it. */
    static NodeProcess launch(ServerBuild build, Path folder, Site site, List<String> options) {
        Folders.emptied(folder);
        return new NodeProcess(build, folder, site, options);
    }

    @Override
    public String address() {
        return site.host() + ":" + site.port();
    }

    /** Returns its output so far. */
    public String output() {
        try {
            return Files.readString(log());
        } catch (IOException failure) {
            throw new UncheckedIOException(log().toString(), failure);
        }
    }

    /** Returns the folder of its data and its log. */
    public Path folder() {
        return folder;
    }

    /** Returns whether the process runs. */
    public boolean isRunning() {
        return process.isAlive();
    }

    /** Returns its process id. */
    public long pid() {
        return process.pid();
    }

    /** Kills it, as {@code kill -9} does. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /**
     * Suspends it, as {@code SIGSTOP} does: its connections stay open, but it no longer answers.
     */
    public void freeze() {
        Signals.freeze(pid());
    }

    /** Resumes it after {@link #freeze}. */
    public void thaw() {
        Signals.send("-CONT", pid());
    }

    /** Stops it like an operator does. Fails: when that takes more than a minute. */
    public void stop() {
        process.destroy();
        process.onExit().completeOnTimeout(process, STOPPED.toSeconds(), TimeUnit.SECONDS).join();
        if (process.isAlive()) {
            kill();
            throw failure("not stopped within " + STOPPED);
        }
    }

    /** Asks it to stop like an operator does, and returns {@link #exit}. */
    public CompletableFuture<Integer> terminate() {
        process.destroy();
        return exit();
    }

    /** Completes with its exit code when the process has ended for any reason. */
    public CompletableFuture<Integer> exit() {
        return process.onExit().thenApply(Process::exitValue);
    }

    /** Starts it again after {@link #kill} or {@link #stop}, and waits until it is ready. */
    public void restart() {
        if (process.isAlive()) {
            throw new IllegalStateException("node " + address() + " still runs");
        }
        process = launch();
        awaitReady();
    }

    /** Like {@link #restart}, with another build of the server, as in an upgrade. */
    public void restartWith(ServerBuild build) {
        this.build = build;
        restart();
    }

    /** Like {@link #restart}, with these options after the earlier ones, which they override. */
    public void restartWithOptions(String... further) {
        options = Stream.concat(options.stream(), Stream.of(further)).toList();
        restart();
    }

    @Override
    public void close() {
        kill();
    }

    private Process launch() {
        try {
            Files.createDirectories(folder);
            logBefore = Files.exists(log()) ? Math.toIntExact(Files.size(log())) : 0;
            ProcessBuilder builder = new ProcessBuilder(command());
            builder.directory(folder.toFile()).redirectErrorStream(true);
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
            return builder.start();
        } catch (IOException failure) {
            throw new UncheckedIOException("node in " + folder, failure);
        }
    }

    /** Returns the command of a JVM that has this build on its classpath, without a main class. */
    public static List<String> java(ServerBuild build) {
        List<String> command = new ArrayList<>(JvmFlags.java(HEAP));
        command.add("-Dio.netty.leakDetection.level=simple");
        boolean isCurrent = build.equals(ServerBuild.current());
        command.addAll(isCurrent ? CLASSES.flags() : List.of());
        command.addAll(List.of("-cp", build.classpath()));
        return command;
    }

    private List<String> command() {
        List<String> command = new ArrayList<>(site.before());
        command.addAll(java(build));
        command.addAll(site.flags());
        command.addAll(List.of(build.main(), "start", "--port", String.valueOf(site.port())));
        command.addAll(List.of("--data", folder.resolve("data").toString()));
        if (build.limitsNetworks()) {
            // Tests register made-up addresses, which a node must never contact.
            command.add("--set=pharos.registry.allowed-networks=" + AllowedNetworks.LOOPBACK);
            command.add("--set=pharos.webhooks.allowed-networks=" + AllowedNetworks.LOOPBACK);
        }
        command.addAll(options);
        return command;
    }

    /** Waits for the node's own log line: another program could answer on its port. */
    void awaitReady() {
        try {
            Awaitility.await("node ready")
                    .atMost(READY)
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> !process.isAlive() || outputSinceLaunch().contains("ready after"));
        } catch (ConditionTimeoutException late) {
            kill();
            throw failure("not ready within " + READY);
        }
        if (!process.isAlive()) {
            throw failure("ended with " + process.exitValue() + " instead of being ready");
        }
    }

    private String outputSinceLaunch() throws IOException {
        byte[] all = Files.readAllBytes(log());
        return new String(all, logBefore, all.length - logBefore, StandardCharsets.UTF_8);
    }

    private Path log() {
        return folder.resolve("node.log");
    }

    private AssertionError failure(String problem) {
        String end;
        try {
            List<String> lines = Files.readAllLines(log());
            int from = Math.max(0, lines.size() - LOG_LINES_SHOWN);
            end = String.join("\n", lines.subList(from, lines.size()));
        } catch (IOException unreadable) {
            end = unreadable.toString();
        }
        return new AssertionError(
                "node " + address() + ": " + problem + "\nend of " + log() + ":\n" + end);
    }
}
