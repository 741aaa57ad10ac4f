package dev.pharos.server.cli.migrate.source;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.cli.client.NodeClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads configurations, namespaces and persistent services of a running server over HTTP.
 *
 * <p>Fails: {@code UnreachableException} if the server does not answer; another {@code IOException}
 * for what it refuses. Thread: any.
 */
public sealed interface ServerReader permits ReaderV1, ReaderV3 {
    /**
     * Returns a reader with the newest API that is complete: Nacos 3.0 refuses the old one unless
     * it is configured.
     *
     * @param login the options that log in, for the message
     */
    static ServerReader of(NodeClient node, String login) throws IOException {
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
            throw new IOException(node.base() + " requires a login (expected: " + login + ")");
        }
        throw node.refused(response);
    }

    /** Returns a reader of the node that commands are for. */
    static ServerReader ofNode(NodeClient node) throws IOException {
        return of(node, "PHAROS_USER and PHAROS_PASSWORD");
    }

    private static boolean isDenied(NodeClient.Response response) {
        return response.status() == HTTP_UNAUTHORIZED || response.status() == HTTP_FORBIDDEN;
    }

    /** Returns all namespaces except the public one. */
    List<NamespaceCopy> namespaces() throws IOException;

    List<ConfigKey> configs(Namespace namespace) throws IOException;

    Optional<ConfigCopy> config(ConfigKey key) throws IOException;

    /**
     * Returns the md5 of what clients get, or an empty text if they get nothing. A Nacos serves
     * from a cache, which may lag behind its tables.
     *
     * @return absent if this API cannot tell
     */
    Optional<String> servedMd5(ConfigKey key) throws IOException;

    /** Returns the gray releases that the server shows; Nacos shows only those by address. */
    List<GrayCopy> grays(ConfigKey key) throws IOException;

    List<ServiceName> services(Namespace namespace) throws IOException;

    Optional<ServiceCopy> service(ServiceName name) throws IOException;
}
