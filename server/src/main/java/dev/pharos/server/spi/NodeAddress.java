package dev.pharos.server.spi;

/**
 * Host and HTTP port of a node. It may change; the node's identity is its node id.
 *
 * @param host a name, an IPv4 address, or an IPv6 address without brackets
 */
public record NodeAddress(String host, int port) implements Comparable<NodeAddress> {
    @Override
    public int compareTo(NodeAddress other) {
        int byHost = host.compareTo(other.host);
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    @Override
    public String toString() {
        return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
    }
}
