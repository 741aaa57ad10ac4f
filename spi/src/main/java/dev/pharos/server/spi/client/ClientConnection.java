package dev.pharos.server.spi.client;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;

/**
 * The gRPC connection of a client, as operators see it. Its methods are thread-safe and never
 * block.
 */
public interface ClientConnection {
    /**
     * Returns the id {@code <epochMillis>_<ip>_<port>}. It is unique among the open connections,
     * and clients do not parse it.
     */
    String id();

    /**
     * Returns the address that the connection comes from. Behind a proxy, this is the address of
     * the proxy.
     */
    InetSocketAddress remote();

    /**
     * Returns the IP address that the client reported when it set up the connection. Gray releases
     * are matched against this address.
     */
    String clientIp();

    /**
     * Returns the client's version, such as {@code Nacos-Java-Client:v2.5.1}. It is empty if the
     * client sent no version.
     */
    String clientVersion();

    /**
     * Returns the namespace that the client reported when it set up the connection. It is only
     * informational, because each request names its own namespace.
     */
    String namespace();

    /** Returns labels such as {@code source}, {@code module}, {@code AppName} and {@code app_*}. */
    Map<String, String> labels();

    /**
     * Returns the abilities of the client. The result is empty for clients that send no abilities,
     * such as versions 2.0 to 2.2 and the Go, C# and Rust SDKs.
     */
    Optional<Map<String, Boolean>> abilities();

    /**
     * Asks the client to reconnect to another server. The client then closes this connection.
     *
     * @param serverIp the address of the other server. If it is empty or not in the client's server
     *     list, the client chooses a server itself.
     */
    void reset(String serverIp, int serverPort);
}
