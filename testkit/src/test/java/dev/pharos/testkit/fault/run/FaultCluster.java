package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.LoopbackRelay;
import dev.pharos.testkit.cluster.NginxProxy;
import dev.pharos.testkit.cluster.NodeNetwork;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.MysqlGroup;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.database.PostgreSql;
import dev.pharos.testkit.fault.SmallDisk;
import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three nodes, each in a network namespace, with a disk in memory and a skewed clock of its own,
 * and perhaps a database. A fourth place is for a node that joins for a while. Providers and
 * consumers each have a proxy in front of the three nodes.
 */
final class FaultCluster implements AutoCloseable {
    static final int SIZE = 3;
    private static final int PORT = 8848;
    private static final int GRPC_OFFSET = 1000;
    private static final int DISK_MEGABYTES = 160;

    /**
     * How far the clock of each place is ahead during all faults. It is too little for a finding.
     */
    private static final List<Integer> SKEW_SECONDS = List.of(10, 0, -10, 0);

    private final Path folder;
    private final List<String> flags;
    private final String key = KeyFile.newKey();
    private final Deque<Runnable> closing = new ConcurrentLinkedDeque<>();
    private final NodeNetwork network;
    private final Http http = new Http();
    private final List<SmallDisk> disks = new ArrayList<>();
    private final List<NodeProcess> nodes = new ArrayList<>();
    private final List<NginxProxy> proxies = new ArrayList<>();
    private Optional<DatabaseServer> database = Optional.empty();
    private Optional<MysqlGroup> group = Optional.empty();

    /** Where the configurations are kept. */
    enum Store {
        DATA_FOLDER,
        MYSQL,
        MYSQL_GROUP,
        POSTGRESQL
    }

    private FaultCluster(Path folder, List<String> flags) {
        this.folder = Folders.emptied(folder).toAbsolutePath();
        this.flags = flags;
        this.network = NodeNetwork.of(SIZE + 1);
        closing.push(network::close);
        closing.push(http::close);
    }

    /** Starts the nodes with these JVM flags, and waits until all serve. */
    static FaultCluster start(Path folder, Store store, List<String> flags) throws IOException {
        assumeThat(NodeNetwork.possible()).as("network namespaces are available").isTrue();
        assumeThat(NginxProxy.isInstalled()).as("nginx is installed").isTrue();
        String problem = "the package libfaketime is not installed";
        assumeThat(Tools.found(findFaketime().isPresent(), problem)).as(problem).isTrue();
        FaultCluster cluster = new FaultCluster(folder, flags);
        try {
            cluster.open(store);
            return cluster;
        } catch (IOException | RuntimeException | AssertionError failure) {
            cluster.close();
            throw failure;
        }
    }

    private void open(Store store) throws IOException {
        Path home = folder.resolve("database");
        String address = network.outsideAddress();
        String binding = "--bind-address=127.0.0.1," + address;
        switch (store) {
            case DATA_FOLDER -> {}
            case MYSQL -> use(MariaDb.start(home, binding));
            case POSTGRESQL -> use(PostgreSql.startInNetwork(home, address));
            case MYSQL_GROUP -> {
                MysqlGroup started = MysqlGroup.start(home, binding);
                closing.push(started::close);
                group = Optional.of(started);
                prepare(MysqlGroup.awaitPrimary(started.members()));
            }
        }
        list(SIZE);
        for (int i = 0; i < SIZE; i++) {
            SmallDisk disk = SmallDisk.withExt4(folder.resolve("disk" + i), DISK_MEGABYTES);
            closing.push(disk::close);
            disks.add(disk);
            NodeProcess node = startNode(i, Files.createDirectory(disk.folder().resolve("data")));
            closing.push(node::close);
            nodes.add(node);
        }
        awaitServing();
        List<String> addresses = nodes.stream().map(NodeProcess::address).toList();
        // The providers' proxy has an address of its own. A node would take other providers that
        // connect from the same address as proof that the proxy works.
        int host = network.addHost();
        add(
                new NginxProxy(
                        folder.resolve("providers-proxy"),
                        addresses,
                        network.address(host),
                        network.inside(host)));
        add(new NginxProxy(folder.resolve("consumers-proxy"), addresses));
    }

    private void use(DatabaseServer server) {
        closing.push(server::close);
        database = Optional.of(server);
        prepare(server);
    }

    private static void prepare(DatabaseServer server) {
        NacosDatabase.create(server);
        NacosDatabase.createOperator(server);
    }

    private List<String> databaseSettings() {
        List<String> urls =
                Stream.concat(database.stream(), groupMembers().stream())
                        .map(one -> one.url("nacos").replace("127.0.0.1", network.outsideAddress()))
                        .toList();
        return urls.isEmpty() ? List.of() : NacosDatabase.settings(urls, NacosDatabase.OPERATOR);
    }

    private void add(NginxProxy proxy) {
        closing.push(proxy::close);
        proxies.add(proxy);
    }

    private NodeProcess startNode(int place, Path data) throws IOException {
        setClock(place, Duration.ZERO);
        replace(keyFile(place), key);
        List<String> before = new ArrayList<>(network.inside(place));
        before.addAll(
                List.of(
                        "env",
                        "LD_PRELOAD=" + findFaketime().orElseThrow(),
                        "FAKETIME_TIMESTAMP_FILE=" + clockFile(place),
                        "FAKETIME_CACHE_DURATION=1",
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        "FAKETIME_FORCE_MONOTONIC_FIX=0",
                        "NO_FAKE_STAT=1"));
        List<String> settings =
                new ArrayList<>(
                        List.of(
                                "nacos.standalone=false",
                                "pharos.cluster.file=" + listFile(),
                                "pharos.encryption.key-file=" + keyFile(place),
                                "pharos.cluster.secret=known-to-the-nodes-of-this-run-alone",
                                "pharos.snapshot.entries=200",
                                "pharos.logs=" + folder.resolve("logs" + place)));
        settings.addAll(databaseSettings());
        List<String> allFlags = Stream.concat(Stream.of("-Xmx512m"), flags.stream()).toList();
        return NodeProcess.startAt(
                new NodeProcess.Site(network.address(place), PORT, before, allFlags),
                folder.resolve("node" + place),
                data,
                settings.stream().map(one -> "--set=" + one).toList());
    }

    private static Optional<Path> findFaketime() throws IOException {
        try (Stream<Path> folders = Files.list(Path.of("/usr/lib"))) {
            return folders.map(one -> one.resolve("faketime/libfaketime.so.1"))
                    .filter(Files::exists)
                    .findFirst();
        }
    }

    List<NodeProcess> nodes() {
        return nodes;
    }

    NodeProcess node(int place) {
        return nodes.get(place);
    }

    /** Returns the addresses of the three nodes, as a client is given them. */
    String addresses() {
        return nodes.stream().map(NodeProcess::address).collect(Collectors.joining(","));
    }

    NodeNetwork network() {
        return network;
    }

    List<NginxProxy> proxies() {
        return proxies;
    }

    NginxProxy providersProxy() {
        return proxies.getFirst();
    }

    NginxProxy consumersProxy() {
        return proxies.getLast();
    }

    SmallDisk disk(int place) {
        return disks.get(place);
    }

    DatabaseServer database() {
        return database.orElseThrow();
    }

    MysqlGroup group() {
        return group.orElseThrow();
    }

    /** Returns the members of the MySQL group, or an empty list for another store. */
    List<MariaDb> groupMembers() {
        return group.map(MysqlGroup::members).orElse(List.of());
    }

    Http http() {
        return http;
    }

    Path folder() {
        return folder;
    }

    /**
     * Sets the wall clock of one node's process, in addition to its skew. The machine's clock
     * stays.
     */
    void setClock(int place, Duration ahead) throws IOException {
        replace(clockFile(place), "%+d\n".formatted(ahead.toSeconds() + SKEW_SECONDS.get(place)));
    }

    private Path clockFile(int place) {
        return folder.resolve("clock" + place);
    }

    Path keyFile(int place) {
        return folder.resolve("keys" + place);
    }

    Path listFile() {
        return folder.resolve("cluster.conf");
    }

    /** Writes the list of nodes, which all of them read. */
    void list(int size) throws IOException {
        replace(
                listFile(),
                IntStream.range(0, size)
                        .mapToObj(i -> network.address(i) + ":" + PORT + "\n")
                        .collect(Collectors.joining()));
    }

    private void replace(Path file, String text) throws IOException {
        Files.move(
                Files.writeString(folder.resolve("new"), text),
                file,
                StandardCopyOption.ATOMIC_MOVE);
    }

    /** Starts a node without data at the fourth place. */
    NodeProcess startFourth() throws IOException {
        return startNode(SIZE, Folders.emptied(folder.resolve("disk" + SIZE)));
    }

    /** Starts a standalone node that all nodes reach at its address. It ends with the cluster. */
    NodeProcess startStandalone() {
        NodeProcess node =
                NodeProcess.start(folder.resolve("standalone"), "--set=server.address=127.0.0.1");
        closing.push(node::close);
        int httpPort = URI.create("http://" + node.address()).getPort();
        for (int place = 0; place < network.size(); place++) {
            for (int port : List.of(httpPort, httpPort + GRPC_OFFSET)) {
                closing.push(new LoopbackRelay(network, place, "127.0.0.1", port)::close);
            }
        }
        return node;
    }

    /** Waits until the three nodes see the same leader among them, and returns its place. */
    int leader() {
        return await("one leader")
                .pollDelay(Duration.ZERO)
                .until(this::findLeader, OptionalInt::isPresent)
                .orElseThrow();
    }

    private OptionalInt findLeader() {
        List<String> seen =
                nodes.stream()
                        .map(node -> http.send(node, "GET", "/v1/ns/raft/state"))
                        .map(FaultCluster::leaderIn)
                        .distinct()
                        .toList();
        return IntStream.range(0, SIZE)
                .filter(i -> seen.equals(List.of(node(i).address())))
                .findFirst();
    }

    private static String leaderIn(Http.Answer state) {
        return !state.isOk()
                ? ""
                : JsonReader.members(state.body()).elements("peers").stream()
                        .map(JsonValue.Members.class::cast)
                        .filter(peer -> peer.text("state").equals(Optional.of("LEADER")))
                        .map(peer -> peer.text("ip").orElseThrow())
                        .collect(Collectors.joining(" "));
    }

    /** Returns whether a node follows a leader with a vote, as it reports itself. */
    boolean votes(NodeProcess node) {
        Http.Answer members = http.send(node, "GET", "/v1/core/cluster/self");
        return members.body().contains("\"role\":\"FOLLOWER\"")
                || members.body().contains("\"role\":\"LEADER\"");
    }

    /** Removes the unconfirmed instances of a service from all nodes. */
    void removeUnconfirmed(String service) {
        Cli.Result said =
                Cli.runAsProcess(
                        network.inside(0),
                        "service",
                        "remove-unconfirmed",
                        service,
                        "--data=" + OperatorLogin.dataFolder(node(0).address()));
        assertThat(said.status()).as(said.text()).isZero();
    }

    /** Waits until each node has a vote, takes writes and is ready. */
    void awaitServing() {
        for (NodeProcess node : nodes) {
            await(node.address() + " serves")
                    .pollDelay(Duration.ZERO)
                    .untilAsserted(
                            () -> {
                                assertThat(node.isRunning()).as("the process runs").isTrue();
                                assertThat(
                                                http.send(
                                                                node,
                                                                "GET",
                                                                "/v1/console/health/readiness")
                                                        .body())
                                        .isEqualTo("OK");
                                assertThat(votes(node)).as("it votes").isTrue();
                            });
        }
    }

    @Override
    public void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }
}
