package dev.pharos.server.api.node;

import static java.util.concurrent.CompletableFuture.completedStage;

import com.sun.management.OperatingSystemMXBean;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ClientConnection;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.Connections;
import dev.pharos.server.spi.client.ClientDirectory.NodeLoad;
import dev.pharos.server.spi.client.ClientDirectory.Relocation;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.cluster.ClusterView;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The gRPC clients of this node. Operators can ask these clients to reconnect to other nodes.
 *
 * @param clients returns the current gRPC clients of this node
 */
public record ConnectedClients(
        ClusterView view,
        ClientDirectory clientDirectory,
        Supplier<List<ClientConnection>> clients) {
    private static final String SDK = "sdk";

    /**
     * Adapts a node's gRPC clients to the interface {@link Connections}.
     *
     * @param subscribers returns the address, user agent and application name of each client
     */
    public static Connections connections(
            Supplier<NodeAddress> node,
            Supplier<List<ClientConnection>> clients,
            Supplier<List<Subscriber>> subscribers) {
        return new Connections() {
            @Override
            public NodeLoad load() {
                List<ClientConnection> all = clients.get();
                var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
                int sdks = (int) all.stream().filter(ConnectedClients::isSdk).count();
                double cpu = Math.max(0, system.getCpuLoad());
                return new NodeLoad(
                        node.get(), all.size(), sdks, system.getSystemLoadAverage(), cpu);
            }

            @Override
            public List<Subscriber> clients() {
                return subscribers.get();
            }

            // Asks the SDK clients with the oldest connections to reconnect to the given nodes.
            @Override
            public int relocate(List<Relocation> relocations) {
                Iterator<ClientConnection> sdks = sdks(clients.get()).iterator();
                int sent = 0;
                for (Relocation relocation : relocations) {
                    for (int i = 0; i < relocation.clients() && sdks.hasNext(); i++) {
                        sdks.next().reset(Optional.of(relocation.to()));
                        sent++;
                    }
                }
                return sent;
            }
        };
    }

    /** Writes one JSON field for each client. The name of the field is the client's id. */
    public void members(JsonWriter json) {
        sorted(clients.get()).forEach(one -> json.object(one.id(), members -> show(members, one)));
    }

    private static void show(JsonWriter json, ClientConnection client) {
        json.flag("traced", false)
                .object(
                        "abilityTable",
                        table -> client.setup().abilities().orElse(Map.of()).forEach(table::flag))
                .object("metaInfo", info -> writeMetaInfo(info, client));
    }

    private static void writeMetaInfo(JsonWriter json, ClientConnection client) {

        json.text("connectType", "GRPC")
                .text("clientIp", client.setup().clientIp())
                .text("remoteIp", client.remote().getAddress().getHostAddress())
                .number("remotePort", client.remote().getPort())
                .text("version", client.setup().clientVersion())
                .text("connectionId", client.id())
                .text("appName", client.setup().labels().getOrDefault("AppName", ""))
                .text("namespaceId", client.setup().namespace())
                .texts("labels", client.setup().labels())
                .flag("sdkSource", isSdk(client));
    }

    /** Asks all nodes for their load, which is their number of clients and their CPU usage. */
    public CompletionStage<Load> loads() {
        int members = view.now().nodes().size();
        return clientDirectory.loads().thenApply(loads -> new Load(loads, members));
    }

    /**
     * The load of the cluster's nodes.
     *
     * @param members the total number of nodes, including nodes that did not answer
     */
    public record Load(List<NodeLoad> nodes, int members) {
        private IntSummaryStatistics clients() {
            return nodes.stream().mapToInt(NodeLoad::clients).summaryStatistics();
        }

        /**
         * Returns the number of clients at which a node counts as overloaded. That number is 10%
         * above the average of all nodes.
         */
        public double threshold() {
            return average() * 1.1;
        }

        private long average() {
            return clients().getSum() / clients().getCount();
        }

        /** Writes the total, minimum, average and maximum number of clients. */
        public void members(JsonWriter json) {
            IntSummaryStatistics clients = clients();
            json.number("total", clients.getSum())
                    .number("min", clients.getMin())
                    .number("avg", average())
                    .number("max", clients.getMax())
                    .number("memberCount", members)
                    .number("metricsCount", clients.getCount())
                    .flag("completed", clients.getCount() == members);
        }
    }

    /**
     * Keeps the {@code count} SDK clients that connected most recently, and asks all other SDK
     * clients to reconnect.
     */
    public void keep(int count, Optional<NodeAddress> target) {
        List<ClientConnection> all = clients.get();
        long sdks = all.stream().filter(ConnectedClients::isSdk).count();
        sdks(all).limit(Math.max(0, sdks - count)).forEach(client -> client.reset(target));
    }

    /** Returns the SDK clients, oldest connection first. */
    private static Stream<ClientConnection> sdks(List<ClientConnection> clients) {
        return sorted(clients).stream().filter(ConnectedClients::isSdk);
    }

    /**
     * Moves clients from nodes that have many clients to nodes that have few.
     *
     * @param tolerance the fraction by which a node may exceed the average number of clients
     */
    public CompletionStage<Integer> balance(double tolerance) {
        return clientDirectory
                .loads()
                .thenApply(loads -> plan(loads, tolerance))
                .thenCompose(
                        plan ->
                                plan.isEmpty()
                                        ? completedStage(0)
                                        : clientDirectory.relocate(plan));
    }

    /**
     * Plans the moves of clients between nodes. The aim is that every node has the average number
     * of clients, or one more.
     */
    static List<Relocation> plan(List<NodeLoad> loads, double tolerance) {
        int total = loads.stream().mapToInt(NodeLoad::clients).sum();
        int average = total / Math.max(1, loads.size());
        int most = total % Math.max(1, loads.size()) == 0 ? average : average + 1;
        Map<NodeAddress, Integer> room = new LinkedHashMap<>();
        loads.stream()
                .filter(load -> load.clients() < average)
                .forEach(load -> room.put(load.node(), average - load.clients()));
        List<Relocation> plan = new ArrayList<>();
        for (NodeLoad load : loads) {
            int surplus = load.clients() > average * (1 + tolerance) ? load.clients() - most : 0;
            for (Map.Entry<NodeAddress, Integer> target : room.entrySet()) {
                int sent = Math.min(surplus, target.getValue());
                if (sent > 0) {
                    plan.add(new Relocation(load.node(), target.getKey(), sent));
                    target.setValue(target.getValue() - sent);
                    surplus -= sent;
                }
            }
        }
        return plan;
    }

    /** Asks a client to reconnect. Does nothing if the client has already disconnected. */
    public void reset(String id, Optional<NodeAddress> target) {
        clients.get().stream()
                .filter(client -> client.id().equals(id))
                .forEach(client -> client.reset(target));
    }

    /** Parses a node address. Fails with {@code Invalid} unless it has the form {@code ip:port}. */
    static NodeAddress address(String field, String text) {
        int colon = text.lastIndexOf(':');
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            if (colon > 0 && port > 0 && port <= 65_535) {
                return new NodeAddress(text.substring(0, colon), port);
            }
        } catch (NumberFormatException _) {
            // The exception below reports the invalid port.
        }
        throw FaultException.invalid(field, text, Phrase.of("ip:port"));
    }

    /**
     * Sorts clients by their connection time. Sorting by id does this, because an id begins with
     * the connection time.
     */
    private static List<ClientConnection> sorted(List<ClientConnection> clients) {
        return clients.stream().sorted(Comparator.comparing(ClientConnection::id)).toList();
    }

    /**
     * Returns whether a client is a Nacos SDK, according to its label {@code source}. A client
     * without that label counts as an SDK.
     */
    private static boolean isSdk(ClientConnection client) {
        return client.setup().labels().getOrDefault("source", SDK).equals(SDK);
    }
}
