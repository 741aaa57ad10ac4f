package dev.pharos.testkit.fault.ports;

import static dev.pharos.testkit.fault.ports.Callers.overfilling;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.Repetitions;
import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.fault.ports.Callers.Traffic;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Sends legal but unusual traffic to each port of a node with a heap of 256 MB. The node must live,
 * normal clients must be served meanwhile, and all buffers must be free afterwards.
 *
 * <p>{@code -Dseed=} repeats a run, and {@code -Dtraffic=} selects traffic by a part of its name.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PortLaws {
    /** The size of the configuration "large". */
    static final int LARGE_BYTES = 2 << 20;

    private static final long SEED = Long.getLong("seed", 20_261_230L);
    private static final boolean IS_LONG = Repetitions.of(0, 1) > 0;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    /** Matches every gauge of memory except the gauges for stored data. */
    private static final String TAKEN =
            "pharos_memory_taken_bytes\\{state=\"(?!(config|registry|subscriptions)\").*";

    private final int port = FreePorts.forNode();
    private final int dnsPort = FreePorts.forNode();
    private final Random random = new Random(SEED);
    private final TestHttp http = new TestHttp();

    /** The port that the test's peers name as their own. Nothing answers there. */
    private final ServerSocket peerPort = new ServerSocket(0, 1, LOOPBACK);

    private final NodeProcess node;

    PortLaws() throws Exception {
        node =
                NodeProcess.startAt(
                        new NodeProcess.Site(
                                "127.0.0.1",
                                port,
                                List.of(),
                                List.of("-XX:+ExitOnOutOfMemoryError")),
                        Path.of("target", "fault", "ports"),
                        Folders.emptied(Path.of("target", "fault", "ports-data").toAbsolutePath()),
                        List.of(
                                "--set=nacos.standalone=false",
                                "--set=nacos.member.list=127.0.0.1:" + port,
                                "--set=pharos.auth.server-identity=true",
                                "--set=nacos.core.auth.server.identity.key=identity",
                                "--set=nacos.core.auth.server.identity.value=of-the-test",
                                "--set=nacos.naming.dns.enabled=true",
                                "--set=nacos.naming.dns.bind-address=127.0.0.1",
                                "--set=nacos.naming.dns.port=" + dnsPort,
                                "--set=pharos.grpc.message-timeout=10s",
                                "--set=pharos.http.request-timeout=10s",
                                "--set=pharos.http.write-timeout=10s"));
        await().ignoreExceptions().untilAsserted(() -> publish("large", "a".repeat(LARGE_BYTES)));
        // Random metadata, so that a push of this service fills a datagram after compression.
        for (int i = 1; i <= 70; i++) {
            byte[] noise = new byte[600];
            random.nextBytes(noise);
            String metadata = "a%3D" + Base64.getUrlEncoder().encodeToString(noise);
            String form = "serviceName=wide&ephemeral=false&port=1&ip=127.0.0." + i;
            post("/nacos/v1/ns/instance", form + "&metadata=" + metadata);
        }
    }

    @AfterAll
    void stop() throws IOException {
        http.close();
        node.close();
        peerPort.close();
    }

    @Test
    void grpc() throws Exception {
        check(port + 1000, GrpcTraffic.ALL);
        await().until(() -> node.output(), seen -> seen.contains("finding=node-overloaded"));
    }

    @Test
    void http() throws Exception {
        check(port, HttpTraffic.ALL);
    }

    @Test
    @Tag("all")
    void udp() throws Exception {
        try (DatagramSocket silent = new DatagramSocket(0, LOOPBACK)) {
            check(
                    port,
                    List.of(
                            new Traffic(
                                    "pushes that are never acknowledged",
                                    callers -> subscribe(callers, silent.getLocalPort()))));
        }
    }

    @Test
    @Tag("all")
    void dns() throws Exception {
        check(
                dnsPort,
                List.of(
                        new Traffic("queries over TCP that are never read", this::unreadQueries),
                        new Traffic("datagrams that are never read", this::unreadDatagrams)));
    }

    @Test
    @Tag("all")
    void betweenNodes() throws Exception {
        check(
                port - 1000,
                List.of(
                        new Traffic("unfinished handshakes", PortLaws::unfinishedHandshakes),
                        new Traffic("unfinished frames", this::unfinishedFrames),
                        new Traffic("answers that are never read", this::unreadAnswers)));
    }

    @Test
    @Tag("all")
    void links() throws Exception {
        check(port, List.of(new Traffic("endless responses to links", this::endlessResponses)));
    }

    /** The limits of the ports add up to more than the heap. */
    @Test
    @Tag("all")
    void twoPortsAtOnce() throws Exception {
        check(port, List.of(new Traffic("most kinds at once", this::mostKinds)));
    }

    private void mostKinds(Callers plain) throws Exception {
        try (Callers grpc = new Callers(port + 1000, random)) {
            for (Traffic traffic : GrpcTraffic.ALL) {
                if (!traffic.isCostly() && !traffic.name().contains("small")) {
                    traffic.sender().send(grpc);
                }
            }
            for (Traffic traffic : HttpTraffic.ALL) {
                traffic.sender().send(plain);
            }
        }
    }

    /** Previews several links at once to a server whose responses never end. */
    private void endlessResponses(Callers callers) throws Exception {
        byte[] piece = new byte[callers.between(1000, 100_000)];
        HttpServer other = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
        try (ExecutorService threads = Executors.newCachedThreadPool();
                TestHttp admin = new TestHttp()) {
            other.setExecutor(threads);
            other.createContext(
                    "/",
                    exchange -> {
                        try (exchange) {
                            exchange.sendResponseHeaders(200, 0);
                            for (int i = 0; i < overfilling(piece.length); i++) {
                                exchange.getResponseBody().write(piece);
                            }
                        }
                    });
            other.start();
            String form = "name=endless&to=127.0.0.1:" + other.getAddress().getPort();
            var previews =
                    IntStream.range(0, 6)
                            .mapToObj(
                                    _ ->
                                            admin.sendAsync(
                                                    form("/nacos/v3/admin/ops/link/preview", form),
                                                    BodyHandlers.ofString()))
                            .toList();
            assertThat(previews)
                    .map(preview -> preview.join().body())
                    .allMatch(body -> body.matches("(?s).*(is overloaded|response is larger).*"));
            assertThat(metrics()).contains("pharos_memory_taken_bytes{state=\"link-responses\"}");
        } finally {
            other.stop(0);
        }
    }

    /** Callers that stay connected lose their buffers when the time limits have passed. */
    @Test
    void everyHoldingEnds() throws Exception {
        try (Callers grpc = new Callers(port + 1000, random);
                Callers plain = new Callers(port, random)) {
            byte[] check = GrpcWire.message("HealthCheckRequest", "{}");
            byte[] query =
                    GrpcWire.message(
                            "ConfigQueryRequest", "{\"dataId\":\"large\",\"group\":\"g\"}");
            List<GrpcWire> clients =
                    grpc.connect(4).stream().map(wire -> new GrpcWire(wire).setUp()).toList();
            clients.get(0).openRequest();
            clients.get(1).openRequest().send(check, 10);
            clients.get(2).openRequest().send(check);
            clients.get(3).request(query);
            plain.connect().send(HttpTraffic.head(HttpTraffic.CONFIGS, "", 100_000) + "a");
            await().until(
                            () -> taken(),
                            seen ->
                                    seen.stream()
                                            .anyMatch(line -> line.contains("grpc-responses")));
            // The messages on the push streams keep the connections alive.
            await().untilAsserted(
                            () -> {
                                clients.forEach(GrpcWire::acknowledge);
                                assertThat(taken()).allMatch(line -> line.contains("connections"));
                            });
        }
    }

    private void check(int target, List<Traffic> all) throws Exception {
        List<Traffic> chosen = new ArrayList<>(all);

        chosen.removeIf(traffic -> traffic.isCostly() && !IS_LONG);
        chosen.removeIf(traffic -> !traffic.name().contains(System.getProperty("traffic", "")));
        Random choices = new Random(SEED + all.size());
        Collections.shuffle(chosen, choices);
        for (Traffic traffic : chosen) {

            try {
                try (Callers callers = new Callers(target, choices)) {
                    traffic.sender().send(callers);
                    await().failFast(() -> !node.isRunning())
                            .ignoreExceptions()
                            .untilAsserted(this::serveNormalClients);
                }
                await().failFast(() -> !node.isRunning())
                        .ignoreExceptions()
                        .untilAsserted(() -> assertThat(taken()).isEmpty());
                assertThat(node.output().lines()).noneMatch(line -> line.contains("MemoryError"));
            } catch (Exception | AssertionError e) {
                boolean hasEnded = !node.isRunning();
                if (hasEnded) {
                    node.restart();
                }
                String problem = hasEnded ? "the node has ended" : "failed";
                throw new AssertionError(problem + ": " + traffic.name() + ", -Dseed=" + SEED, e);
            }
        }
    }

    private HttpResponse<String> get(String actuator) throws Exception {
        return http.send(
                HttpRequest.newBuilder(
                        URI.create("http://" + node.address() + "/nacos/actuator/" + actuator)));
    }

    private String metrics() throws Exception {
        HttpResponse<String> page = get("prometheus");
        assertThat(page.statusCode()).isEqualTo(200);
        return page.body();
    }

    private void serveNormalClients() throws Exception {
        String content = "v" + random.nextInt();
        publish("normal", content);
        try (Wire wire = new Wire(port + 1000)) {
            byte[] query =
                    GrpcWire.message(
                            "ConfigQueryRequest", "{\"dataId\":\"normal\",\"group\":\"g\"}");
            assertThat(new GrpcWire(wire).setUp().request(query).response()).contains(content);
        }
        try (DatagramSocket socket = new DatagramSocket(0, LOOPBACK)) {
            socket.setSoTimeout(2000);
            socket.send(datagram());
            socket.receive(new DatagramPacket(new byte[512], 512));
        }
        try (Wire wire = new Wire(port - 1000)) {
            PeerWire.admitted(wire, peerPort.getLocalPort())
                    .send(PeerWire.frame(PeerWire.PING, new byte[0]));
            assertThat(PeerWire.nextKind(wire)).isEqualTo(PeerWire.PONG);
        }
    }

    /**
     * Returns the buffers that are in use. The test's own HTTP connections and the request for the
     * metrics take a few kilobytes.
     */
    private List<String> taken() throws Exception {
        return metrics()
                .lines()
                .filter(line -> line.matches(TAKEN))
                .filter(
                        line ->
                                Double.parseDouble(line.substring(line.lastIndexOf(' ')))
                                        > own(line))
                .toList();
    }

    private static int own(String line) {
        return line.contains("http-connections")
                ? 20_000
                : line.contains("http-requests") ? 2000 : 0;
    }

    private void publish(String dataId, String content) throws Exception {
        post(HttpTraffic.CONFIGS, "group=g&dataId=" + dataId + "&content=" + content);
    }

    private HttpRequest.Builder form(String path, String form) {
        return HttpRequest.newBuilder(URI.create("http://" + node.address() + path))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("identity", "of-the-test")
                .POST(HttpRequest.BodyPublishers.ofString(form));
    }

    private void post(String path, String form) throws Exception {
        HttpResponse<String> response = http.send(form(path, form));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /** Subscribes one socket under many application names, and then changes the service. */
    private void subscribe(Callers callers, int udpPort) throws Exception {
        String target = "/nacos/v1/ns/instance/list?serviceName=wide&clientIP=127.0.0.1&udpPort=";
        int count = Repetitions.of(100, overfilling(45_000)) + callers.between(0, 100);
        for (int i = 0; i < count; i++) {
            try (Wire wire = new Wire(port)) {
                String agent = "User-Agent: Nacos-Java-Client:v1.4.1\r\n";
                HttpTraffic.awaitAnswer(
                        wire.send(HttpTraffic.get(target + udpPort + "&app=" + i, agent)));
            }
        }
        post(
                "/nacos/v1/ns/instance",
                "serviceName=wide&ephemeral=false&ip=127.0.0.1&port=" + udpPort);
        await().failFast(() -> !node.isRunning())
                .until(
                        () -> taken(),
                        seen -> seen.stream().anyMatch(line -> line.contains("udp-")));
    }

    private void unreadQueries(Callers callers) {
        ByteArrayOutputStream many = new ByteArrayOutputStream();
        byte[] query = datagram().getData();
        for (int i = 0; i < 3000; i++) {
            many.writeBytes(ByteBuffer.allocate(2).putShort((short) query.length).array());
            many.writeBytes(query);
        }
        // The empty frames that follow wait in the node, because its responses are not read.
        many.writeBytes(new byte[2 * callers.between(400_000, 500_000)]);
        byte[] bytes = many.toByteArray();
        callers.connect(60).parallelStream().forEach(wire -> wire.send(bytes));
    }

    private void unreadDatagrams(Callers callers) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(0, LOOPBACK)) {
            for (int i = callers.between(20_000, 30_000); i > 0; i--) {
                socket.send(datagram());
            }
        }
    }

    /** Returns a query for the SRV records of the service "wide". */
    private DatagramPacket datagram() {
        byte[] query = "\0\1\0\0\0\1\0\0\0\0\0\0\4wide\5nacos\0\0\41\0\1".getBytes(UTF_8);
        return new DatagramPacket(query, query.length, LOOPBACK, dnsPort);
    }

    private static void unfinishedHandshakes(Callers callers) {
        byte[] frame = PeerWire.frame(PeerWire.REQUEST, new byte[4000]);
        for (Wire wire : callers.connect(500)) {
            wire.send(ByteBuffer.wrap(frame, 0, callers.between(0, 4000)));
        }
    }

    private void unfinishedFrames(Callers callers) throws IOException {
        byte[] frame = PeerWire.frame(PeerWire.REQUEST, new byte[callers.between(12, 16) << 20]);
        for (int i = 0; i < overfilling(frame.length); i++) {
            PeerWire.admitted(callers.connect(), peerPort.getLocalPort())
                    .send(ByteBuffer.wrap(frame, 0, frame.length - 1));
        }
        await().until(
                        () -> taken(),
                        seen -> seen.stream().anyMatch(line -> line.contains("peer-messages")));
        await().until(
                        () -> node.output(),
                        seen -> seen.contains("dropped a message from the node"));
        await().untilAsserted(
                        () ->
                                assertThat(get("health").body())
                                        .contains("node-overloaded", "messages of other nodes"));
    }

    private void unreadAnswers(Callers callers) throws IOException {
        ByteArrayOutputStream many = new ByteArrayOutputStream();
        byte[] one = PeerWire.frame(PeerWire.REQUEST, new byte[0]);
        IntStream.range(0, 10_000).forEach(_ -> many.writeBytes(one));
        Wire wire = PeerWire.admitted(callers.connect(), peerPort.getLocalPort());
        for (int i = callers.between(200, 250); i > 0; i--) {
            wire.send(many.toByteArray());
        }
    }
}
