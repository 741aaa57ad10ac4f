package dev.pharos.server.api.http;

import static dev.pharos.server.api.net.LoopClock.NEVER;
import static dev.pharos.server.api.net.LoopClock.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.http.HttpLimits.Counts;
import dev.pharos.server.api.http.HttpLimits.Sizes;
import dev.pharos.server.api.http.HttpLimits.Timeouts;
import dev.pharos.server.api.http.RawHttpClient.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the server enforces its limits, and serves other clients meanwhile. */
final class HttpLimitsTest {

    private static final String FORM = "application/x-www-form-urlencoded";
    private static final int HEAD_MAX = 16 << 10;
    private static final int BODY_MAX = 1 << 20;

    @Test
    void refusesABodyByItsDeclaredLength() throws IOException {
        try (RunningServer server = small()) {
            RawHttpClient client = server.connect();
            client.send("POST /t/size HTTP/1.1\r\nHost: x\r\nContent-Length: 5000000000\r\n\r\n");
            Response response = client.response();
            assertThat(response.status()).isEqualTo(413);
            assertThat(response.body()).contains("5000000000").contains("" + BODY_MAX);
            assertThat(response.closes()).isTrue();
            assertThat(client.isEnded()).isTrue();
            assertThat(server.serves()).isTrue();
        }
    }

    @Test
    void deliversTheRefusalToAClientThatStillSends() throws IOException {
        try (RunningServer server = small()) {
            RawHttpClient client = server.connect();
            client.send("POST /t/size HTTP/1.1\r\nHost: x\r\nContent-Length: 3000000\r\n\r\n");
            client.send(new byte[3_000_000]);
            assertThat(client.response().status()).isEqualTo(413);
        }
    }

    @Test
    void refusesAChunkedBodyAboveTheLimit() throws IOException {
        try (RunningServer server = small()) {
            RawHttpClient client = server.connect();
            client.send("POST /t/size HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            String chunk = "10000\r\n" + "x".repeat(0x10000) + "\r\n";
            for (int i = 0; i <= BODY_MAX / 0x10000; i++) {
                client.send(chunk);
            }
            assertThat(client.response().status()).isEqualTo(413);
            assertThat(server.serves()).isTrue();
        }
    }

    @Test
    void acceptsTheLargestAllowedBody() throws IOException {
        try (RunningServer server = small()) {
            String body = "content=" + "x".repeat(BODY_MAX - 8);
            Response response = server.connect().ask("POST", "/t/size", FORM, body).response();
            assertThat(response.body()).isEqualTo(BODY_MAX + " " + (BODY_MAX - 8));
        }
    }

    @Test
    void decodesOnlyLargeFormsOffTheEventLoop() throws IOException {
        try (RunningServer server = small()) {
            String small = "a=" + "x".repeat(10_000);
            String large = "a=" + "%20".repeat(30_000);
            RawHttpClient client = server.connect();
            assertThat(client.ask("POST", "/t/thread", FORM, small).response().body())
                    .isEqualTo("loop 10000");
            assertThat(client.ask("POST", "/t/thread", FORM, large).response().body())
                    .isEqualTo("virtual 30000");
            assertThat(client.ask("POST", "/t/thread", FORM, small).response().body())
                    .isEqualTo("loop 10000");
        }
    }

    @Test
    void refusesAHeadAboveTheLimit() throws IOException {
        try (RunningServer server = small()) {
            String much = "x".repeat(HEAD_MAX);
            RawHttpClient headers =
                    server.connect()
                            .send("GET /t/echo HTTP/1.1\r\nHost: x\r\nA: " + much + "\r\n\r\n");
            assertThat(headers.response().status()).isEqualTo(431);
            assertThat(headers.isEnded()).isTrue();

            RawHttpClient line =
                    server.connect().send("GET /t/echo?a=" + much + " HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(line.response().status()).isEqualTo(414);
            assertThat(line.isEnded()).isTrue();
        }
    }

    @Test
    void refusesARequestThatTakesTooLong() throws IOException {
        try (RunningServer server = serverWith(new Timeouts(NEVER, TIMEOUT, NEVER, TIMEOUT))) {
            RawHttpClient line = server.connect().send("GET /t/ec");
            RawHttpClient head =
                    server.connect().send("GET /t/echo HTTP/1.1\r\nHost: x\r\nA: b\r\n");
            String post = "POST /t/echo HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\na=";
            RawHttpClient body = server.connect().send(post);
            RawHttpClient behind = server.connect().ask("GET", "/t/echo?a=1").send("GET /t/ec");
            assertThat(behind.response().status()).isEqualTo(200);
            for (RawHttpClient client : List.of(line, head, body, behind)) {
                assertThat(server.clock.passDuring(client::response).status()).isEqualTo(408);
                assertThat(client.isEnded()).isTrue();
            }
            assertThat(server.serves()).isTrue();
        }
    }

    @Test
    void closesIdleConnections() throws IOException {
        try (RunningServer server = serverWith(new Timeouts(TIMEOUT, NEVER, NEVER, TIMEOUT))) {
            RawHttpClient mute = server.connect();
            RawHttpClient used = server.connect().ask("GET", "/t/echo?a=1");
            assertThat(used.response().status()).isEqualTo(200);
            assertThat(server.clock.passDuring(mute::isEnded)).isTrue();
            assertThat(server.clock.passDuring(used::isEnded)).isTrue();
            server.clock.passUntil(() -> server.server.parts.connections(), seen -> seen.isEmpty());
        }
    }

    @Test
    void keepsConnectionsOfParkedCalls() throws IOException {
        try (RunningServer server = serverWith(new Timeouts(TIMEOUT, TIMEOUT, TIMEOUT, TIMEOUT))) {
            RawHttpClient parked = server.connect().ask("GET", "/t/park?id=a");
            await().untilAsserted(() -> assertThat(server.parked).containsKey("a"));
            RawHttpClient idle = server.connect();
            assertThat(server.clock.passDuring(idle::isEnded)).isTrue();
            server.answerParked("a", "at last");
            assertThat(parked.response().body()).isEqualTo("at last");
        }
    }

    @Test
    void closesAConnectionWhoseClientDoesNotRead() throws IOException {
        try (RunningServer server = serverWith(new Timeouts(NEVER, NEVER, TIMEOUT, TIMEOUT))) {
            RawHttpClient client = server.connect().ask("GET", "/t/big?bytes=50000000");
            var _ =
                    client.receives(
                            Duration.ofMinutes(1)); // the server has accepted the connection
            server.clock.passUntil(() -> server.server.parts.connections(), seen -> seen.isEmpty());
            assertThat(client.isEnded()).isTrue();
            assertThat(server.serves()).isTrue();
        }
    }

    @Test
    void refusesConnectionsAboveTheLimit() throws IOException {
        try (RunningServer server = new RunningServer(RunningServer.limits(new Counts(2, 9, 9)))) {
            RawHttpClient first = server.connect().ask("GET", "/t/echo?a=1");
            assertThat(first.response().status()).isEqualTo(200);
            RawHttpClient second = server.connect().ask("GET", "/t/echo?a=1");
            assertThat(second.response().status()).isEqualTo(200);

            RawHttpClient third = server.connect();
            assertThat(third.response().status()).isEqualTo(503);
            assertThat(third.isEnded()).isTrue();
            third.close();
            assertThat(first.ask("GET", "/t/echo?a=1").response().status()).isEqualTo(200);

            first.close();
            await().until(() -> server.server.parts.connections().size(), seen -> seen == 1);
            assertThat(server.serves()).isTrue();
        }
    }

    @Test
    void refusesParkedCallsAboveTheLimit() throws IOException {
        try (RunningServer server = new RunningServer(RunningServer.limits(new Counts(9, 1, 9)))) {
            RawHttpClient first = server.connect().ask("GET", "/t/park?id=a");
            await().untilAsserted(() -> assertThat(server.parked).containsKey("a"));
            RawHttpClient second = server.connect();
            assertThat(second.ask("GET", "/t/park?id=b").response().status()).isEqualTo(503);
            assertThat(second.ask("GET", "/t/echo?a=1").response().status()).isEqualTo(200);

            first.close();
            await().until(() -> server.gone.get(), seen -> seen == 1);
            second.ask("GET", "/t/park?id=c");
            await().untilAsserted(() -> assertThat(server.parked).containsKey("c"));
            server.answerParked("c", "");
            assertThat(second.response().status()).isEqualTo(200);
            second.ask("GET", "/t/park?id=d");
            await().untilAsserted(() -> assertThat(server.parked).containsKey("d"));
        }
    }

    @Test
    void limitsTheBytesOfAllArrivingRequests() throws IOException {
        Sizes sizes = new Sizes(HEAD_MAX, BODY_MAX, BODY_MAX, BODY_MAX);
        try (RunningServer server = new RunningServer(RunningServer.limits(sizes))) {
            List<RawHttpClient> half = new ArrayList<>();
            String head = "POST /t/size HTTP/1.1\r\nHost: x\r\nContent-Length: 900000\r\n\r\n";
            for (int i = 0; i < 3; i++) {
                half.add(server.connect().send(head).send(new byte[600_000]));
            }
            await().until(() -> half.stream().anyMatch(HttpLimitsTest::isBusy));
            assertThat(server.serves()).isTrue();

            for (RawHttpClient client : half) {
                client.close();
            }
            await().until(() -> server.server.parts.connections(), seen -> seen.isEmpty());
            RawHttpClient again = server.connect().send(head).send(new byte[900_000]);
            assertThat(again.response().body()).isEqualTo("900000 -1");
        }
    }

    /**
     * The end of the response is written when the client has made room, without another event on
     * the connection.
     */
    @Test
    void sendsAResponseLargerThanTheSocketBuffer() throws IOException {
        try (RunningServer server = RunningServer.standard()) {
            for (int bytes = 8_000_000; bytes < 16_000_000; bytes += 1_000_001) {
                assertThat(server.connect().ask("GET", "/t/big?bytes=" + bytes).response().body())
                        .hasSize(bytes);
            }
        }
    }

    @Test
    void limitsTheBytesOfAllUnreadResponses() throws IOException {
        Sizes sizes = new Sizes(HEAD_MAX, BODY_MAX, BODY_MAX, 40_000_000);
        try (RunningServer server = new RunningServer(RunningServer.limits(sizes))) {
            List<RawHttpClient> clients = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                clients.add(server.connect().ask("GET", "/t/big?bytes=16000000"));
            }
            await().until(() -> server.accesses.size(), seen -> seen == 8);
            assertThat(server.accesses.stream().filter(access -> access.status() == 503))
                    .hasSize(6);
            assertThat(server.serves()).isTrue();

            for (RawHttpClient client : clients) {
                client.close();
            }
            await().until(() -> server.server.parts.connections(), seen -> seen.isEmpty());
            RawHttpClient again = server.connect().ask("GET", "/t/big?bytes=16000000");
            assertThat(again.response().body()).hasSize(16_000_000);
        }
    }

    /** Connections within the limit wait for the rest of their body and receive nothing. */
    private static boolean isBusy(RawHttpClient client) {
        try {
            return client.receives(Duration.ofMillis(100)) && client.response().status() == 503;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static RunningServer small() {
        return new RunningServer(
                RunningServer.limits(new Sizes(HEAD_MAX, BODY_MAX, 64L * BODY_MAX, BODY_MAX)));
    }

    private static RunningServer serverWith(Timeouts timeouts) {
        return new RunningServer(RunningServer.limits(timeouts));
    }
}
