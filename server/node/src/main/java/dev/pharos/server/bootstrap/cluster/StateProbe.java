package dev.pharos.server.bootstrap.cluster;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.node.StateEndpoints;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.httpclient.OutgoingRequest;
import dev.pharos.server.httpclient.OutgoingRequest.Response;
import dev.pharos.server.httpclient.OutgoingRequest.Route;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.tls.ClientTls;
import dev.pharos.server.tls.TlsSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocketFactory;

/**
 * Asks a node for its state over HTTP, without a login. The node is assumed to have this node's
 * context path.
 *
 * <p>Certificates are not verified, because they rarely contain the addresses in the node list. The
 * request contains no secret, and the answer only selects advice, or makes a command refuse.
 *
 * @param context the prefix of all HTTP paths
 * @param tls the TLS settings of this node's HTTP port. Its certificate is the client certificate.
 */
public record StateProbe(String context, Optional<TlsSettings> tls) implements HttpProbe {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int BYTES_MAX = 16 << 10;

    /** Returns the probe of a node with these settings. */
    public static StateProbe of(Settings settings) throws SettingException {
        return new StateProbe(AdvertisedEndpoints.context(settings), new TlsPorts(settings).http());
    }

    @Override
    public Optional<Answer> ask(NodeAddress node) {
        // While TLS is being turned on or off, the nodes differ.
        for (String scheme :
                tls.isPresent() ? List.of("https", "http") : List.of("http", "https")) {
            try {
                return read(send(scheme, node));
            } catch (ConnectException
                    | NoRouteToHostException
                    | SocketTimeoutException
                    | UnknownHostException _) {
                break; // The other scheme would fail in the same way.
            } catch (IOException
                    | IllegalArgumentException
                    | InvalidJsonException
                    | FaultException _) {
                // The port may expect the other scheme.
            }
        }
        return Optional.empty();
    }

    private Response send(String scheme, NodeAddress node) throws IOException {
        Optional<SSLSocketFactory> sockets =
                scheme.equals("https")
                        ? Optional.of(
                                new ClientTls(Optional.empty(), tls.map(TlsSettings::files))
                                        .unverifiedSockets())
                        : Optional.empty();
        return new OutgoingRequest(
                        new OutgoingRequest.Options(
                                Route.DIRECT, CONNECT_TIMEOUT, TIMEOUT, sockets),
                        "GET",
                        URI.create(scheme + "://" + node + context + StateEndpoints.STATE_PATH),
                        Map.of(
                                HttpCall.ERRORS_HEADER,
                                HttpCall.CODED_ERRORS,
                                "Connection",
                                "close"),
                        new byte[0])
                .sendInTime(StateProbe::checkSize);
    }

    private static void checkSize(long bytes) throws IOException {
        if (bytes > BYTES_MAX) {
            throw new IOException("the response is too large for the state of a node");
        }
    }

    private static Optional<Answer> read(Response response) throws IOException {
        return switch (response.status()) {
            case HttpURLConnection.HTTP_OK -> readState(response);
            case HttpURLConnection.HTTP_FORBIDDEN -> readRefusal(response);
            case HttpURLConnection.HTTP_NOT_FOUND -> Optional.empty();
            default -> throw new IOException("status " + response.status());
        };
    }

    /** A proxy in front of a stopped node answers too, so only an answer with a mode counts. */
    private static Optional<Answer> readState(Response response) {
        Optional<NodeId> id = response.header(StateEndpoints.NODE_HEADER).map(NodeId::new);
        return Json.parse(response.body())
                .text("startup_mode")
                .map(mode -> new Answer(mode.equals("standalone"), id));
    }

    /**
     * A node that does not trust this machine tells nothing, but its refusal shows that it runs.
     */
    private static Optional<Answer> readRefusal(Response response) {
        return Json.parse(response.body())
                .object("error")
                .filter(error -> error.text("code", "").equals("unauthenticated"))
                .map(_ -> new Answer(/* isStandalone= */ false, Optional.empty()));
    }
}
