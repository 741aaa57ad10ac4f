package dev.pharos.server.healthcheck;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pharos.core.naming.InstanceCluster;
import dev.pharos.core.naming.health.HealthCheckState.Result;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.naming.Prober;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Checks the health of an instance by connecting to its port. An HTTP check also requests a page
 * and reads the status. A MySQL check also reads the server's greeting.
 *
 * <p>An HTTP check does not use {@code HttpSender}, because it must connect to exactly the address
 * that was checked against the allowed networks.
 */
public record SocketProber(NodeRuntime runtime, AllowedNetworks allowed) implements Prober {
    private static final int FIRST_LINE_MAX = 32;
    private static final int OK = 200;
    private static final int FOUND = 302;
    private static final int BUSY = 503;

    /**
     * Runs one check. At the deadline the socket is closed, which aborts the check at any stage.
     */
    @Override
    public CompletionStage<Outcome> probe(
            InstanceCluster.HealthChecker checker, String ip, int port, Duration deadline) {
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        Socket socket = new Socket();
        NodeRuntime.Timer timer =
                runtime.after(
                        deadline,
                        runtime.tasks(),
                        () -> result.complete(new Outcome(Result.NO_RESPONSE)));
        var _ =
                result.whenComplete(
                        (_, _) -> {
                            timer.cancel();
                            close(socket);
                        });
        runtime.tasks().execute(() -> result.complete(check(socket, checker, ip, port)));
        return result;
    }

    private Outcome check(
            Socket socket, InstanceCluster.HealthChecker checker, String ip, int port) {
        try {
            // Resolve the name only once. A second lookup could return an address that is not
            // allowed.
            InetAddress address = InetAddress.getByName(ip);
            if (!allowed.contains(address)) {
                return new Outcome(Result.NOT_ALLOWED);
            }
            socket.connect(new InetSocketAddress(address, port));
            if (checker.type().equals("MYSQL")) {
                String user = checker.properties().getOrDefault("user", "");
                return new Outcome(MysqlHandshake.exchange(socket, user));
            }
            if (!checker.type().equals("HTTP")) {
                return new Outcome(Result.ALIVE);
            }
            socket.getOutputStream().write(request(checker, ip, port).getBytes(ISO_8859_1));
            int status = status(socket.getInputStream());
            return new Outcome(resultOf(status), status);
        } catch (ConnectException _) {
            return new Outcome(Result.REFUSED);
        } catch (IOException | IllegalArgumentException _) {
            return new Outcome(
                    Result.NO_RESPONSE); // timeout, unknown host, connection reset or invalid port
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // Ignore the error, because the result of the check is already known.
        }
    }

    /**
     * Converts an HTTP status to a health check result, in the same way as Nacos 1.1 to 2.5. Status
     * 200 means that the instance is alive. Statuses 503 and 302 may be temporary, so they count as
     * no response. Any other status is a failure.
     */
    private static Result resultOf(int status) {
        return switch (status) {
            case OK -> Result.ALIVE;
            case BUSY, FOUND, 0 -> Result.NO_RESPONSE;
            default -> Result.REFUSED;
        };
    }

    private static String request(InstanceCluster.HealthChecker checker, String ip, int port) {
        String path = printable(checker.properties().getOrDefault("path", ""));
        StringBuilder request = new StringBuilder("GET ");
        request.append(path.startsWith("/") ? path : "/" + path).append(" HTTP/1.1\r\n");
        boolean hasHost = false;
        for (String header : checker.properties().getOrDefault("headers", "").split("\\|", -1)) {
            int colon = header.indexOf(':');
            if (colon > 0) {
                request.append(printable(header)).append("\r\n");
                hasHost |= header.substring(0, colon).strip().equalsIgnoreCase("host");
            }
        }
        if (!hasHost) {
            request.append("Host: ").append(printable(ip)).append(':').append(port).append("\r\n");
        }
        return request.append("Connection: close\r\n\r\n").toString();
    }

    /**
     * Removes control characters, so that the health check settings cannot inject additional lines
     * into the HTTP request.
     */
    private static String printable(String text) {
        return text.replaceAll("[\\x00-\\x1f\\x7f]", "");
    }

    /** Returns the status code from the first line of a response, or 0 if there is none. */
    private static int status(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        int next = in.read();
        while (next >= ' ' && line.length() < FIRST_LINE_MAX) {
            line.append((char) next);
            next = in.read();
        }
        String[] words = line.toString().split(" ", -1);
        boolean isAnswer = words.length > 1 && words[0].startsWith("HTTP/");
        return isAnswer && words[1].matches("[1-5][0-9][0-9]") ? Integer.parseInt(words[1]) : 0;
    }
}
