package dev.pharos.server.healthcheck;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.health.HealthCheckState.Result;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.naming.Prober;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SocketProberTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration BRIEF = Duration.ofMillis(500);

    private final SystemRuntime runtime =
            new SystemRuntime((_, failure) -> failure.printStackTrace());
    private final SocketProber prober =
            new SocketProber(runtime, AllowedNetworks.parse(AllowedNetworks.LOOPBACK));
    private ServerSocket server = new ServerSocket();

    SocketProberTest() throws IOException {}

    @BeforeEach
    void open() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        runtime.close();
        server.close();
    }

    @Test
    void distinguishesOpenPortsFromClosedOnes() throws IOException {
        assertThat(check(InstanceCluster.HealthChecker.TCP)).isEqualTo(Result.ALIVE);
        server.close();
        // Waits, because a process that another test is starting can briefly keep the socket open.
        await().until(
                        () -> check(InstanceCluster.HealthChecker.TCP),
                        seen -> seen == Result.REFUSED);
        assertThat(check(http(Map.of()))).isEqualTo(Result.REFUSED);
    }

    @Test
    void doesNotConnectOutsideTheAllowedNetworks() throws IOException {
        SocketProber limited = new SocketProber(runtime, AllowedNetworks.parse("127.0.0.2"));
        for (String host : List.of("127.0.0.1", "localhost")) {
            assertThat(
                            limited.probe(
                                            InstanceCluster.HealthChecker.TCP,
                                            host,
                                            server.getLocalPort(),
                                            TIMEOUT)
                                    .thenApply(Prober.Outcome::result)
                                    .toCompletableFuture()
                                    .join())
                    .isEqualTo(Result.NOT_ALLOWED);
        }
        server.setSoTimeout(1);
        assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void judgesByTheHttpStatus() {
        assertThat(answered("HTTP/1.1 200 OK\r\n\r\n")).isEqualTo(Result.ALIVE);
        assertThat(answered("HTTP/1.0 503 Busy\r\n\r\n")).isEqualTo(Result.NO_RESPONSE);
        assertThat(answered("HTTP/1.1 302 Found\r\n\r\n")).isEqualTo(Result.NO_RESPONSE);
        assertThat(answered("HTTP/1.1 404 Not Found\r\n\r\n")).isEqualTo(Result.REFUSED);
        assertThat(answered("SSH-2.0\r\n")).isEqualTo(Result.NO_RESPONSE);
        assertThat(answered("")).isEqualTo(Result.NO_RESPONSE);
    }

    @Test
    void reportsTheStatusOfAFailedHttpCheck() {
        var _ = serve("HTTP/1.1 500 Oops\r\n\r\n");
        assertThat(outcome(http(Map.of()), TIMEOUT))
                .isEqualTo(new Prober.Outcome(Result.REFUSED, 500));
    }

    @Test
    void timesOutOnASilentServer() {
        assertThat(check(http(Map.of()), BRIEF)).isEqualTo(Result.NO_RESPONSE);
    }

    @Test
    void logsInAfterTheMysqlGreetingToAvoidBeingBlocked() {
        byte[] greeting = packet(0, "\n8.4.0\0rest of the greeting");
        CompletableFuture<byte[]> login =
                CompletableFuture.supplyAsync(() -> greet(greeting), SocketProberTest::start);

        assertThat(check(mysql("probe"))).isEqualTo(Result.ALIVE);
        byte[] sent = login.join();
        assertThat(sent[0]).isEqualTo((byte) (sent.length - 4));
        assertThat(sent[3]).isEqualTo((byte) 1);
        assertThat(new String(sent, ISO_8859_1)).endsWith("probe\0\0");
    }

    @Test
    void treatsAMissingMysqlGreetingAsNoResponse() {
        byte[] full = packet(0, "\u00ff\u0010\u0004Too many connections");
        start(() -> greet(full));
        assertThat(check(mysql(""))).isEqualTo(Result.NO_RESPONSE);
        start(() -> greet("SSH-2.0-OpenSSH_9.2\r\n".getBytes(ISO_8859_1)));
        assertThat(check(mysql(""))).isEqualTo(Result.NO_RESPONSE);
        assertThat(check(mysql(""), BRIEF)).isEqualTo(Result.NO_RESPONSE);
    }

    private byte[] greet(byte[] greeting) {
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write(greeting);
            byte[] login = new byte[1024];
            return Arrays.copyOf(login, Math.max(0, socket.getInputStream().read(login)));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] packet(int number, String text) {
        byte[] bytes = ("\0\0\0\0" + text).getBytes(ISO_8859_1);
        bytes[0] = (byte) text.length();
        bytes[3] = (byte) number;
        return bytes;
    }

    private static InstanceCluster.HealthChecker mysql(String user) {
        return new InstanceCluster.HealthChecker("MYSQL", new TreeMap<>(Map.of("user", user)));
    }

    private static void start(Runnable task) {
        Thread.ofVirtual().start(task);
    }

    @Test
    void sendsPathAndHeadersWithoutLineBreaks() {
        CompletableFuture<String> request = serve("HTTP/1.1 200 OK\r\n\r\n");
        InstanceCluster.HealthChecker checker =
                http(Map.of("path", "/a\r\nEvil: 1", "headers", "Host:h|X-A: b\r\nEvil: 2"));

        assertThat(check(checker)).isEqualTo(Result.ALIVE);
        assertThat(request.join())
                .isEqualTo(
                        "GET /aEvil: 1 HTTP/1.1\r\nHost:h\r\nX-A: bEvil: 2\r\nConnection:"
                                + " close\r\n\r\n");
    }

    private Result answered(String text) {
        CompletableFuture<String> request = serve(text);
        Result result = check(http(Map.of("path", "ping")));
        assertThat(request.join())
                .startsWith("GET /ping HTTP/1.1\r\nHost: 127.0.0.1:" + server.getLocalPort());
        return result;
    }

    /** Answers one request, and returns what was received. */
    private CompletableFuture<String> serve(String text) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (Socket socket = server.accept()) {
                        byte[] request = new byte[1024];
                        int length = socket.getInputStream().read(request);
                        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
                        return new String(request, 0, length, ISO_8859_1);
                    } catch (IOException e) {
                        throw new IllegalStateException(e);
                    }
                },
                task -> Thread.ofVirtual().start(task));
    }

    private Result check(InstanceCluster.HealthChecker checker) {
        return check(checker, TIMEOUT);
    }

    private Result check(InstanceCluster.HealthChecker checker, Duration within) {
        return outcome(checker, within).result();
    }

    private Prober.Outcome outcome(InstanceCluster.HealthChecker checker, Duration within) {
        return prober.probe(checker, "127.0.0.1", server.getLocalPort(), within)
                .toCompletableFuture()
                .join();
    }

    private static InstanceCluster.HealthChecker http(Map<String, String> properties) {
        return new InstanceCluster.HealthChecker("HTTP", new TreeMap<>(properties));
    }
}
