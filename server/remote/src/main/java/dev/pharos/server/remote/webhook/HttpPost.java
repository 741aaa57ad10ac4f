package dev.pharos.server.remote.webhook;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.net.HostLookup;
import dev.pharos.server.service.webhook.WebhookUrl;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Sends one POST request on a new connection. It follows no redirects and uses no proxy.
 *
 * <p>This class resolves the host name and checks that the address is allowed. It does not use
 * {@code HttpSender}, because the JDK would resolve the name again and could then connect to an
 * address that was not checked.
 *
 * <p>Thread-safe. Blocks the caller.
 *
 * @param timeout the time limit for the whole exchange, even if the receiver reads or writes slowly
 */
record HttpPost(NodeRuntime runtime, Predicate<InetAddress> isAllowed, Duration timeout) {
    ReceiverResponse send(WebhookMessage message) throws IOException {
        Phrase invalid = new Phrase("the URL of the webhook is not valid");
        WebhookUrl url =
                WebhookUrl.parse(message.url()).orElseThrow(() -> new PhrasedException(invalid));
        long endMillis = runtime.steadyMillis() + timeout.toMillis();
        List<InetAddress> resolved = HostLookup.resolve(url.host(), timeout);
        List<InetAddress> allowed = resolved.stream().filter(isAllowed).toList();
        if (allowed.isEmpty()) {
            throw new PhrasedException(HttpWebhookSender.outside(resolved.getFirst()));
        }
        try (Socket socket = connect(allowed, url.port(), endMillis)) {
            Duration left = Duration.ofMillis(Math.max(0, endMillis - runtime.steadyMillis()));
            NodeRuntime.Timer timer = runtime.after(left, runtime.tasks(), () -> abort(socket));
            try {
                Socket stream =
                        url.isEncrypted() ? encrypted(socket, url.host(), url.port()) : socket;
                stream.getOutputStream().write(request(url.uri(), message));
                return ReceiverResponse.read(new BufferedInputStream(stream.getInputStream()));
            } catch (IOException e) {
                throw runtime.steadyMillis() >= endMillis ? timedOut() : e;
            } finally {
                timer.cancel();
            }
        }
    }

    private Socket connect(List<InetAddress> addresses, int port, long endMillis)
            throws IOException {
        for (int i = 0; ; i++) {
            Socket socket = new Socket(Proxy.NO_PROXY);
            try {
                long share = (endMillis - runtime.steadyMillis()) / (addresses.size() - i);
                socket.connect(
                        new InetSocketAddress(addresses.get(i), port), (int) Math.max(1, share));
                return socket;
            } catch (IOException e) {
                socket.close();
                if (i == addresses.size() - 1) {
                    throw e;
                }
            }
        }
    }

    private static Socket encrypted(Socket socket, String host, int port) throws IOException {
        SSLSocketFactory factory = (SSLSocketFactory) SSLSocketFactory.getDefault();
        SSLSocket encrypted = (SSLSocket) factory.createSocket(socket, host, port, true);
        SSLParameters parameters = encrypted.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        encrypted.setSSLParameters(parameters);
        return encrypted;
    }

    private static byte[] request(URI url, WebhookMessage message) {
        StringBuilder head =
                new StringBuilder("POST ")
                        .append(url.getRawPath().isEmpty() ? "/" : url.getRawPath())
                        .append(url.getRawQuery() == null ? "" : "?" + url.getRawQuery())
                        .append(" HTTP/1.1\r\nHost: ")
                        .append(url.getRawAuthority())
                        .append("\r\nUser-Agent: Pharos\r\nConnection: close\r\n")
                        .append("Content-Type: application/json; charset=utf-8\r\nContent-Length: ")
                        .append(message.body().remaining())
                        .append("\r\n");
        message.headers().forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        byte[] start = head.append("\r\n").toString().getBytes(StandardCharsets.US_ASCII);
        byte[] all = Arrays.copyOf(start, start.length + message.body().remaining());
        message.body().get(0, all, start.length, all.length - start.length);
        return all;
    }

    private IOException timedOut() {
        return new PhrasedException(
                new Phrase("no answer within {seconds} s").with("seconds", timeout.toSeconds()));
    }

    private static void abort(Socket socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // Ignored, because the thread that sends the request reports the timeout.
        }
    }
}
