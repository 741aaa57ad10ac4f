package dev.pharos.bench.outage;

import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.outage.Deployment.Replica;
import dev.pharos.bench.outage.RoutedNetwork.Host;
import dev.pharos.bench.outage.RoutedNetwork.Room;
import dev.pharos.testkit.cluster.NginxProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures for how long consumers get the addresses of providers that they cannot call. Each node
 * and each provider has its own network namespace. Run by {@code bench/outage}.
 */
public final class DeadAddressBenchmark {
    /** A row ends when the consumers have had no dead address for this time. */
    private static final int QUIET_SECONDS = 10;

    /** After a cut, a consumer may fail over to a node that still lists the dead addresses. */
    private static final int QUIET_SECONDS_AFTER_CUT = 30;

    /** The time between the deaths of two services, so that a server sees separate events. */
    private static final int KILL_GAP_SECONDS = 7;

    private final RoutedNetwork network;
    private final RoutedNodes nodes;
    private final Deployment deployment;
    private final String row;
    private final Path folder;

    private DeadAddressBenchmark(
            RoutedNetwork network, RoutedNodes nodes, Path client, Path folder, String row) {
        this.network = network;
        this.nodes = nodes;
        this.deployment = new Deployment(network, nodes, client, folder);
        this.row = row;
        this.folder = folder;
    }

    /** Takes {@code NODE_PROGRAM FOLDER CLIENT_BUILD ROW...}. */
    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[1]);
        int code = 0;
        try {
            var network = new RoutedNetwork(folder.resolve("hosts"));
            var nodes = new RoutedNodes(network, arguments[0], folder);
            nodes.awaitCluster();
            ResultPrinter.print(
                    "| situation | a dead address is listed | a living provider is missing |"
                            + " details |",
                    List.of());
            ResultPrinter.print("|---|--:|--:|---|", List.of());
            for (String row : List.of(arguments).subList(3, arguments.length)) {
                new DeadAddressBenchmark(
                                network, nodes, Path.of(arguments[2]), folder.resolve(row), row)
                        .run();
            }
        } catch (Exception e) {
            System.err.println("bench/outage has failed: " + e);
            code = 1;
        }
        System.exit(code);
    }

    private void run() throws IOException, InterruptedException {
        switch (row) {
            case "killed" -> killReplicas();
            case "replaced" -> replaceReplicas();
            case "reused" -> reuseAddresses();
            case "machine" -> powerOffMachine();
            case "rooms" -> cutRooms();
            default -> throw new IllegalArgumentException("unknown row: " + row);
        }
        network.repair();
        deployment.stop();
    }

    private void killReplicas() throws IOException, InterruptedException {
        startConsumersAndBystanders("policy", "sidecars", "names");
        List<Replica> policy = new ArrayList<>();
        List<Replica> sidecars = new ArrayList<>();
        List<Replica> names = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            policy.add(startBehindPolicy("policy", network.add(Room.LARGE), nodes.members()));
            sidecars.add(deployment.startWithSidecar(service("sidecars"), network.add(Room.LARGE)));
            names.add(deployment.startWithName(service("names"), network.add(Room.LARGE)));
        }
        deployment.settle();
        deployment.kill(policy);
        TimeUnit.SECONDS.sleep(KILL_GAP_SECONDS);
        deployment.kill(sidecars);
        TimeUnit.SECONDS.sleep(KILL_GAP_SECONDS);
        deployment.kill(names);
        List<Replica> dead = Stream.of(policy, sidecars, names).flatMap(List::stream).toList();
        deployment.watch(dead, QUIET_SECONDS);
        report(
                "Both replicas are killed.",
                dead,
                "with a policy %s, with sidecars %s, with host names %s"
                        .formatted(deadTime(policy), deadTime(sidecars), deadTime(names)));
    }

    private void replaceReplicas() throws IOException, InterruptedException {
        startConsumersAndBystanders("orders");
        try (NginxProxy proxy = startProxy()) {
            List<Replica> old = startAndDelete(3, proxy);
            var _ = startBehindPolicy("orders", network.add(Room.LARGE), proxy.address());
            watchSuccessors("Three replicas are replaced by one.", old);
        }
    }

    private void reuseAddresses() throws IOException, InterruptedException {
        startConsumersAndBystanders("orders", "stock");
        try (NginxProxy proxy = startProxy()) {
            List<Replica> old = startAndDelete(2, proxy);
            for (Replica provider : old) {
                var _ =
                        startBehindPolicy(
                                "stock", network.add(provider.host().ip()), proxy.address());
            }
            watchSuccessors("Another service gets the addresses of the killed replicas.", old);
        }
    }

    /** Starts replicas, kills them, and removes their addresses, as Kubernetes does with pods. */
    private List<Replica> startAndDelete(int replicas, NginxProxy proxy)
            throws IOException, InterruptedException {
        List<Replica> providers = new ArrayList<>();
        for (int i = 0; i < replicas; i++) {
            providers.add(startBehindPolicy("orders", network.add(Room.LARGE), proxy.address()));
        }
        deployment.settle();
        deployment.kill(providers);
        TimeUnit.SECONDS.sleep(1);
        deployment.unplug(providers);
        return providers;
    }

    private void watchSuccessors(String situation, List<Replica> old)
            throws IOException, InterruptedException {
        deployment.awaitListed();
        String started = time(deployment.secondsSinceLoss(old.getFirst()));
        deployment.watch(old, QUIET_SECONDS);
        report(situation, old, "the new providers were listed after " + started);
        // The new providers need the proxy to deregister.
        deployment.stop();
    }

    private void powerOffMachine() throws IOException, InterruptedException {
        deployment.startConsumers(services("orders", "stock", "users"));
        List<Replica> withSiblings = start(Room.LARGE, "orders", "stock");
        List<Replica> alone = start(Room.LARGE, "users");
        var _ = start(Room.LARGE, "orders", "stock");
        deployment.settle();
        List<Replica> machine = Stream.concat(withSiblings.stream(), alone.stream()).toList();
        deployment.unplug(machine);
        deployment.kill(machine);
        // The provider without a sibling does not count, because an empty list fails calls too.
        deployment.watch(withSiblings, QUIET_SECONDS);
        report(
                "A machine with three of all five providers dies.",
                withSiblings,
                "the provider without a sibling was listed for " + deadTime(alone));
    }

    private void cutRooms() throws IOException, InterruptedException {
        deployment.startConsumers(services("orders", "stock"));
        List<Replica> far = start(Room.LARGE, "orders", "orders", "stock", "stock");
        var _ = start(Room.SMALL, "orders", "orders", "stock", "stock");
        deployment.settle();
        network.cutLine();
        deployment.markLost(far);
        deployment.watch(far, QUIET_SECONDS_AFTER_CUT);
        report("The line between two server rooms is cut.", far, "");
    }

    private void startConsumersAndBystanders(String... names) throws IOException {
        List<String> services = new ArrayList<>(services(names));
        services.add(service("bystanders"));
        deployment.startConsumers(services);
        deployment.startBystanders(service("bystanders"));
    }

    private NginxProxy startProxy() throws IOException {
        return new NginxProxy(
                folder.resolve("proxy"), nodes.addresses(), RoutedNetwork.ROUTER, List.of());
    }

    /** Starts a provider for each name, each on its own host. */
    private List<Replica> start(Room room, String... names) throws IOException {
        List<Replica> providers = new ArrayList<>();
        for (String service : services(names)) {
            providers.add(deployment.start(service, network.add(room), nodes.members()));
        }
        return providers;
    }

    private Replica startBehindPolicy(String name, Host host, String server) throws IOException {
        network.block(host, Deployment.PORT);
        return deployment.start(service(name), host, server);
    }

    private List<String> services(String... names) {
        return Stream.of(names).map(this::service).toList();
    }

    /** Each row has its own services, because a server may still list the dead of the last row. */
    private String service(String name) {
        return row + "-" + name;
    }

    private void report(String situation, List<Replica> dead, String details) {
        ResultPrinter.print(
                "| %s | %s | %s | %s |",
                List.of(situation, deadTime(dead), time(deployment.missingSeconds()), details));
    }

    private String deadTime(List<Replica> dead) {
        return (deployment.isAnyListed(dead) ? "more than " : "")
                + time(deployment.deadSeconds(dead));
    }

    private static String time(double seconds) {
        return String.format(Locale.ROOT, "%.1f s", seconds);
    }
}
