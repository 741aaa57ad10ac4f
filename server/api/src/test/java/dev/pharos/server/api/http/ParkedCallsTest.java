package dev.pharos.server.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.http.RawHttpClient.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that many long polls are cheap, and released when their clients go. */
@Isolated("counts the threads of the JVM")
final class ParkedCallsTest {
    private static final int MANY = 2000;
    private static final Duration DRAIN = Duration.ofSeconds(30);

    @Test
    void evictsIdleConnectionsFirstAndStillAnswersParkedCalls() throws IOException {
        // A connection with such a long request does not fit into the reserve.
        String padding = "&pad=" + "x".repeat(30_000);
        try (RunningServer server = RunningServer.standard()) {
            RawHttpClient small = server.connect();
            RawHttpClient polling = server.connect().ask("GET", "/t/park?id=a" + padding);
            RawHttpClient idle = server.connect().ask("GET", "/t/big?bytes=1" + padding);
            idle.response();
            await().untilAsserted(() -> assertThat(server.parked).containsKey("a"));

            assertThat(server.server.evict(1)).isPositive();
            assertThat(idle.isEnded()).isTrue();

            assertThat(server.server.evict(Long.MAX_VALUE)).isPositive();
            server.answerParked("a", "last");
            assertThat(polling.response().body()).isEqualTo("last");
            assertThat(polling.isEnded()).isTrue();
            assertThat(small.ask("GET", "/t/echo").response().closes()).isFalse();
        }
    }

    @Test
    void releasesParkedCallsWhenTheirClientsGo() throws IOException {
        try (RunningServer server = RunningServer.standard()) {
            int threads = Thread.activeCount();
            List<RawHttpClient> clients = park(server, MANY);
            assertThat(Thread.activeCount()).isLessThan(threads + 10);
            assertThat(server.serves()).isTrue();

            for (int i = 0; i < MANY; i++) {
                if (i % 2 == 0) {
                    clients.get(i).close();
                } else {
                    clients.get(i).reset();
                }
            }
            await().until(() -> server.gone.get(), seen -> seen == MANY);
            assertThat(server.parked).isEmpty();
            await().until(() -> server.server.parts.connections(), seen -> seen.isEmpty());
        }
    }

    @Test
    void doesNotReportAnAnsweredCallAsGone() throws IOException {
        try (RunningServer server = RunningServer.standard()) {
            List<RawHttpClient> clients = park(server, 100);
            for (int i = 0; i < 100; i++) {
                server.answerParked("" + i, "for " + i);
            }
            for (int i = 0; i < 100; i++) {
                assertThat(clients.get(i).response().body()).isEqualTo("for " + i);
                clients.get(i).close();
            }
            await().until(() -> server.server.parts.connections(), seen -> seen.isEmpty());
            assertThat(server.gone).hasValue(0);
        }
    }

    @Test
    void noticesAClosedConnectionBehindAFewPipelinedRequests() throws IOException {
        try (RunningServer server = RunningServer.standard()) {
            RawHttpClient little =
                    server.connect().ask("GET", "/t/park?id=a").ask("GET", "/t/echo?a=1");
            await().untilAsserted(() -> assertThat(server.parked).containsKey("a"));
            little.close();
            await().until(() -> server.gone.get(), seen -> seen == 1);

            StringBuilder ahead = new StringBuilder();
            for (int i = 0; i < 20_000; i++) {
                ahead.append("GET /t/echo?n=").append(i).append(" HTTP/1.1\r\nHost: x\r\n\r\n");
            }
            RawHttpClient much = server.connect().ask("GET", "/t/park?id=b");
            await().untilAsserted(() -> assertThat(server.parked).containsKey("b"));
            CompletableFuture<Void> said =
                    CompletableFuture.runAsync(
                            () -> sendUnchecked(much, ahead.toString()),
                            Thread.ofPlatform()::start);
            server.answerParked("b", "now");
            assertThat(much.response().body()).isEqualTo("now");
            for (int i = 0; i < 20_000; i++) {
                assertThat(much.response().body()).isEqualTo("n=[" + i + "]");
            }
            said.join();
        }
    }

    @Test
    void releasesBodyAndParametersOfAParkedCall() throws IOException {
        try (RunningServer server = RunningServer.standard()) {
            RawHttpClient client = server.connect();
            String form = "application/x-www-form-urlencoded";
            client.ask("POST", "/t/park?id=a", form, "x=" + "y".repeat(100_000));
            await().untilAsserted(() -> assertThat(server.calls).containsKey("a"));
            await().untilAsserted(() -> assertThat(server.call("a").body().length).isEqualTo(0));
            assertThat(server.call("a").parameter("x")).isEmpty();
            assertThat(server.call("a").path()).isEqualTo("/t/park");
        }
    }

    @Test
    void answersCallsInProgressWhileDraining() throws IOException {
        try (RunningServer server = RunningServer.standard()) {
            RawHttpClient idle = server.connect().ask("GET", "/t/echo?a=1");
            assertThat(idle.response().status()).isEqualTo(200);
            RawHttpClient parked = park(server, 1).getFirst();
            CompletableFuture<Void> drained =
                    CompletableFuture.runAsync(
                            () -> server.server.drain(DRAIN), Thread.ofPlatform()::start);
            assertThat(idle.isEnded()).isTrue();
            server.answerParked("0", "at last");
            Response response = parked.response();
            assertThat(response.body()).isEqualTo("at last");
            assertThat(response.closes()).isTrue();
            assertThat(parked.isEnded()).isTrue();
            parked.close();
            drained.join();
            assertThat(server.server.parts.connections()).isEmpty();
        }
    }

    @Test
    void servesButKeepsNoConnectionsWhileKeepAliveIsOff() throws IOException {
        try (RunningServer server = RunningServer.standard()) {
            RawHttpClient idle = server.connect().ask("GET", "/t/echo?a=1");
            assertThat(idle.response().closes()).isFalse();
            RawHttpClient parked = park(server, 1).getFirst();

            server.server.setKeepsAlive(false);
            await().until(() -> server.call("0").shutdown().toCompletableFuture().isDone());
            server.answerParked("0", "at last");
            assertThat(parked.response().closes()).isTrue();
            assertThat(idle.isEnded()).isTrue();
            Response later = server.connect().ask("GET", "/t/echo?a=1").response();
            assertThat(later.status()).isEqualTo(200);
            assertThat(later.closes()).isTrue();

            server.server.setKeepsAlive(true);
            assertThat(server.connect().ask("GET", "/t/echo?a=1").response().closes()).isFalse();
        }
    }

    @Test
    void closesRemainingConnectionsAfterTheDrainTimeout() throws IOException {
        try (RunningServer server = RunningServer.standard()) {
            RawHttpClient parked = park(server, 1).getFirst();
            server.server.drain(Duration.ofMillis(50));
            assertThat(parked.isEnded()).isTrue();
            await().until(() -> server.gone.get(), seen -> seen == 1);
        }
    }

    private static List<RawHttpClient> park(RunningServer server, int count) throws IOException {
        List<RawHttpClient> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            clients.add(server.connect().ask("GET", "/t/park?id=" + i));
        }
        await().until(() -> server.parked.size(), seen -> seen == count);
        return clients;
    }

    private static void sendUnchecked(RawHttpClient client, String text) {
        try {
            client.send(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
