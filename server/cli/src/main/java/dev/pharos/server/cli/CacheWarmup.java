package dev.pharos.server.cli;

import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;

import dev.pharos.core.access.User;
import dev.pharos.server.api.grpc.SampleConnection;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.service.link.side.Parallel;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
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
    private static final String ADMINISTRATOR = "/v3/auth/user/admin";
    private static final int ATTEMPTS = 60;
    private static final String LOOPBACK = "127.0.0.1";

    /** The number of configurations that the recording node loads from its snapshot. */
    private static final int STORED = 6_000;

    /** The number of configurations that the recording node replays from its log. */
    private static final int REPLAYED = 1_000;

    private final List<Integer> ports;
    private final String token;
    private final AtomicInteger refused = new AtomicInteger();

    /**
     * Creates the load for a cluster on this machine. The node with the first HTTP port gets most
     * of the requests.
     */
    CacheWarmup(List<Integer> ports, String token) {
        this.ports = ports;
        this.token = token;
    }

    /**
     * Takes a step, the administrator's password, and the HTTP ports of a new cluster. The first
     * port belongs to the node that records its cache. The step {@code fill} runs before that node
     * restarts, and the step {@code load} runs afterwards.
     */
    public static void main(String[] arguments) throws IOException {
        boolean fills = arguments[0].equals("fill");
        Map<String, String> login = Map.of("username", User.FIRST_ADMIN, "password", arguments[1]);
        List<Integer> ports = Stream.of(arguments).skip(2).map(Integer::valueOf).toList();
        NodeClient node = NodeClient.forAddress(LOOPBACK + ":" + ports.getFirst());
        if (fills) {
            createAdministrator(node, login);
        }
        String token = node.object(node.post("/v1/auth/login", login)).text("accessToken", "");
        CacheWarmup warmup = new CacheWarmup(ports, token);
        if (fills) {
            warmup.fill();
        } else {
            for (int leader : List.of(ports.getFirst(), ports.getLast())) {
                warmup.operate(
                        ports.getLast(), "/cluster/leader", Map.of("to", LOOPBACK + ":" + leader));
                warmup.run(ROUNDS);
            }
        }
        if (warmup.refused.get() > 0) {
            LOG.warn("the cluster refused {} warm-up requests; this does no harm", warmup.refused);
        }
    }

    /** Repeats the request while the new cluster elects its first leader. */
    private static void createAdministrator(NodeClient node, Map<String, String> login)
            throws IOException {
        NodeClient.Response response = node.post(ADMINISTRATOR, login);
        for (int left = ATTEMPTS; left > 0 && response.status() >= HTTP_INTERNAL_ERROR; left--) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            response = node.post(ADMINISTRATOR, login);
        }
        // An attempt with an unknown outcome may have succeeded. The login will tell.
        if (!response.isSuccess()) {
            LOG.warn("could not create the administrator: {}", response.body());
        }
    }

    private void operate(int port, String path, Map<String, String> form) throws IOException {
        NodeClient.Response response = node(port).post("/v3/admin/core" + path, form);
        if (!response.isSuccess()) {
            LOG.warn(
                    "the warm-up request {} failed, so the class cache may be incomplete: {}",
                    path,
                    response.body());
        }
    }

    /** Gives the first node a snapshot and a log, so that its recording includes a real restart. */
    private void fill() throws IOException {
        publishAll("stored-", STORED);
        operate(ports.getFirst(), "/ops/raft", Map.of("command", "doSnapshot"));
        publishAll("replayed-", REPLAYED);
    }

    private void publishAll(String prefix, int count) throws IOException {
        try (SampleConnection connection = connect(ports.getFirst())) {
            Parallel.each(
                    Thread::startVirtualThread,
                    CLIENTS * CLIENTS,
                    IntStream.range(0, count).boxed().toList(),
                    number -> publish(connection, prefix + number, TEXT));
        }
    }

    private SampleConnection connect(int port) {
        var connection = new SampleConnection(port + GRPC_OFFSET, "warm-up", "");
        connection.useToken(token);
        return connection;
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
            try (SampleConnection connection = connect(port)) {
                for (int round = first; round < first + CONNECTION_ROUNDS; round++) {
                    String name = "exercise-" + (client + round) % NAMES;
                    useNaming(connection, name, client, round % 2 == 0);
                    useConfigs(connection, name, round + TEXT);
                    if (round % 2 == 0) {
                        useHttp(port, name, round);
                    }
                }
            }
        }
    }

    private void useNaming(SampleConnection connection, String name, int client, boolean leaves) {
        String service =
                ",'namespace':'public','groupName':'%s','serviceName':'%s'".formatted(GROUP, name);
        String instance =
                ",'instance':{'weight':1.0,'healthy':true"
                        + ",'ephemeral':true,"
                        + "'clusterName':'DEFAULT','metadata':{'zone':'a'},"
                        + "'ip':'%s','port':%d}".formatted(LOOPBACK, 1 + client);
        count(connection.ask("InstanceRequest", service + instance + ",'type':'registerInstance'"));
        count(connection.ask("SubscribeServiceRequest", service + ",'subscribe':true"));
        count(connection.ask("ServiceQueryRequest", service));
        count(connection.ask("HealthCheckRequest", ""));
        if (leaves) {
            String type = ",'type':'deregisterInstance'";
            count(connection.ask("InstanceRequest", service + instance + type));
        }
    }

    private static String config(String name) {
        return "'dataId':'%s','group':'%s','tenant':''".formatted(name, GROUP);
    }

    private void publish(SampleConnection connection, String name, String content) {
        String members = "," + config(name) + ",'content':'" + content + "'";
        count(connection.ask("ConfigPublishRequest", members));
    }

    private void useConfigs(SampleConnection connection, String name, String content) {
        String config = config(name);
        publish(connection, name, content);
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

    private NodeClient node(int port) throws IOException {
        return NodeClient.forAddress(LOOPBACK + ":" + port).withToken(token);
    }

    private void count(boolean isSuccess) {
        if (!isSuccess) {
            refused.incrementAndGet();
        }
    }
}
