package dev.pharos.server.bootstrap.cluster;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.node.StateEndpoints;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.cluster.report.HttpProbe;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.tls.ClientTls;
import dev.pharos.server.tls.TlsSettings;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;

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
    private static final int CONNECT_MILLIS = 2_000;
    private static final int READ_MILLIS = 3_000;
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
                return ask(scheme, node);
            } catch (ConnectException
                    | NoRouteToHostException
                    | SocketTimeoutException
                    | UnknownHostException
                    | FileNotFoundException _) {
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

    private Optional<Answer> ask(String scheme, NodeAddress node) throws IOException {
        HttpURLConnection connection =
                open(URI.create(scheme + "://" + node + context + StateEndpoints.STATE_PATH));
        try {
            return read(connection);
        } finally {
            connection.disconnect();
        }
    }

    private HttpURLConnection open(URI uri) throws IOException {
        var connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(CONNECT_MILLIS);
        connection.setReadTimeout(READ_MILLIS);
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty(HttpCall.ERRORS_HEADER, HttpCall.CODED_ERRORS);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(
                    new ClientTls(Optional.empty(), tls.map(TlsSettings::files))
                            .unverifiedSockets());
            secure.setHostnameVerifier((_, _) -> true);
        }
        return connection;
    }

    /** A proxy in front of a stopped node answers too, so only an answer with a mode counts. */
    private static Optional<Answer> read(HttpURLConnection connection) throws IOException {
        if (connection.getResponseCode() == HttpURLConnection.HTTP_FORBIDDEN) {
            return readRefusal(connection);
        }
        try (InputStream body = connection.getInputStream()) {
            JsonObject state = Json.parse(body.readNBytes(BYTES_MAX));
            Optional<NodeId> id =
                    Optional.ofNullable(connection.getHeaderField(StateEndpoints.NODE_HEADER))
                            .map(NodeId::new);
            return state.text("startup_mode")
                    .map(mode -> new Answer(mode.equals("standalone"), id));
        }
    }

    /**
     * A node that does not trust this machine tells nothing, but its refusal shows that it runs.
     */
    private static Optional<Answer> readRefusal(HttpURLConnection connection) throws IOException {
        try (InputStream body = connection.getErrorStream()) {
            return Optional.ofNullable(body == null ? null : Json.parse(body.readNBytes(BYTES_MAX)))
                    .flatMap(refusal -> refusal.object("error"))
                    .filter(error -> error.text("code", "").equals("unauthenticated"))
                    .map(_ -> new Answer(/* isStandalone= */ false, Optional.empty()));
        }
    }
}
