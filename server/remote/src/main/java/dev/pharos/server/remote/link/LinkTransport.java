package dev.pharos.server.remote.link;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.tls.TrustedCertificates;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * Carries the HTTP requests of a link. It counts the memory of responses, follows no redirects and
 * uses no proxy.
 */
final class LinkTransport implements Transport {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final BufferBudget responses;
    private final String base;
    private final HttpClient client;

    LinkTransport(String base, TrustedCertificates trusted, BufferBudget responses)
            throws IOException {
        this.responses = responses;
        this.base = base;
        this.client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .proxy(HttpClient.Builder.NO_PROXY)
                        .connectTimeout(CONNECT_TIMEOUT)
                        .sslContext(trusted.context())
                        .executor(Runnable::run)
                        .build();
    }

    @Override
    public RemoteHttp.Response send(
            String method, String target, Map<String, String> headers, String form)
            throws IOException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(base + target))
                        .header("User-Agent", RemoteHttp.AGENT)
                        .method(
                                method,
                                form.isEmpty()
                                        ? BodyPublishers.noBody()
                                        : BodyPublishers.ofString(form));
        if (!form.isEmpty()) {
            request.header("Content-Type", Forms.TYPE);
        }
        headers.forEach(request::header);
        CompletableFuture<HttpResponse<String>> pending;
        try (BufferBudget.Holding holding = responses.holding()) {
            pending = client.sendAsync(request.build(), _ -> new CountedBody(holding));
            StageFailures.awaitQuietly(pending, TIMEOUT);
        }
        if (pending.state() == Future.State.SUCCESS) {
            return new RemoteHttp.Response(
                    pending.resultNow().statusCode(), pending.resultNow().body());
        }
        Throwable cause =
                pending.state() == Future.State.FAILED
                        ? StageFailures.cause(pending.exceptionNow())
                        : new TimeoutException();
        pending.cancel(true);
        throw cause instanceof CountedBody.TooLargeException large
                ? large
                : new PhrasedException(describe(cause), cause);
    }

    private static Phrase describe(Throwable failure) {
        return switch (failure) {
            case TimeoutException _, HttpTimeoutException _ ->
                    new Phrase("the server has not answered in time");

            case ConnectException _ -> new Phrase("the connection was refused");
            case SSLException _ ->
                    new Phrase(
                                    "TLS has failed ({reason}). Check that the server uses TLS, and"
                                            + " give its certificate authority with --trust")
                            .with("reason", RemoteHttp.brief(Phrase.messageOf(failure)));
            default ->
                    new Phrase("the connection has failed ({reason})")
                            .with("reason", RemoteHttp.brief(Phrase.messageOf(failure)));
        };
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
