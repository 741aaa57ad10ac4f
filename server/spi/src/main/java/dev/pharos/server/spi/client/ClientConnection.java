package dev.pharos.server.spi.client;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.server.spi.NodeAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The gRPC connection of a client, as operators see it. Its methods are thread-safe and never
 * block.
 */
public interface ClientConnection {
    /**
     * The information that a client sends about itself when it sets up its connection.
     *
     * @param clientIp the IP address against which gray releases are matched
     * @param clientVersion a text such as {@code Nacos-Java-Client:v2.5.1}, or empty if the client
     *     sent no version
     * @param namespace the namespace that the client reported. It is only informational, because
     *     each request names its own namespace
     * @param labels labels such as {@code source}, {@code module}, {@code AppName} and {@code
     *     app_*}
     * @param abilities empty for clients that send no abilities, such as versions 2.0 to 2.2 and
     *     the Go, C# and Rust SDKs
     */
    record Setup(
            String clientIp,
            String clientVersion,
            String namespace,
            Map<String, String> labels,
            Optional<Map<String, Boolean>> abilities) {

        public static final Setup NONE = new Setup("", "", "", Map.of(), Optional.empty());

        /**
         * Returns whether the client uses this connection for service discovery. A connection
         * without the label {@code module} also counts.
         */
        public boolean isNaming() {
            return labels.getOrDefault("module", "naming").equals("naming");
        }

        public boolean isJavaSdk() {
            return clientVersion.startsWith("Nacos-Java-Client");
        }

        public boolean isPythonSdk() {
            return clientVersion.startsWith("Nacos-Python-Client");
        }

        /**
         * Returns how long this client may wait after a reconnect before it repeats its listen
         * requests. Returns empty if the SDK repeats them at once.
         */
        public Optional<Duration> listenDelay() {
            if (!"config".equals(labels.get("module"))) {
                return Optional.empty();
            }
            if (clientVersion.matches("Nacos-Go-Client:v2[.][012][.].*")) {
                return Optional.of(Duration.ofSeconds(310));
            }
            return Optional.of(Duration.ofSeconds(65))
                    .filter(_ -> clientVersion.startsWith("Nacos-Rust-Client"));
        }

        /** Returns the memory that this information takes. */
        public long bytes() {
            long bytes =
                    MemorySize.of(labels)
                            + MemorySize.of(clientIp)
                            + MemorySize.of(clientVersion)
                            + MemorySize.of(namespace);
            for (String ability : abilities.orElse(Map.of()).keySet()) {
                bytes += MemorySize.of(ability);
            }
            return bytes;
        }
    }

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

    /** Returns what the client reported when it last set up the connection. */
    Setup setup();

    /**
     * Asks the client to reconnect to another server. The client then closes this connection.
     *
     * @param target the address of the other server. If it is empty or not in the client's server
     *     list, the client chooses a server itself.
     */
    void reset(Optional<NodeAddress> target);
}
