package dev.pharos.bench.outage;

import dev.pharos.bench.outage.RoutedNetwork.Host;
import dev.pharos.bench.outage.RoutedNetwork.Room;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Three nodes of any server, each on its own host. The last node is alone in the small room. */
final class RoutedNodes {
    private static final int PORT = 8848;
    private static final int START_SECONDS_MAX = 600;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String SERVICE = "?serviceName=ready";

    private final List<String> addresses = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    /** Starts the nodes with a program that takes {@code NUMBER IP MEMBERS}. */
    RoutedNodes(RoutedNetwork network, String program, Path folder) throws IOException {
        List<Host> hosts =
                List.of(network.add(Room.LARGE), network.add(Room.LARGE), network.add(Room.SMALL));
        hosts.forEach(host -> addresses.add(host.ip() + ":" + PORT));
        for (Host host : hosts) {
            String number = String.valueOf(processes.size() + 1);
            Path home = Files.createDirectories(folder.resolve("node" + number));
            ProcessBuilder command =
                    new ProcessBuilder(host.inside(List.of(program, number, host.ip(), members())))
                            .directory(home.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(folder.resolve("node" + number + ".log").toFile());
            // bench/build.sh restricts both settings to loopback. Nacos reads the first one too.
            command.environment().remove("SERVER_ADDRESS");
            command.environment().put("PHAROS_REGISTRY_ALLOWED_NETWORKS", RoutedNetwork.ADDRESSES);
            processes.add(command.start());
        }
    }

    /** Returns the HTTP addresses of the nodes, each as {@code IP:PORT}. */
    List<String> addresses() {
        return List.copyOf(addresses);
    }

    /** Returns the addresses with commas between them, as a client takes them. */
    String members() {
        return String.join(",", addresses);
    }

    /**
     * Registers an instance at each node, and waits until all nodes list these instances. That
     * shows for any server that the nodes have formed one cluster.
     */
    void awaitCluster() throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS_MAX);
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            while (!changeInstances(http, "POST") || !allList(http, addresses.size())) {
                pause(endNanos);
            }
            while (!changeInstances(http, "DELETE") || !allList(http, 0)) {
                pause(endNanos);
            }
        }
    }

    private void pause(long endNanos) throws InterruptedException {
        requireRunning();
        if (System.nanoTime() - endNanos > 0) {
            throw new IllegalStateException(
                    "after %d s, the nodes have not formed a cluster; see node1.log"
                            .formatted(START_SECONDS_MAX));
        }
        TimeUnit.SECONDS.sleep(1);
    }

    private boolean changeInstances(HttpClient http, String method) throws InterruptedException {
        for (String node : addresses) {
            String instance =
                    "&ip=" + RoutedNetwork.ROUTER + "&port=" + (addresses.indexOf(node) + 1);
            if (call(http, method, node, SERVICE + instance).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean allList(HttpClient http, int instances) throws InterruptedException {
        for (String node : addresses) {
            String list = call(http, "GET", node, "/list" + SERVICE);
            if (list.isEmpty() || list.split("\"ip\"", -1).length - 1 != instances) {
                return false;
            }
        }
        return true;
    }

    /** Returns the body of a successful response, and otherwise an empty string. */
    private static String call(HttpClient http, String method, String node, String rest)
            throws InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(
                                URI.create("http://" + node + "/nacos/v1/ns/instance" + rest))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .timeout(TIMEOUT)
                        .build();
        try {
            HttpResponse<String> response =
                    http.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? response.body() : "";
        } catch (IOException _) { // the node is still starting
            return "";
        }
    }

    /** Throws if a node has ended, which would falsify the measurement. */
    void requireRunning() {
        for (int i = 0; i < processes.size(); i++) {
            if (!processes.get(i).isAlive()) {
                throw new IllegalStateException(
                        "node %1$d has ended; see node%1$d.log".formatted(i + 1));
            }
        }
    }
}
