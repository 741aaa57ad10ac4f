package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.machine.RealTime;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a node that gets SIGTERM under load answers every waiting client before it exits. */
final class SigtermFaultIT {
    private static final int HALVES = 50;
    private static final int POLLS = 200;
    private static final int CLIENTS = 10;
    private static final int LONG = 9_000_000;
    private static final String CLOSE = "Connection: close\r\n";

    /** A node ends within 10 s; a busy machine is slower. */
    private static final Duration END = Duration.ofMinutes(1);

    /** Time for which a stopping node waits for its clients. */
    private static final Duration PATIENCE = Duration.ofSeconds(6);

    private static final int ATTEMPTS = 5;

    /** A stopping node waits six seconds for its clients; a limit of three was too short. */
    private static final Duration READS_LATE = Duration.ofMillis(3500);

    private static final String SERVICE = "\"serviceName\":\"orders\",\"groupName\":\"g\"";

    private final NodeProcess node = NodeProcess.start(Path.of("target", "fault", "sigterm"));
    private final int port = Integer.parseInt(node.address().split(":", -1)[1]);
    private final List<GrpcTestClient> clients = new ArrayList<>();
    private long terminatedNanos = System.nanoTime();

    private interface Scenario {
        void run() throws Exception;
    }

    @AfterEach
    void close() {
        clients.forEach(GrpcTestClient::close);
        clients.clear();
        node.close();
    }

    /**
     * Repeats a scenario that failed after the node's patience had ended: on a busy machine,
     * clients can be too late.
     */
    private void run(Scenario scenario) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                scenario.run();
                return;
            } catch (AssertionError | IOException failure) {
                long took = System.nanoTime() - terminatedNanos;
                if (attempt == ATTEMPTS || took < PATIENCE.toNanos()) {
                    throw failure;
                }
                close();
                node.restart();
            }
        }
    }

    private CompletableFuture<Integer> terminate() {
        terminatedNanos = System.nanoTime();
        return node.terminate().orTimeout(END.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void answersWaitingClientsAndExitsWithZero() throws Exception {
        run(this::answerWaitingClients);
    }

    @Test
    void finishesALongResponse() throws Exception {
        run(this::finishLongResponse);
    }

    private void answerWaitingClients() throws Exception {
        String publish = RawCall.form("configs", "", "dataId=d&group=g&content=" + "x".repeat(999));
        int half = publish.length() - 500;
        List<CompletableFuture<String>> loads = new ArrayList<>();
        AtomicInteger answered = new AtomicInteger();
        for (int i = 0; i < CLIENTS; i++) {
            GrpcTestClient client = client(i);
            loads.add(CompletableFuture.supplyAsync(() -> askUntilItEnds(client, answered)));
        }
        List<RawCall> halves = calls(HALVES, publish.substring(0, half));
        List<RawCall> polls = calls(POLLS, RawCall.poll("watched"));
        try (DatagramSocket udp = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            subscribeOverUdp(udp.getLocalPort());
            await().until(() -> answered.get(), seen -> seen > 100);
            awaitHeldPolls();

            CompletableFuture<Integer> code = terminate();
            await().until(() -> !listens());
            for (RawCall call : halves) {
                call.send(publish.substring(half));
            }
            for (RawCall call : halves) {
                assertThat(call.untilEnd()).startsWith("HTTP/1.1 200 ").endsWith("true");
            }
            for (RawCall poll : polls) {
                assertThat(poll.untilEnd())
                        .startsWith("HTTP/1.1 200 ")
                        .containsIgnoringCase("content-length: 0")
                        .endsWith("\r\n\r\n");
            }
            for (GrpcTestClient client : clients) {
                assertThat(client.end().join())
                        .contains("UNAVAILABLE", "this node is shutting down");
            }
            for (CompletableFuture<String> load : loads) {
                assertThat(load.join()).as("a call that was not started").contains("UNAVAILABLE");
            }
            assertThat(code.join()).isZero();
        }
        for (RawCall call : halves) {
            call.close();
        }
        for (RawCall poll : polls) {
            poll.close();
        }
    }

    private void finishLongResponse() throws Exception {
        String content = "x".repeat(LONG);
        try (RawCall publish = new RawCall(port);
                RawCall read = new RawCall(port)) {
            publish.send(RawCall.form("configs", CLOSE, "dataId=long&group=g&content=" + content));
            assertThat(publish.untilEnd()).endsWith("true");
            read.send("GET /nacos/v1/cs/configs?dataId=long&group=g HTTP/1.1\r\nHost: a\r\n\r\n");
            assertThat(read.begin()).isEqualTo('H');

            CompletableFuture<Integer> code = terminate();
            RealTime.pass(READS_LATE);
            String rest = readToTheEnd(read);
            assertThat(rest.length()).isGreaterThan(LONG);
            assertThat(code.join()).isZero();
        }
    }

    private static String readToTheEnd(RawCall call) {
        try {
            return call.untilEnd();
        } catch (IOException cut) {
            return cut.toString();
        }
    }

    private List<RawCall> calls(int count, String text) throws IOException {
        List<RawCall> calls = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            calls.add(new RawCall(port).send(text));
        }
        return calls;
    }

    /** Connects a client with an instance, which disappears when the node closes the connection. */
    private GrpcTestClient client(int number) {
        GrpcTestClient client = GrpcTestClient.open(port + 1000, "10.0.0." + number);
        clients.add(client);
        String instance = "{\"ip\":\"10.0.0." + number + "\",\"port\":80}";
        String register = ",\"type\":\"registerInstance\",\"instance\":" + instance;
        assertThat(client.ask("InstanceRequest", "{" + SERVICE + register + "}"))
                .contains("\"resultCode\":200");
        return client;
    }

    /** Returns the failure of the first call that was not answered. */
    private static String askUntilItEnds(GrpcTestClient client, AtomicInteger answered) {
        try {
            while (true) {
                assertThat(client.ask("ServiceQueryRequest", "{" + SERVICE + "}"))
                        .contains("\"resultCode\":200");
                answered.incrementAndGet();
            }
        } catch (CompletionException refused) {
            return String.valueOf(refused.getCause());
        }
    }

    private void subscribeOverUdp(int udpPort) throws Exception {
        URI uri =
                URI.create(
                        "http://"
                                + node.address()
                                + "/nacos/v1/ns/instance/list?serviceName=g@@orders"
                                + "&clientIP=127.0.0.1&udpPort="
                                + udpPort);

        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).header("User-Agent", "Nacos-Java-Client:v1.4.8");
        assertThat(TestHttp.sendOnce(request).statusCode()).isEqualTo(200);
    }

    private boolean listens() {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** A connection whose request the node has not read yet is idle, and is closed unanswered. */
    private void awaitHeldPolls() {
        try (Curl curl = new Curl(node.address())) {
            await().untilAsserted(
                            () ->
                                    assertThat(curl.ask("GET", "/actuator/prometheus"))
                                            .containsPattern(
                                                    "name=\"longPolling\",?} " + POLLS + "\\b"));
        }
    }
}
