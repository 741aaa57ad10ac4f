package dev.pharos.bench.outage;

import dev.pharos.bench.outage.RoutedNetwork.Host;
import dev.pharos.bench.outage.RoutedNetwork.Room;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The providers and the consumers of one row of {@link DeadAddressBenchmark}. */
final class Deployment {
    /** The port of all providers. */
    static final int PORT = 8080;

    private static final String MAIN = "dev.pharos.client.driver.HostApplications";
    private static final int BYSTANDERS = 8;
    private static final int START_SECONDS_MAX = 300;
    private static final int STOP_SECONDS_MAX = 15;
    private static final int POLL_MILLIS = 100;

    /** This limit is longer than the five minutes for which Pharos may keep an instance. */
    private static final int WATCH_SECONDS_MAX = 340;

    /** The time between the last registration and the fault. */
    private static final int SETTLE_SECONDS = 10;

    private final RoutedNetwork network;
    private final RoutedNodes nodes;
    private final Path client;
    private final Path folder;
    private final ListHistory history = new ListHistory();
    private final List<Process> running = new ArrayList<>();
    private final List<Replica> living = new ArrayList<>();
    private final Map<Replica, Long> listedNanos = new HashMap<>();
    private final Map<Replica, Long> lostNanos = new HashMap<>();
    private int launches;

    /** A provider. Its address is the {@code HOST:PORT} that it has registered. */
    record Replica(String service, String address, Host host, Process process) {}

    /** Takes the build folder of a module in {@code testkit/clients}, and a folder for logs. */
    Deployment(RoutedNetwork network, RoutedNodes nodes, Path client, Path folder) {
        this.network = network;
        this.nodes = nodes;
        this.client = client;
        this.folder = folder;
    }

    /** Starts the consumers in the small room. They connect to the nodes directly. */
    void startConsumers(List<String> services) throws IOException {
        List<String> arguments = new ArrayList<>();
        arguments.addAll(
                List.of("consume", nodes.members(), String.valueOf(ListHistory.CONSUMERS)));
        arguments.addAll(services);
        Process consumers = launch(network.add(Room.SMALL), arguments);
        Thread.ofPlatform().daemon().start(() -> read(consumers));
    }

    private void read(Process consumers) {
        try (BufferedReader output = consumers.inputReader(StandardCharsets.UTF_8)) {
            output.lines()
                    .filter(line -> line.startsWith("list "))
                    .map(line -> List.of(line.split(" ", -1)))
                    .forEach(
                            words ->
                                    history.update(
                                            Integer.parseInt(words.get(1)),
                                            words.get(2),
                                            Set.copyOf(words.subList(3, words.size()))));
        } catch (IOException | UncheckedIOException _) { // the process was killed
        }
    }

    /** Starts eight providers that stay alive, on one host. They connect to the nodes directly. */
    void startBystanders(String service) throws IOException {
        Host host = network.add(Room.LARGE);
        List<String> ports =
                IntStream.range(PORT, PORT + BYSTANDERS).mapToObj(String::valueOf).toList();
        List<String> arguments =
                new ArrayList<>(List.of("provide", nodes.members(), service, host.ip()));
        arguments.addAll(ports);
        Process process = launch(host, arguments);
        ports.forEach(
                port -> living.add(new Replica(service, host.ip() + ":" + port, host, process)));
    }

    /** Starts a provider that connects to {@code server} and registers the address of its host. */
    Replica start(String service, Host host, String server) throws IOException {
        return start("provide", service, host, host.ip(), server);
    }

    /** Starts a provider that registers a host name. */
    Replica startWithName(String service, Host host) throws IOException {
        return start("provide", service, host, network.name(host), nodes.members());
    }

    /** Starts a provider whose port belongs to a second process, which survives the provider. */
    Replica startWithSidecar(String service, Host host) throws IOException {
        var _ = launch(host, List.of("listen", String.valueOf(PORT)));
        return start("register", service, host, host.ip(), nodes.members());
    }

    private Replica start(String command, String service, Host host, String name, String server)
            throws IOException {
        Process process =
                launch(host, List.of(command, server, service, name, String.valueOf(PORT)));
        Replica provider = new Replica(service, name + ":" + PORT, host, process);
        living.add(provider);
        return provider;
    }

    private Process launch(Host host, List<String> arguments) throws IOException {
        launches++;
        Path home = folder.resolve(launches + "-" + arguments.getFirst() + "-" + host.ip());
        ProcessBuilder command = Applications.java(client, home, List.of(), MAIN, arguments);
        Process process = command.command(host.inside(command.command())).start();
        running.add(process);
        return process;
    }

    /** Waits until all consumers have all living providers. */
    void awaitListed() throws InterruptedException {
        long beginNanos = System.nanoTime();
        for (Replica provider : living) {
            while (consumersWith(provider) < ListHistory.CONSUMERS) {
                if (secondsSince(beginNanos) > START_SECONDS_MAX) {
                    throw new IllegalStateException(
                            "after %d s, a consumer still lacks %s of %s"
                                    .formatted(
                                            START_SECONDS_MAX,
                                            provider.address(),
                                            provider.service()));
                }
                pause();
            }
        }
        living.forEach(provider -> listedNanos.putIfAbsent(provider, System.nanoTime()));
    }

    /** Waits until the lists are complete and the deployment is at rest. Call it before a fault. */
    void settle() throws InterruptedException {
        awaitListed();
        TimeUnit.SECONDS.sleep(SETTLE_SECONDS);
        listedNanos.clear();
        awaitListed();
    }

    /** Kills processes with SIGKILL. The kernel closes their connections, and their hosts stay. */
    void kill(List<Replica> providers) {
        markLost(providers);
        providers.forEach(provider -> provider.process().destroyForcibly());
        providers.forEach(provider -> running.remove(provider.process().onExit().join()));
    }

    /** Removes the addresses of these providers from the network. */
    void unplug(List<Replica> providers) throws IOException {
        network.unplug(providers.stream().map(Replica::host).toList());
        markLost(providers);
    }

    /** Records that the consumers cannot call these providers from now on. */
    void markLost(List<Replica> providers) {
        living.removeAll(providers);
        providers.forEach(provider -> lostNanos.putIfAbsent(provider, System.nanoTime()));
    }

    /**
     * Waits until no consumer has had any of these providers for {@code quietSeconds}, because a
     * server may list a removed address again. Gives up 340 seconds after the last loss.
     */
    void watch(List<Replica> lost, int quietSeconds) throws InterruptedException {
        long beginNanos = lost.stream().mapToLong(this::lostNanos).max().orElseThrow();
        long seenNanos = System.nanoTime();
        while (secondsSince(seenNanos) < quietSeconds
                && secondsSince(beginNanos) < WATCH_SECONDS_MAX) {
            pause();
            if (isAnyListed(lost)) {
                seenNanos = System.nanoTime();
            }
        }
    }

    boolean isAnyListed(List<Replica> providers) {
        return providers.stream().anyMatch(provider -> consumersWith(provider) > 0);
    }

    /** Returns the longest time for which a consumer has had one of these lost providers. */
    double deadSeconds(List<Replica> lost) {
        return lost.stream()
                .mapToDouble(p -> history.secondsWith(p.service(), p.address(), lostNanos(p)))
                .max()
                .orElseThrow();
    }

    /** Returns the longest time for which a consumer has lacked a provider that it could call. */
    double missingSeconds() {
        return living.stream()
                .mapToDouble(
                        p ->
                                history.secondsWithout(
                                        p.service(),
                                        p.address(),
                                        Objects.requireNonNull(listedNanos.get(p))))
                .max()
                .orElse(0);
    }

    double secondsSinceLoss(Replica provider) {
        return secondsSince(lostNanos(provider));
    }

    private long lostNanos(Replica provider) {
        return Objects.requireNonNull(lostNanos.get(provider), "a lost provider");
    }

    private long consumersWith(Replica provider) {
        return history.consumersWith(provider.service(), provider.address());
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /** Sleeps briefly. Throws if a process has ended by itself, which would falsify the result. */
    private void pause() throws InterruptedException {
        nodes.requireRunning();
        if (!running.stream().allMatch(Process::isAlive)) {
            throw new IllegalStateException("an application has ended; see its client.log");
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }

    /** Stops the applications. The providers deregister, so that the next row sees no loss. */
    void stop() throws IOException, InterruptedException {
        for (Process process : running) {
            process.getOutputStream().close();
        }
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_SECONDS_MAX);
        for (Process process : running) {
            if (!process.waitFor(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                process.destroyForcibly();
            }
        }
    }
}
