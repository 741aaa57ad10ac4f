package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.tls.TlsPort;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the connections between nodes.
 *
 * @param key the name of the setting for the peer port. It is used in the error message if the port
 *     cannot be opened.
 * @param secret the secret that all nodes of the cluster share. Without a secret, connections are
 *     accepted only from the addresses of the nodes that this node connects to.
 * @param previousSecret the secret that is accepted too, while the operator changes the secret. An
 *     empty text accepts nodes without a secret.
 * @param pingInterval the interval at which each peer is pinged
 * @param timeout the time without an answer after which a node counts as unreachable
 * @param tls the TLS setup for incoming and outgoing connections, or empty for plain text
 */
public record PeerSettings(
        InetSocketAddress bind,
        Phrase key,
        Optional<String> secret,
        Optional<String> previousSecret,
        Duration pingInterval,
        Duration timeout,
        Optional<TlsPort> tls) {

    /** Creates settings without a previous secret. */
    public PeerSettings(
            InetSocketAddress bind,
            Phrase key,
            Optional<String> secret,
            Duration pingInterval,
            Duration timeout,
            Optional<TlsPort> tls) {
        this(bind, key, secret, Optional.empty(), pingInterval, timeout, tls);
    }

    /** Returns the interval at which a connection checks its timeouts. */
    long checkNanos() {
        return pingInterval.toNanos() / 2;
    }

    @Override
    public String toString() {
        return "peers at " + bind + (secret.isPresent() ? " with a secret" : " without a secret");
    }
}
