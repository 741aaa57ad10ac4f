package dev.pharos.server.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.pharos.server.api.http.RawHttpClient.Response;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Tests a connection from request to request, and its end. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Isolated("reads a logger")
final class HttpConnectionTest {
    private static final String FORM = "application/x-www-form-urlencoded";

    private final RunningServer server = RunningServer.standard();

    @AfterAll
    void stop() throws IOException {
        server.close();
    }

    @Test
    void servesManyRequestsOnOneConnection() throws IOException {
        RawHttpClient client = server.connect();
        for (int i = 0; i < 100; i++) {
            Response response = client.ask("GET", "/t/echo?n=" + i).response();
            assertThat(response.body()).isEqualTo("n=[" + i + "]");
            assertThat(response.headers()).doesNotContainKey("connection");
        }
    }

    @Test
    void letsTheClientTellACompleteStreamFromATruncatedStream() throws Exception {
        String url = "http://127.0.0.1:" + server.port + "/t/stream?bytes=300000";
        HttpRequest whole = HttpRequest.newBuilder(URI.create(url)).build();
        HttpRequest truncated = HttpRequest.newBuilder(URI.create(url + "&fails=true")).build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThat(client.send(whole, HttpResponse.BodyHandlers.ofString()).body())
                    .isEqualTo("x".repeat(300_000));
            assertThatThrownBy(() -> client.send(truncated, HttpResponse.BodyHandlers.ofString()))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void streamsWithoutChunksToAnHttp10Client() throws IOException {
        RawHttpClient client = server.connect().send("GET /t/stream?bytes=3 HTTP/1.0\r\n\r\n");

        assertThat(client.response().headers()).doesNotContainKey("transfer-encoding");
        assertThat(client.remainingText()).isEqualTo("xxx");
    }

    @Test
    void logsRefusedInput() throws IOException {
        Logger log = (Logger) LoggerFactory.getLogger(RequestExecutor.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.addAppender(lines);
        log.setLevel(Level.INFO);
        assertThat(server.connect().ask("GET", "/t/throws").response().status()).isEqualTo(400);
        assertThat(server.connect().ask("GET", "/t/fails").response().status()).isEqualTo(400);
        assertThat(server.connect().send("nonsense\r\n\r\n").response().status()).isEqualTo(400);
        log.setLevel(null);
        log.detachAppender(lines);
        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .satisfiesExactly(
                        line ->
                                assertThat(line)
                                        .isEqualTo(
                                                "refused GET /t/throws by=127.0.0.1 reason=\"port:"
                                                        + " 70000 (expected: 1..65535)\""),
                        line -> assertThat(line).startsWith("refused GET /t/fails by=127.0.0.1"),
                        line ->
                                assertThat(line)
                                        .startsWith("refused a request by=127.0.0.1 status=400")
                                        .contains("not an HTTP/1.1 request"));
    }

    @Test
    void doesNotRepeatAMalformedRequestLineInTheLoggedResponse() throws IOException {
        String login = "POST /t/echo?password=my secret HTTP/1.1\r\nHost: x\r\n\r\n";
        RawHttpClient.Response response = server.connect().send(login).response();
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.body())
                .containsIgnoringCase("version")
                .doesNotContainIgnoringCase("secret");
    }

    @Test
    void refusesCompressedBodiesAndNamesTheEncoding() throws IOException {
        for (String coding : List.of("gzip", "deflate", "BR", "identity, zstd")) {
            RawHttpClient.Response response = server.connect().send(encoded(coding)).response();
            assertThat(response.status()).isEqualTo(415);
            assertThat(response.body())
                    .isEqualTo("Content-Encoding: " + coding + " (expected: an uncompressed body)");
        }
        for (String coding : List.of("identity", "utf-8", "")) {
            assertThat(server.connect().send(encoded(coding)).response().body()).isEqualTo("a=[1]");
        }
    }

    private static String encoded(String coding) {
        return "POST /t/echo HTTP/1.1\r\nHost: x\r\nContent-Encoding: "
                + coding
                + "\r\nContent-Type: application/x-www-form-urlencoded\r\n"
                + "Content-Length: 3\r\n\r\na=1";
    }

    @Test
    void answersPipelinedRequestsInOrder() throws IOException {
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < 2000; i++) {
            String path = i % 3 == 0 ? "/t/later?say=" : "/t/echo?n=";
            all.append("GET ").append(path).append(i).append(" HTTP/1.1\r\nHost: x\r\n\r\n");
        }
        RawHttpClient client = server.connect().send(all.toString());
        for (int i = 0; i < 2000; i++) {
            String expected = i % 3 == 0 ? "" + i : "n=[" + i + "]";
            assertThat(client.response().body()).isEqualTo(expected);
        }
    }

    @Test
    void acceptsARequestByteByByte() throws IOException {
        RawHttpClient client = server.connect();
        String request =
                "POST /t/echo?a=1 HTTP/1.1\r\nHost: x\r\nContent-Type: "
                        + FORM
                        + "\r\nContent-Length: 3\r\n\r\nb=2"
                        + "GET /t/echo?c=3 HTTP/1.1\r\nHost: x\r\n\r\n";
        for (int i = 0; i < request.length(); i++) {
            client.send(request.substring(i, i + 1));
        }
        assertThat(client.response().body()).isEqualTo("a=[1]b=[2]");
        assertThat(client.response().body()).isEqualTo("c=[3]");
    }

    @Test
    void acceptsAChunkedBody() throws IOException {
        RawHttpClient client = server.connect();
        client.send(
                "PUT /t/echo HTTP/1.1\r\nHost: x\r\nContent-Type: "
                        + FORM
                        + "\r\nTransfer-Encoding: chunked\r\n\r\n"
                        + "2\r\na=\r\n5\r\n1&b=2\r\n0\r\n\r\n");
        assertThat(client.response().body()).isEqualTo("a=[1]b=[2]");
        assertThat(client.ask("GET", "/t/echo?a=1").response().body()).isEqualTo("a=[1]");
    }

    @Test
    void readsNoBodyWithoutALength() throws IOException {
        RawHttpClient client = server.connect();
        client.send("POST /t/echo?a=1 HTTP/1.1\r\nHost: x\r\nContent-Type: " + FORM + "\r\n\r\n");
        assertThat(client.response().body()).isEqualTo("a=[1]");
    }

    @Test
    void closesAsTheClientAsks() throws IOException {
        RawHttpClient client = server.connect();
        client.send("GET /t/echo?a=1 HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
        assertThat(client.response().closes()).isTrue();
        assertThat(client.isEnded()).isTrue();
    }

    @Test
    void closesHttp10ConnectionsWithoutKeepAlive() throws IOException {
        RawHttpClient client = server.connect().send("GET /t/echo?a=1 HTTP/1.0\r\n\r\n");
        assertThat(client.response().closes()).isTrue();
        assertThat(client.isEnded()).isTrue();

        RawHttpClient staying = server.connect();
        for (int i = 0; i < 2; i++) {
            staying.send("GET /t/echo?a=1 HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
            assertThat(staying.response().headers()).containsEntry("connection", "keep-alive");
        }
    }

    @Test
    void answersHeadWithoutABody() throws IOException {
        RawHttpClient client = server.connect();
        Response response = client.ask("HEAD", "/t/echo?a=1").responseWithoutBody();
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.headers()).containsEntry("content-length", "5");
        assertThat(client.ask("GET", "/t/echo?a=1").response().body()).isEqualTo("a=[1]");
        assertThat(client.ask("HEAD", "/t/none").responseWithoutBody().status()).isEqualTo(404);
        assertThat(client.ask("GET", "/t/echo?a=1").response().body()).isEqualTo("a=[1]");
    }

    @Test
    void answersExpectContinue() throws IOException {
        RawHttpClient client = server.connect();
        client.send(
                "POST /t/echo HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n"
                        + "Content-Length: 3\r\nContent-Type: "
                        + FORM
                        + "\r\n\r\n");
        assertThat(client.responseWithoutBody().status()).isEqualTo(100);
        assertThat(client.send("a=1").response().body()).isEqualTo("a=[1]");

        client.send("GET /t/echo HTTP/1.1\r\nHost: x\r\nExpect: rain\r\n\r\n");
        assertThat(client.response().status()).isEqualTo(417);
        assertThat(client.isEnded()).isTrue();
    }

    @Test
    void answersAClientThatHasShutItsOutput() throws IOException {
        RawHttpClient client = server.connect().ask("GET", "/t/echo?a=1").shutOutput();
        assertThat(client.response().body()).isEqualTo("a=[1]");
        assertThat(client.isEnded()).isTrue();

        RawHttpClient later = server.connect().ask("GET", "/t/later?say=hi").shutOutput();
        assertThat(later.response().body()).isEqualTo("hi");
        assertThat(later.isEnded()).isTrue();
    }

    @Test
    void sendsLongResponsesWhole() throws IOException {
        RawHttpClient client = server.connect();
        for (int bytes : new int[] {65_535, 65_536, 65_537, 5 << 20}) {
            String body = client.ask("GET", "/t/big?bytes=" + bytes).response().body();
            assertThat(body).hasSize(bytes);
        }
    }

    @Test
    void turnsFailuresIntoTheErrorResponsesOfTheApi() throws IOException {
        RawHttpClient client = server.connect();
        for (String path : new String[] {"/t/throws", "/t/fails"}) {
            Response response = client.ask("GET", path).response();
            assertThat(response.status()).isEqualTo(400);
            assertThat(response.body()).isEqualTo("port: 70000 (expected: 1..65535)");
        }
        assertThat(client.ask("GET", "/t/defect").response().status()).isEqualTo(500);
        assertThat(client.ask("GET", "/t/echo?a=1").response().body()).isEqualTo("a=[1]");
    }

    @Test
    void runsBlockingEndpointsOnVirtualThreads() throws IOException {
        Response response = server.connect().ask("GET", "/t/block").response();
        assertThat(response.body()).isEqualTo("virtual");
        assertThat(response.headers()).doesNotContainKey("content-type");
    }

    @Test
    void distinguishesUnknownPathsFromUnknownMethods() throws IOException {
        RawHttpClient client = server.connect();
        assertThat(client.ask("GET", "/t/none").response().status()).isEqualTo(404);
        Response response = client.ask("DELETE", "/t/echo").response();
        assertThat(response.status()).isEqualTo(405);
        assertThat(response.body()).isEqualTo("GET,POST,PUT");
        assertThat(client.ask("GET", "/t/echo/?a=1").response().body()).isEqualTo("a=[1]");
    }

    @Test
    void refusesOtherProtocols() throws IOException {
        RawHttpClient http2 = server.connect().send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
        assertThat(http2.response().status()).isEqualTo(505);
        assertThat(http2.isEnded()).isTrue();

        RawHttpClient nonsense = server.connect().send("hello\r\n\r\n");
        assertThat(nonsense.response().status()).isEqualTo(400);
        assertThat(nonsense.isEnded()).isTrue();
    }

    @Test
    void requiresExactlyOneHostHeader() throws IOException {
        String get = "GET /t/echo?a=1 HTTP/1.";
        for (String head : List.of("1\r\n\r\n", "1\r\nHost: x\r\nhost: y\r\n\r\n")) {
            try (RawHttpClient client = server.connect().send(get + head)) {
                RawHttpClient.Response response = client.response();
                assertThat(response.status()).isEqualTo(400);
                assertThat(response.body()).startsWith("Host: ");
                assertThat(response.closes()).isTrue();
            }
        }
        try (RawHttpClient old = server.connect().send(get + "0\r\n\r\n")) {
            assertThat(old.response().status()).isEqualTo(200);
        }
    }

    @Test
    void refusesContradictoryLengths() throws IOException {
        String[] lengths = {
            "Content-Length: 1\r\nContent-Length: 2\r\n",
            "Content-Length: 1\r\nTransfer-Encoding: chunked\r\n",
            "Transfer-Encoding: gzip\r\n",
            "Content-Length: -1\r\n",
            "Content-Length: many\r\n"
        };
        for (String length : lengths) {
            RawHttpClient client =
                    server.connect()
                            .send("POST /t/echo HTTP/1.1\r\nHost: x\r\n" + length + "\r\nx");
            assertThat(client.response().status()).as(length).isEqualTo(400);
            assertThat(client.isEnded()).isTrue();
        }
    }

    @Test
    void ignoresAnUpgradeToHttp2() throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://127.0.0.1:" + server.port + "/t/echo");
            String body = "a=" + "x".repeat(1 << 20);
            for (int i = 0; i < 3; i++) {
                HttpRequest request =
                        HttpRequest.newBuilder(uri)
                                .header("Content-Type", FORM)
                                .expectContinue(i == 2)
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build();
                HttpResponse<String> response =
                        client.send(request, HttpResponse.BodyHandlers.ofString());
                assertThat(response.statusCode()).isEqualTo(200);
                assertThat(response.body()).hasSize(body.length() + 2);
            }
        }
    }

    @Test
    void reportsEveryCallToTheAccessListener() throws IOException {
        server.connect().ask("GET", "/t/echo?heard=1").response();
        await().untilAsserted(
                        () ->
                                assertThat(server.accesses)
                                        .anySatisfy(
                                                a -> {
                                                    assertThat(a.route()).isEqualTo("/t/echo");
                                                    assertThat(a.bytes()).isEqualTo(9);
                                                    assertThat(a.status()).isEqualTo(200);
                                                }));
    }

    @Test
    void sendsCorsHeadersToAllowedOriginsOnly() throws IOException {
        try (RunningServer server = RunningServer.standard()) {
            RawHttpClient client = server.connect();
            client.send("GET /t/echo HTTP/1.1\r\nHost: x\r\nOrigin: http://b.example\r\n\r\n");
            assertThat(client.response().headers())
                    .containsEntry("access-control-allow-origin", "http://b.example")
                    .containsEntry("access-control-allow-credentials", "true")
                    .containsEntry("vary", "Origin");
            client.send("GET /t/echo HTTP/1.1\r\nHost: x\r\nOrigin: http://c.example\r\n\r\n");
            assertThat(client.response().headers())
                    .doesNotContainKey("access-control-allow-origin");
            client.ask("GET", "/t/echo");
            assertThat(client.response().headers()).doesNotContainKey("vary");
        }
    }
}
