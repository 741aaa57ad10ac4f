package dev.pharos.server.httpclient;

import dev.pharos.server.spi.StageFailures;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;

/**
 * Sends HTTP requests to a server outside the cluster. It limits the time and the size of each
 * response, follows no redirects, and never repeats a write. Thread-safe.
 */
public final class HttpSender implements AutoCloseable {

    private final HttpClient client;
    private final Duration timeout;

    /**
     * Creates a sender with its own connections.
     *
     * @param usesProxy whether requests go through the proxy that the JVM's properties name
     * @param tls the context for HTTPS, or empty to trust the JDK's certificate authorities
     * @param timeout the time for a whole exchange, from connecting to the last byte
     */
    public HttpSender(
            boolean usesProxy,
            Optional<SSLContext> tls,
            Duration connectTimeout,
            Duration timeout) {
        HttpClient.Builder builder =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(connectTimeout);
        if (!usesProxy) {
            builder.proxy(HttpClient.Builder.NO_PROXY);
        }
        tls.ifPresent(builder::sslContext);
        this.client = builder.build();
        this.timeout = timeout;
    }

    /**
     * Sends a request, and waits for the whole response. Reads the body as UTF-8.
     *
     * @throws HttpTimeoutException if the response is not complete in time
     */
    public HttpResponse<String> send(HttpRequest request, SizeLimit limit) throws IOException {
        var pending = client.sendAsync(request, _ -> new LimitedBody(limit));
        StageFailures.awaitQuietly(pending, timeout);
        if (pending.state() == Future.State.SUCCESS) {
            return pending.resultNow();
        }
        if (pending.state() == Future.State.FAILED) {
            Throwable cause = StageFailures.cause(pending.exceptionNow());
            throw cause instanceof IOException failure ? failure : new IOException(cause);
        }
        pending.cancel(true);
        throw new HttpTimeoutException("the response is not complete");
    }

    /** Aborts the running requests, and refuses further requests. */
    @Override
    public void close() {
        client.shutdownNow();
    }
}
