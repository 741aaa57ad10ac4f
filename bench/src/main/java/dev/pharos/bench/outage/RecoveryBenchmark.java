package dev.pharos.bench.outage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.machine.Folders;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Measures how soon all configurations are back after the loss of all nodes and their data. Run by
 * {@code bench/recover}.
 *
 * <p>Two clients listen to each configuration. The benchmark repeats {@code pharos config recover
 * --apply}, because the clients reconnect at different times.
 */
public final class RecoveryBenchmark {
    private static final String MAIN = "dev.pharos.client.driver.ListeningApplications";
    private static final String GROUP = "shop";
    private static final int NAMESPACES = 5;
    private static final int CONFIGS_PER_APPLICATION = 10;
    private static final int CLIENTS_PER_APPLICATION = 2;
    private static final int PROCESSES = 4;
    private static final int LINES = 40;
    private static final long WAIT_MINUTES_MAX = 10;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final Pattern PUBLISHED = Pattern.compile("published request \\d+: (\\d+)");

    private final String script;
    private final Path folder;
    private final int applications;
    private final List<Process> processes = new ArrayList<>();
    private final Semaphore received = new Semaphore(0);
    private final AtomicInteger lost = new AtomicInteger();

    private RecoveryBenchmark(String script, Path folder, int clients) {
        this.script = script;
        this.folder = folder;
        this.applications = clients / CLIENTS_PER_APPLICATION;
    }

    /**
     * Takes the script {@code pharos}, a folder, the build folder of a client, and the number of
     * clients.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        var benchmark =
                new RecoveryBenchmark(
                        arguments[0], Path.of(arguments[1]), Integer.parseInt(arguments[3]));
        try (PharosNodes nodes = new PharosNodes(loops, benchmark.script, benchmark.folder)) {
            benchmark.run(nodes, Path.of(arguments[2]));
        } finally {
            benchmark.processes.forEach(Process::destroyForcibly);
            var _ = loops.shutdownGracefully();
        }
    }

    private void run(PharosNodes nodes, Path client) throws IOException, InterruptedException {
        int configs = applications * CONFIGS_PER_APPLICATION;
        nodes.startAll();
        try (Curl curl = new Curl(PharosNodes.addresses().getFirst())) {
            for (int i = 0; i < configs; i++) {
                curl.publish(GROUP, dataId(i), content(i), "tenant", namespace(i));
            }
        }
        startClients(client);
        if (!received.tryAcquire(
                configs * CLIENTS_PER_APPLICATION, WAIT_MINUTES_MAX, TimeUnit.MINUTES)) {
            throw new IllegalStateException("the clients have not received their configurations");
        }

        nodes.close();
        for (int node = 0; node < PharosNodes.SIZE; node++) {
            Folders.emptied(nodes.dataFolder(node));
        }
        nodes.startAll();
        long readyNanos = System.nanoTime();
        for (int back = 0; back < configs; ) {
            if (System.nanoTime() - readyNanos > TimeUnit.MINUTES.toNanos(WAIT_MINUTES_MAX)) {
                throw new IllegalStateException("only " + back + " configurations have returned");
            }
            long startNanos = System.nanoTime();
            back += recover(nodes.dataFolder(0));
            ResultPrinter.print(
                    "%5.1f s after the nodes were ready: %d of %d configurations are"
                            + " back (the command took %.1f s)",
                    List.of(secondsSince(readyNanos), back, configs, secondsSince(startNanos)));
        }
        verify(configs);
        ResultPrinter.print(
                "%d clients: all %d contents are identical, and no client was told of a deletion",
                List.of(applications * CLIENTS_PER_APPLICATION, configs));
    }

    private void startClients(Path client) throws IOException {
        for (int i = 0; i < PROCESSES; i++) {
            List<String> arguments = List.of(String.join(",", PharosNodes.addresses()), GROUP);
            Process process =
                    Applications.java(
                                    client,
                                    folder.resolve("clients" + i),
                                    List.of("-Xmx1g"),
                                    MAIN,
                                    arguments)
                            .start();
            processes.add(process);
            Thread.ofPlatform().daemon().start(() -> count(process));
        }
        // The clients of one application run in different processes, so that they share no
        // snapshot.
        for (int i = 0; i < applications * CLIENTS_PER_APPLICATION; i++) {
            int first = i / CLIENTS_PER_APPLICATION * CONFIGS_PER_APPLICATION;
            String dataIds =
                    IntStream.range(first, first + CONFIGS_PER_APPLICATION)
                            .mapToObj(RecoveryBenchmark::dataId)
                            .collect(Collectors.joining(" "));
            OutputStream in = processes.get(i % PROCESSES).getOutputStream();
            in.write((namespace(first) + " " + dataIds + "\n").getBytes(UTF_8));
            in.flush();
        }
    }

    private void count(Process process) {
        try (BufferedReader output = process.inputReader(UTF_8)) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.equals("got")) {
                    received.release();
                } else if (line.equals("lost")) {
                    lost.incrementAndGet();
                }
            }
        } catch (IOException _) { // the process was killed
        }
    }

    /** Runs the command, and returns the number of configurations that it has published. */
    private int recover(Path data) throws IOException, InterruptedException {
        var command = new ProcessBuilder(script, "config", "recover", "--apply", "--data=" + data);
        command.environment().put("PHAROS_LANGUAGE", "en");
        Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        process.waitFor();
        return PUBLISHED
                .matcher(printed)
                .results()
                .mapToInt(one -> Integer.parseInt(one.group(1)))
                .sum();
    }

    private void verify(int configs) {
        try (Curl curl = new Curl(PharosNodes.addresses().getFirst())) {
            for (int i = 0; i < configs; i++) {
                if (!curl.read(GROUP, dataId(i), "tenant", namespace(i)).equals(content(i))) {
                    throw new IllegalStateException(dataId(i) + " has another content");
                }
            }
        }
        if (lost.get() > 0) {
            throw new IllegalStateException(lost + " listeners were told of a deletion");
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / NANOS_PER_SECOND;
    }

    private static String dataId(int config) {
        return "app-" + config + ".yaml";
    }

    private static String namespace(int config) {
        return "team-" + config / CONFIGS_PER_APPLICATION % NAMESPACES;
    }

    /** Returns about 1 KB of YAML. */
    private static String content(int config) {
        return IntStream.range(0, LINES)
                .mapToObj(line -> "setting-" + line + ": value of " + config + "\n")
                .collect(Collectors.joining());
    }
}
