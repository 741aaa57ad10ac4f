package dev.pharos.bench.load;

import dev.pharos.bench.connection.EncodedRequests;
import dev.pharos.bench.connection.GrpcLoadConnection;
import dev.pharos.bench.connection.HttpLoadConnection;
import dev.pharos.bench.connection.LoadConnection;
import dev.pharos.bench.server.BenchmarkServers;
import dev.pharos.server.api.json.Json;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.login.TestProvider;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Compares the CPU time of a read with each kind of token, in turns at one node. Run by {@code
 * bench/tokens}.
 */
public final class TokenBenchmark {
    private static final int LANES = 32;
    private static final int WARMUP_ROUNDS = 12;
    private static final String DATA_ID = "app.txt";
    private static final String CONTENT = "limit=5";

    private TokenBenchmark() {}

    /** Takes the repository, a folder for the node, and the number of rounds. */
    public static void main(String[] arguments) throws Exception {
        Path top = Path.of(arguments[0]);
        Path folder = Path.of(arguments[1]);
        int rounds = Integer.parseInt(arguments[2]);
        int port = BenchmarkServers.freePort();
        EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try (TestProvider provider = new TestProvider(top.resolve("console"), "http://127.0.0.1/");
                Curl curl = new Curl("127.0.0.1:" + port)) {
            List<String> command =
                    new ArrayList<>(
                            List.of(
                                    top.resolve("pharos").toString(),
                                    "start",
                                    "--data",
                                    folder.resolve("node").toString(),
                                    "--port",
                                    "" + port,
                                    "--set=nacos.core.auth.enabled=true",
                                    "--set=pharos.auth.first-admin=false"));
            TestProvider.settings(provider.issuer())
                    .entrySet()
                    .forEach(setting -> command.add("--set=" + setting));
            var node =
                    BenchmarkServers.Launch.of(
                            new ProcessBuilder(command), folder.resolve("node.log"));
            try {
                node.millisUntil(
                        () ->
                                HttpLoadConnection.accepts(
                                        loops, port, EncodedRequests.httpReadiness()));
                Map<String, String> tokens = tokens(curl, provider);
                print(
                        "HTTP",
                        tokens,
                        measure(
                                tokens,
                                rounds,
                                node.pid(),
                                () -> new HttpLoadConnection(loops, port),
                                token ->
                                        EncodedRequests.withBearer(
                                                EncodedRequests.httpGet(DATA_ID), token)));
                print(
                        "gRPC",
                        tokens,
                        measure(
                                tokens,
                                rounds,
                                node.pid(),
                                () -> GrpcLoadConnection.open(loops, port + 1000, _ -> {}),
                                token ->
                                        EncodedRequests.withToken(
                                                EncodedRequests.get(DATA_ID), token)));
            } finally {
                node.end();
            }
        } finally {
            loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    /** Returns the three kinds of tokens by name. All have the same role. */
    private static Map<String, String> tokens(Curl curl, TestProvider provider) throws Exception {
        curl.ask("POST", "/v3/auth/user/admin", "password", "bench");
        String admin = "?accessToken=" + login(curl, "nacos");
        curl.ask("POST", "/v3/auth/user" + admin + "&username=app&password=bench");
        curl.ask("POST", "/v3/auth/role" + admin + "&username=app&role=developers");
        curl.ask("POST", "/v3/auth/permission" + admin + "&role=developers&resource=:*:*&action=r");
        curl.ask(
                "POST",
                "/v1/cs/configs"
                        + admin
                        + "&group=DEFAULT_GROUP&dataId="
                        + DATA_ID
                        + "&content="
                        + CONTENT);
        String created = curl.ask("POST", "/v3/auth/token" + admin + "&name=app&roles=developers");
        Map<String, String> tokens = new LinkedHashMap<>();
        tokens.put("login token", login(curl, "app"));
        tokens.put(
                "API token", Json.parse(created).object("data").orElseThrow().text("secret", ""));
        tokens.put("provider's JWT", provider.programToken());
        return tokens;
    }

    private static String login(Curl curl, String user) {
        return Json.parse(curl.ask("POST", "/v1/auth/login", "username", user, "password", "bench"))
                .text("accessToken", "");
    }

    /**
     * Returns the samples of each token. The tokens alternate every second, so background load
     * affects them equally.
     */
    private static Map<String, List<Sample>> measure(
            Map<String, String> tokens,
            int rounds,
            long pid,
            Callable<LoadConnection> connect,
            Function<String, byte[]> request)
            throws Exception {
        List<LoadConnection> connections = new ArrayList<>();
        for (int i = 0; i < LANES; i++) {
            connections.add(connect.call());
        }
        Map<String, List<Sample>> samples = new LinkedHashMap<>();
        for (int round = -WARMUP_ROUNDS; round < rounds; round++) {
            for (Map.Entry<String, String> token : tokens.entrySet()) {
                ClosedLoop loop =
                        new ClosedLoop(
                                connections,
                                LANES,
                                List.of(request.apply(token.getValue())),
                                CONTENT);
                Sample sample = loop.window(1, List.of(pid));
                loop.stop();
                if (round >= 0) {
                    samples.computeIfAbsent(token.getKey(), _ -> new ArrayList<>()).add(sample);
                }
            }
        }
        connections.forEach(LoadConnection::close);
        return samples;
    }

    private static void print(
            String protocol, Map<String, String> tokens, Map<String, List<Sample>> samples) {
        double baseMicros = Sample.mean(samples.values().iterator().next()).cpuMicros();
        samples.forEach(
                (name, all) -> {
                    double micros = Sample.mean(all).cpuMicros();
                    ResultPrinter.print(
                            "%s, %s of %d bytes: %.1f us of CPU, %.2f times the login token",
                            List.of(
                                    protocol,
                                    name,
                                    tokens.getOrDefault(name, "").length(),
                                    micros,
                                    micros / baseMicros));
                });
    }
}
