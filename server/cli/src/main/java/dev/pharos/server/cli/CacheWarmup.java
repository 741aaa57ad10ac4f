package dev.pharos.server.cli;

import dev.pharos.server.api.grpc.SampleConnection;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.service.link.side.Parallel;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts typical load on a cluster while the JVM of one node records its AOT cache. The cache then
 * contains the classes and method profiles that a node needs right after its start.
 *
 * <p>The script {@code ./pharos} runs this class. It is not a command for users.
 */
final class CacheWarmup {
    private static final Logger LOG = LoggerFactory.getLogger(CacheWarmup.class);

    /**
     * How many times each client repeats its set of requests in one run. There are two runs: the
     * node that records the AOT cache is the leader in the first run, and a follower in the second.
     */
    private static final int ROUNDS = 100;

    private static final int CLIENTS = 8;
    private static final int GRPC_OFFSET = 1000;
    private static final int NAMES = 50;

    /**
     * A client opens a new connection after it has repeated its set of requests this many times.
     */
    private static final int CONNECTION_ROUNDS = 10;

    private static final String GROUP = "DEFAULT_GROUP";
    private static final String TEXT = "0123456789abcdef".repeat(64);
    private static final String INSTANCE = "/v1/ns/instance";
    private static final String LOOPBACK = "127.0.0.1";

    private final List<Integer> ports;
    private final AtomicInteger refused = new AtomicInteger();

    /**
     * Creates the load for a cluster on this machine. The node with the first HTTP port gets most
     * of the requests.
     */
    CacheWarmup(List<Integer> ports) {
        this.ports = ports;
    }

    /**
     * Runs the load. The arguments are the HTTP ports of a cluster whose data may be overwritten.
     * The first port belongs to the node that records its cache.
     */
    public static void main(String[] arguments) throws IOException {
        List<Integer> ports = Stream.of(arguments).map(Integer::valueOf).toList();
        for (int leader : List.of(ports.getFirst(), ports.getLast())) {
            NodeClient node = node(ports.getLast());
            NodeClient.Response moved =
                    node.post(
                            "/v3/admin/core/cluster/leader", Map.of("to", LOOPBACK + ":" + leader));
            if (!moved.isSuccess()) {
                LOG.warn(
                        "could not transfer the leadership to the node on port {}: {}",
                        leader,
                        moved.body());
            }
            int refused = new CacheWarmup(ports).run(ROUNDS);
            if (refused > 0) {
                LOG.warn("the cluster refused {} warm-up requests; this does no harm", refused);
            }
        }
    }

    /**
     * Runs all clients and returns the number of refused requests. On a busy machine, the nodes
     * refuse some requests. This does not harm the warm-up.
     */
    int run(int rounds) throws IOException {
        List<Integer> clients = IntStream.range(0, CLIENTS).boxed().toList();
        Parallel.each(Thread::startVirtualThread, CLIENTS, clients, one -> runClient(one, rounds));
        return refused.get();
    }

    private void runClient(int client, int rounds) throws IOException {
        int port = ports.get(client < ports.size() ? client : 0);
        for (int first = 0; first < rounds; first += CONNECTION_ROUNDS) {
            try (SampleConnection connection =
                    new SampleConnection(port + GRPC_OFFSET, "warm-up", "")) {
                for (int round = first; round < first + CONNECTION_ROUNDS; round++) {
                    String name = "exercise-" + (client + round) % NAMES;
                    useNaming(connection, name, client);
                    useConfigs(connection, name, round + TEXT);
                    if (round % 2 == 0) {
                        useHttp(port, name, round);
                    }
                }
            }
        }
    }

    private void useNaming(SampleConnection connection, String name, int client) {
        String service =
                ",'namespace':'public','groupName':'%s','serviceName':'%s'".formatted(GROUP, name);
        String instance =
                ",'type':'registerInstance','instance':{'weight':1.0,'healthy':true"
                        + ",'ephemeral':true,"
                        + "'clusterName':'DEFAULT','metadata':{'zone':'a'},"
                        + "'ip':'%s','port':%d}".formatted(LOOPBACK, 1 + client);
        count(connection.ask("InstanceRequest", service + instance));
        count(connection.ask("SubscribeServiceRequest", service + ",'subscribe':true"));
        count(connection.ask("ServiceQueryRequest", service));
        count(connection.ask("HealthCheckRequest", ""));
    }

    private void useConfigs(SampleConnection connection, String name, String content) {
        String config = "'dataId':'%s','group':'%s','tenant':''".formatted(name, GROUP);
        count(
                connection.ask(
                        "ConfigPublishRequest", "," + config + ",'content':'" + content + "'"));
        count(connection.ask("ConfigQueryRequest", "," + config));
        count(
                connection.ask(
                        "ConfigBatchListenRequest",
                        ",'listen':true,'configListenContexts':[{" + config + ",'md5':''}]"));
    }

    /**
     * Sends typical HTTP requests. The registered instances use the node's own address, so that the
     * health checks of persistent instances reach an open port.
     */
    private void useHttp(int port, String name, int round) throws IOException {
        NodeClient node = node(port);
        Map<String, String> config =
                Map.of("dataId", name, "group", GROUP, "content", TEXT + round);
        count(node.post(StoredConfigs.CONFIGS, config).isSuccess());
        count(node.find(StoredConfigs.CONFIGS, Map.of("dataId", name, "group", GROUP)).isSuccess());
        boolean isEphemeral = round % CONNECTION_ROUNDS != 0;
        Map<String, String> instance =
                Map.of(
                        "serviceName",
                        isEphemeral ? name : "kept-" + name,
                        "ip",
                        LOOPBACK,
                        "port",
                        String.valueOf(port),
                        "ephemeral",
                        String.valueOf(isEphemeral));
        count(node.post(INSTANCE, instance).isSuccess());
        count(node.find(INSTANCE + "/list", Map.of("serviceName", name)).isSuccess());
        if (isEphemeral) {
            count(node.put(INSTANCE + "/beat", instance).isSuccess());
        }
    }

    private static NodeClient node(int port) throws IOException {
        return NodeClient.forAddress(LOOPBACK + ":" + port);
    }

    private void count(boolean isSuccess) {
        if (!isSuccess) {
            refused.incrementAndGet();
        }
    }
}
