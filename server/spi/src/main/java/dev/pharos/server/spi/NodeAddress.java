package dev.pharos.server.spi;

/**
 * The host and HTTP port of a node. The address may change, so nodes are identified by their node
 * id instead.
 *
 * @param host a host name, an IPv4 address, or an IPv6 address without brackets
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
