package dev.pharos.bench.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.connection.LoadConnection;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.testkit.cluster.Curl;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Three nodes with embedded storage and default settings. */
public final class PharosNodes implements ThreeMembers {
    private static final int FIRST_PORT = 20_850;
    private static final int LEADER_ATTEMPTS_MAX = 1_200;
    private static final Pattern PEER = Pattern.compile("\\{[^{}]*\\}");
    private static final Pattern PORT = Pattern.compile("\"ip\":\"[^\"]*:(\\d+)\"");
    private static final Pattern TERM = Pattern.compile("\"term\":(\\d+)");

    private final String name;
    private final EventLoopGroup loops;
    private final String script;
    private final Path folder;
    private final SortedMap<Integer, BenchmarkServers.Launch> nodes = new TreeMap<>();

    /** Number of the leading node, from 0, and its term. */
    public record Leader(int node, long term) {}

    public PharosNodes(EventLoopGroup loops, String script, Path folder) {
        this("Pharos", loops, script, folder);
    }

    /** Creates nodes that have this name in the results. */
    public PharosNodes(String name, EventLoopGroup loops, String script, Path folder) {
        this.name = name;
        this.loops = loops;
        this.script = script;
        this.folder = folder;
    }

    public static int httpPort(int node) {
        return FIRST_PORT + node;
    }

    public static int grpcPort(int node) {
        return httpPort(node) + 1000;
    }

    /** Returns the HTTP addresses of the nodes, each as {@code HOST:PORT}. */
    public static List<String> addresses() {
        return IntStream.range(0, SIZE).mapToObj(node -> "127.0.0.1:" + httpPort(node)).toList();
    }

    public BenchmarkTarget target(int node) {
        return new BenchmarkTarget(httpPort(node), launch(node).pid(), false);
    }

    private BenchmarkServers.Launch launch(int node) {
        return Objects.requireNonNull(nodes.get(node), "a running node");
    }

    @Override
    public void startAll() throws IOException, InterruptedException {
        launchAll();
        for (int i = 0; i < SIZE; i++) {
            int node = i;
            launch(node).millisUntil(() -> publishes(node, "awaited", "x"));
        }
    }

    /** Starts the nodes, which require logins, and creates the administrator {@code nacos}. */
    public void startWithLogins(String password) throws IOException, InterruptedException {
        launchAll("--set=nacos.core.auth.enabled=true", "--set=pharos.auth.first-admin=false");
        for (int node = 0; node < SIZE; node++) {
            int port = httpPort(node);
            launch(node)
                    .millisUntil(
                            () ->
                                    HttpLoadConnection.accepts(
                                            loops, port, EncodedRequests.httpReadiness()));
        }
        try (Curl curl = new Curl("127.0.0.1:" + httpPort(0))) {
            curl.ask("POST", "/v3/auth/user/admin", "password", password);
        }
    }

    private void launchAll(String... options) throws IOException {
        for (int node = 0; node < SIZE; node++) {
            if (!nodes.containsKey(node)) {
                ProcessBuilder command = command(node);
                command.command().addAll(List.of(options));
                nodes.put(
                        node,
                        BenchmarkServers.Launch.of(
                                command, folder.resolve("node" + node + ".log")));
            }
        }
    }

    private ProcessBuilder command(int node) {
        return new ProcessBuilder(
                script,
                "start",
                "--data=" + dataFolder(node),
                "--port=" + httpPort(node),
                "--set=nacos.standalone=false",
                "--set=nacos.member.list=" + String.join(",", addresses()));
    }

    public Path dataFolder(int node) {
        return folder.resolve("node" + node);
    }

    public void kill(int node) {
        launch(node).kill();
        nodes.remove(node);
    }

    public double peakMegabytes() {
        return pids().stream().mapToDouble(ProcessStats::peakMegabytes).max().orElseThrow();
    }

    /** Tries to publish at a node, and returns whether that was acknowledged. */
    public boolean publishes(int node, String dataId, String content) {
        return HttpLoadConnection.accepts(
                loops, httpPort(node), EncodedRequests.httpPublish(dataId, content));
    }

    /** Waits until a node names a leader. */
    public Leader leader() throws InterruptedException {
        for (int i = 0; i < LEADER_ATTEMPTS_MAX; i++) {
            Optional<Leader> leader = leaderSeenBy(i % SIZE);
            if (leader.isPresent()) {
                return leader.get();
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
        throw new IllegalStateException("no node names a leader");
    }

    private Optional<Leader> leaderSeenBy(int node) {
        try (LoadConnection connection = new HttpLoadConnection(loops, httpPort(node))) {
            String token = DataFolder.operatorToken(dataFolder(node)).orElseThrow();
            byte[] request = EncodedRequests.withBearer(EncodedRequests.httpRaftState(), token);
            String state = new String(connection.ask(request), UTF_8);
            return PEER.matcher(state)
                    .results()
                    .map(MatchResult::group)
                    .filter(peer -> peer.contains("\"state\":\"LEADER\""))
                    .map(peer -> new Leader(number(PORT, peer) - FIRST_PORT, number(TERM, peer)))
                    .findFirst();
        } catch (Exception _) { // the node does not run
            return Optional.empty();
        }
    }

    private static int number(Pattern pattern, String text) {
        return Integer.parseInt(pattern.matcher(text).results().findFirst().orElseThrow().group(1));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Long> pids() {
        return nodes.values().stream().map(BenchmarkServers.Launch::pid).toList();
    }

    @Override
    public LoadConnection connect(int member) throws Exception {
        return GrpcLoadConnection.open(loops, grpcPort(member), _ -> {});
    }

    @Override
    public byte[] write(String key, String value) {
        return EncodedRequests.publish(key, value);
    }

    @Override
    public String success() {
        return EncodedRequests.SUCCESS;
    }

    @Override
    public void close() {
        nodes.values().forEach(node -> node.process().destroyForcibly());
        List.copyOf(nodes.keySet()).forEach(this::kill);
    }
}
