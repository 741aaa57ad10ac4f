package dev.pharos.server.remote.link;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.GrpcClient;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.httpclient.HttpSender;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.tls.TrustedCertificates;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Carries the HTTP requests of a link. It counts the memory of responses, follows no redirects and
 * uses no proxy.
 */
final class LinkTransport implements Transport {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * The pieces of a response, their concatenation and the text are in memory at the same time.
     */
    private static final int COPIES = 3;

    private final BufferBudget responses;
    private final String base;
    private final HttpSender sender;

    /** Signals that a response does not fit into memory. A smaller response may fit. */
    static final class TooLargeException extends PhrasedException {
        private static final long serialVersionUID = 1;

        TooLargeException(Phrase message) {
            super(message);
        }
    }

    LinkTransport(String base, TrustedCertificates trusted, BufferBudget responses)
            throws IOException {
        this.responses = responses;
        this.base = base;
        this.sender =
                new HttpSender(
                        /* usesProxy= */ false,
                        Optional.of(trusted.context()),
                        CONNECT_TIMEOUT,
                        TIMEOUT);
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
        try (BufferBudget.Holding holding = responses.holding()) {
            var response = sender.send(request.build(), bytes -> reserve(holding, bytes));
            return new RemoteHttp.Response(response.statusCode(), response.body());
        } catch (IOException e) {
            throw e instanceof TooLargeException ? e : new PhrasedException(describe(e), e);
        }
    }

    private static void reserve(BufferBudget.Holding holding, long bytes) throws TooLargeException {
        if (bytes > GrpcClient.RESPONSE_MAX_BYTES) {
            throw new TooLargeException(
                    new Phrase(
                                    "the server's response is larger than {limit} MB, which is the"
                                            + " limit for the heap of this node")
                            .with("limit", GrpcClient.RESPONSE_MAX_BYTES >> 20));
        }
        if (!holding.resize(COPIES * bytes)) {
            throw new TooLargeException(holding.budget().overload().phrase());
        }
    }

    private static Phrase describe(IOException failure) {
        return switch (failure) {
            case HttpTimeoutException _ -> new Phrase("the server has not answered in time");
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
        sender.close();
    }
}
