package dev.pharos.server.cli.migrate.source;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the configurations, namespaces and persistent services of a running server over HTTP.
 * Thread-safe.
 *
 * <p>All methods throw {@code UnreachableException} if the server does not answer, and another
 * {@code IOException} if it refuses a request.
 */
public sealed interface ServerReader permits ReaderV1, ReaderV3 {
    /**
     * Returns a reader for the v1 API if the server offers it, and otherwise a reader for the v3
     * API. Nacos 3.0 disables the v1 API by default.
     *
     * @param login the login options to suggest if the server requires a login
     */
    static ServerReader of(NodeClient node, Phrase login) throws IOException {
        NodeClient.Response response = node.find(ReaderV1.NAMESPACES, Map.of());
        if (response.isSuccess()) {
            return new ReaderV1(node);
        }
        if (!isDenied(response)) {
            response = node.find(ReaderV3.NAMESPACES, Map.of());
            if (response.isSuccess()) {
                return new ReaderV3(node);
            }
        }
        if (isDenied(response)) {
            throw new PhrasedException(
                    new Phrase(
                                    "{server} requires a login (expected: {login})",
                                    "{server} 要求登录（请提供 {login}）")
                            .with(node.base(), login));
        }
        throw node.refused(response);
    }

    /** Returns a reader for the Pharos node that the command has selected. */
    static ServerReader ofNode(NodeClient node) throws IOException {
        return of(
                node,
                new Phrase("PHAROS_USER and PHAROS_PASSWORD", "PHAROS_USER 和 PHAROS_PASSWORD"));
    }

    private static boolean isDenied(NodeClient.Response response) {
        return response.status() == HTTP_UNAUTHORIZED || response.status() == HTTP_FORBIDDEN;
    }

    /** Returns all namespaces except the public one. */
    List<NamespaceCopy> namespaces() throws IOException;

    List<ConfigKey> configs(Namespace namespace) throws IOException;

    Optional<ConfigCopy> config(ConfigKey key) throws IOException;

    /**
     * Returns the md5 of the content that the server delivers to clients. It can differ from the
     * stored content, because the cache of Nacos may lag behind its database.
     *
     * @return an empty string if clients get no content, or an empty Optional if this server's API
     *     cannot tell
     */
    Optional<String> servedMd5(ConfigKey key) throws IOException;

    /**
     * Returns the gray releases of a configuration. Nacos shows only the releases that select
     * clients by address.
     */
    List<GrayCopy> grays(ConfigKey key) throws IOException;

    List<ServiceName> services(Namespace namespace) throws IOException;

    Optional<ServiceCopy> service(ServiceName name) throws IOException;
}
