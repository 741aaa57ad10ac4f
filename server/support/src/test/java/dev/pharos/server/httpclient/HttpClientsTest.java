package dev.pharos.server.httpclient;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.httpclient.OutgoingRequest.Options;
import dev.pharos.server.httpclient.OutgoingRequest.Response;
import dev.pharos.server.httpclient.OutgoingRequest.Route;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.MalformedURLException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HttpClientsTest {
    private static final Duration LONG = Duration.ofMinutes(2);

    private static final SizeLimit SMALL =
            bytes -> {
                if (bytes > 100_000) {
                    throw new IOException("too large");
                }
            };

    private final List<String> paths = new CopyOnWriteArrayList<>();
    private final AtomicInteger open = new AtomicInteger();
    private ServerSocket server;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
        Thread.startVirtualThread(this::serve);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void returnsTheHeadersAndTheBodyOfAnError() throws IOException {
        Response response = request("POST", "/denied").send(SizeLimit.NONE);

        assertThat(response.status()).isEqualTo(401);
        assertThat(response.header("x-reason")).contains("test");
        assertThat(response.body()).isEqualTo("拒绝");
    }

    @ParameterizedTest
    @CsvSource({"DIRECT, 302", "PROXY_AND_REDIRECTS, 401"})
    void followsARedirectOnlyIfTheRouteAllowsIt(Route route, int status) throws IOException {
        assertThat(request(route, LONG, "GET", "/moved").send(SizeLimit.NONE).status())
                .isEqualTo(status);
    }

    @Test
    void failsIfTheBodyIsTruncated() {
        assertThatThrownBy(() -> request("GET", "/truncated").send(SizeLimit.NONE))
                .isInstanceOf(IOException.class);
    }

    @Test
    void sendsAWriteOnlyOnceIfAskedTo() {
        assertThatThrownBy(() -> request("POST", "/broken").withoutRetry().send(SizeLimit.NONE))
                .isInstanceOf(IOException.class);
        assertThat(paths).containsExactly("/broken");
    }

    @Test
    void closesTheConnectionAtTheSizeLimit() {
        assertThatThrownBy(() -> request("GET", "/endless").sendInTime(SMALL))
                .hasMessage("too large");
        await().until(open::get, count -> count == 0);
    }

    @Test
    void closesTheConnectionOfASlowServerAtTheDeadline() throws IOException {
        OutgoingRequest request = request(Route.DIRECT, Duration.ofSeconds(1), "GET", "/slow");

        assertThatThrownBy(() -> request.sendInTime(SizeLimit.NONE))
                .isInstanceOf(SocketTimeoutException.class);
        await().until(open::get, count -> count == 0);
    }

    @Test
    void aSenderSendsAWriteOnlyOnce() {
        try (HttpSender sender = sender(LONG)) {
            for (String method : List.of("POST", "PUT", "PATCH", "DELETE")) {
                paths.clear();
                assertThatThrownBy(() -> sender.send(plain(method, "/broken"), SizeLimit.NONE))
                        .isInstanceOf(IOException.class);
                assertThat(paths).as(method).containsExactly("/broken");
            }
        }
    }

    @Test
    void aSenderFollowsNoRedirectAndKeepsTheBodyOfAnError() throws IOException {
        try (HttpSender sender = sender(LONG)) {
            assertThat(sender.send(plain("GET", "/moved"), SizeLimit.NONE).statusCode())
                    .isEqualTo(302);
            assertThat(sender.send(plain("POST", "/denied"), SizeLimit.NONE).body())
                    .isEqualTo("拒绝");
        }
    }

    @Test
    void aSenderClosesTheConnectionAtItsLimits() {
        try (HttpSender patient = sender(LONG);
                HttpSender hurried = sender(Duration.ofSeconds(1))) {
            assertThatThrownBy(() -> patient.send(plain("GET", "/endless"), SMALL))
                    .hasMessage("too large");
            assertThatThrownBy(() -> hurried.send(plain("GET", "/slow"), SizeLimit.NONE))
                    .isInstanceOf(HttpTimeoutException.class);
            await().until(open::get, count -> count == 0);
        }
    }

    @Test
    void refusesAnAddressWithAnotherScheme() {
        var options = new Options(Route.DIRECT, LONG, LONG, Optional.empty());
        URI file = URI.create("file:/no-such-file");

        assertThatThrownBy(() -> new OutgoingRequest(options, "GET", file, Map.of(), new byte[0]))
                .isInstanceOf(MalformedURLException.class);
    }

    private OutgoingRequest request(String method, String path) throws IOException {
        return request(Route.DIRECT, LONG, method, path);
    }

    private OutgoingRequest request(Route route, Duration timeout, String method, String path)
            throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + server.getLocalPort() + path);
        var options = new Options(route, LONG, timeout, Optional.empty());
        return new OutgoingRequest(options, method, uri, Map.of(), new byte[0]);
    }

    private static HttpSender sender(Duration timeout) {
        return new HttpSender(false, Optional.empty(), LONG, timeout);
    }

    private HttpRequest plain(String method, String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.getLocalPort() + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                open.incrementAndGet();
                answer(socket);
            } catch (IOException _) {
                // The client has closed the connection, or the test has closed the server.
            }
            open.set(0);
        }
    }

    private void answer(Socket socket) throws IOException {
        var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
        if (head.isEmpty()) {
            return;
        }
        String path = head.getFirst().split(" ", -1)[1];
        paths.add(path);
        OutputStream out = socket.getOutputStream();
        switch (path) {
            case "/denied" -> write(out, "401 No\r\nX-Reason: test\r\nContent-Length: 6", "拒绝");
            case "/moved" -> write(out, "302 Found\r\nLocation: /denied\r\nContent-Length: 0", "");
            case "/truncated" -> write(out, "200 OK\r\nContent-Length: 10", "abc");
            case "/endless" -> writeEndlessly(out, 1 << 16);
            case "/slow" -> writeEndlessly(out, 1);
            case "/silent" -> in.readLine();
            default -> {} // Closes the connection without a response.
        }
    }

    @SuppressWarnings("checkstyle:sleep") // The server must send slowly.
    private static void writeEndlessly(OutputStream out, int pieceBytes) throws IOException {
        write(out, "200 OK", "");
        while (true) {
            out.write(new byte[pieceBytes]);
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    private static void write(OutputStream out, String head, String body) throws IOException {
        out.write(("HTTP/1.1 " + head + "\r\nConnection: close\r\n\r\n" + body).getBytes(UTF_8));
    }
}
