package dev.pharos.server.spi;

import dev.pharos.core.model.IpAddresses;
import java.util.regex.Pattern;

/**
 * The host and HTTP port of a node. The address may change, so nodes are identified by their node
 * id instead.
 *
 * <p>All spellings of an IPv6 address are equal. The given spelling is kept, because the proof of
 * the cluster's secret signs the address as text.
 *
 * @param host a host name, an IPv4 address, or an IPv6 address without brackets
 */
public record NodeAddress(String host, int port) implements Comparable<NodeAddress> {
    private static final Pattern LOOPBACK = Pattern.compile("127\\.[0-9.]+|(0*:)+:?0*1");

    @Override
    public int compareTo(NodeAddress other) {
        int byHost = hostKey().compareTo(other.hostKey());
        return byHost != 0 ? byHost : Integer.compare(port, other.port);
    }

    @Override
    public String toString() {
        return IpAddresses.withPort(host, port);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof NodeAddress address && port == address.port && hasHostOf(address);
    }

    @Override
    public int hashCode() {
        return 31 * hostKey().hashCode() + port;
    }

    public boolean hasHostOf(NodeAddress other) {
        return host.equals(other.host) || hostKey().equals(other.hostKey());
    }

    /** Returns whether a text names this address, as a host with or without the port. */
    public boolean isNamedBy(String text) {
        return IpAddresses.same(host, text) || isSpelled(text);
    }

    /** Returns whether a text of the form {@code HOST:PORT} is a spelling of this address. */
    public boolean isSpelled(String text) {
        String end = ":" + port;
        return text.endsWith(end)
                && IpAddresses.same(host, text.substring(0, text.length() - end.length()));
    }

    /** Keeps the zone, because the zone selects the network interface that leads to the node. */
    private String hostKey() {
        int zone = host.indexOf('%');
        String address = IpAddresses.canonical(host);
        return zone < 0 ? address : address + host.substring(zone);
    }

    /** Returns whether the host is a loopback address. A host name is not resolved. */
    public boolean isLoopback() {
        return LOOPBACK.matcher(IpAddresses.canonical(host)).matches();
    }
}
