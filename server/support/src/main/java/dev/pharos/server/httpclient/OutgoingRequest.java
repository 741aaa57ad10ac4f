package dev.pharos.server.httpclient;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/**
 * One HTTP request to a node, from the command line or from a starting node. Its methods block, and
 * it is not thread-safe.
 *
 * <p>It uses {@link HttpURLConnection}, which starts much faster than {@link HttpSender}, but
 * cannot send PATCH. If the connection breaks before the response begins, the JDK sends the request
 * a second time. Call {@link #withoutRetry} to prevent that.
 */
public final class OutgoingRequest {
    private static final int PIECE_BYTES = 8 << 10;

    private final HttpURLConnection connection;
    private final byte[] body;

    /** How a request may reach its server. */
    public enum Route {
        /** Uses no proxy, and follows no redirects. */
        DIRECT,

        /** Uses the proxy that the JVM's properties name, and follows redirects. */
        PROXY_AND_REDIRECTS
    }

    /**
     * The settings that all requests of one client share.
     *
     * @param timeout the limit for each read. {@link #sendInTime} applies it to the whole exchange.
     * @param tls the sockets for HTTPS, or empty to trust the JDK's certificate authorities.
     *     Requests reuse a connection only if they have the same factory.
     */
    public record Options(
            Route route,
            Duration connectTimeout,
            Duration timeout,
            Optional<SSLSocketFactory> tls) {}

    /**
     * A complete response.
     *
     * @param headers the headers. The lookup of a name ignores case.
     */
    public record Response(int status, Map<String, List<String>> headers, String body) {
        public Optional<String> header(String name) {
            return headers.getOrDefault(name, List.of()).stream().findFirst();
        }
    }

    /** Prepares a request without connecting. The body may be empty. */
    public OutgoingRequest(
            Options options, String method, URI uri, Map<String, String> headers, byte[] body)
            throws IOException {
        URL url = uri.toURL();
        if (!List.of("http", "https").contains(url.getProtocol())) {
            throw new MalformedURLException("not an HTTP address: " + uri);
        }
        this.body = body;
        this.connection =
                (HttpURLConnection)
                        (options.route() == Route.DIRECT
                                ? url.openConnection(Proxy.NO_PROXY)
                                : url.openConnection());
        connection.setInstanceFollowRedirects(options.route() == Route.PROXY_AND_REDIRECTS);
        connection.setConnectTimeout(Math.toIntExact(options.connectTimeout().toMillis()));
        connection.setReadTimeout(Math.toIntExact(options.timeout().toMillis()));
        connection.setRequestMethod(method);
        // Some servers refuse a POST or a PUT without Content-Length, even if it has no body.
        connection.setDoOutput(body.length > 0 || method.equals("POST") || method.equals("PUT"));
        headers.forEach(connection::setRequestProperty);
        if (connection instanceof HttpsURLConnection encrypted) {
            options.tls().ifPresent(encrypted::setSSLSocketFactory);
        }
    }

    /**
     * Makes sure that this write is sent at most once. The JDK then drops the body of a response
     * with status 401 or 407.
     */
    public OutgoingRequest withoutRetry() {
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(body.length);
        return this;
    }

    /** Connects without sending. If this call fails, the server has not seen the request. */
    public OutgoingRequest connect() throws IOException {
        connection.connect();
        return this;
    }

    /** Sends the request, and returns the status. Read the body with {@link #responseBody}. */
    public int start() throws IOException {
        if (connection.getDoOutput()) {
            connection.getOutputStream().write(body);
        }
        return connection.getResponseCode();
    }

    /** Returns the body of the response, whatever its status. Call {@link #start} first. */
    public InputStream responseBody() throws IOException {
        if (connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST) {
            return connection.getInputStream();
        }
        InputStream error = connection.getErrorStream();
        return error == null ? InputStream.nullInputStream() : error;
    }

    /** Sends the request, and reads the whole response as UTF-8. */
    public Response send(SizeLimit limit) throws IOException {
        int status = start();
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (var header : connection.getHeaderFields().entrySet()) {
            if (header.getKey() != null) { // The status line has no name.
                headers.put(header.getKey(), header.getValue());
            }
        }
        try (InputStream in = responseBody()) {
            return new Response(status, headers, text(in, limit));
        }
    }

    private static String text(InputStream in, SizeLimit limit) throws IOException {
        var all = new ByteArrayOutputStream();
        byte[] piece;
        do {
            piece = in.readNBytes(PIECE_BYTES);
            all.writeBytes(piece);
            limit.check(all.size());
        } while (piece.length == PIECE_BYTES);
        return all.toString(UTF_8);
    }

    /**
     * Works like {@link #send}, but limits the time of the whole exchange. So a server that sends
     * slowly cannot hold the caller.
     *
     * @throws SocketTimeoutException if the response is not complete in time
     */
    public Response sendInTime(SizeLimit limit) throws IOException {
        FutureTask<Response> exchange = new FutureTask<>(() -> send(limit));
        // Interrupting a virtual thread closes its socket. Interrupting a platform thread does not.
        Thread.startVirtualThread(exchange);
        try {
            return exchange.get(connection.getReadTimeout(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            throw new SocketTimeoutException("the response is not complete");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure
                    ? failure
                    : new IOException(e.getCause());

        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the request was interrupted");
        } finally {
            exchange.cancel(true);
        }
    }
}
