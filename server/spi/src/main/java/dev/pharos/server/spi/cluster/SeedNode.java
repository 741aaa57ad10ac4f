package dev.pharos.server.spi.cluster;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeAddress;
import java.util.Comparator;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * One node of the node list.
 *
 * @param address the HTTP address of the node. The host is normalized to lower case without a
 *     trailing dot, and {@code localhost} becomes 127.0.0.1.
 * @param peerPort the port for traffic between nodes, if it is not at the default offset from the
 *     HTTP port
 */
public record SeedNode(NodeAddress address, OptionalInt peerPort) implements Comparable<SeedNode> {
    private static final Phrase EXPECTED =
            new Phrase("HOST, HOST:PORT or [IPV6]:PORT, optionally followed by ?raft_port=PORT");
    private static final String PEER_PORT = "raft_port=";
    private static final Pattern NAME = Pattern.compile("[a-z0-9_]([a-z0-9._-]*[a-z0-9_])?");
    private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");
    private static final Pattern IPV4 =
            Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-f.]*(:[0-9a-f.]*){2,7}(%[\\w.-]+)?");
    private static final Pattern PORT = Pattern.compile("\\d{1,5}");
    private static final int PORT_MAX = 65_535;
    private static final String LOCAL = "127.0.0.1";

    /**
     * Parses one entry of a node list.
     *
     * @param where the file and line of the entry, for error messages
     * @param standardPort the port to use if the entry has none
     * @throws FaultException if the entry is invalid
     */
    static SeedNode parse(String text, Object where, int standardPort) {
        int question = text.indexOf('?');
        String main = question < 0 ? text : text.substring(0, question);
        OptionalInt peerPort = OptionalInt.empty();
        if (question >= 0) {
            String query = text.substring(question + 1);
            if (!query.startsWith(PEER_PORT)) {
                throw FaultException.invalid(where, text, EXPECTED);
            }
            String port = query.substring(PEER_PORT.length());
            peerPort = OptionalInt.of(port(port, text, where));
        }
        int colon = colonBeforePort(main);
        String host = host(colon < 0 ? main : main.substring(0, colon), text, where);
        int port = colon < 0 ? standardPort : port(main.substring(colon + 1), text, where);
        return new SeedNode(new NodeAddress(host, port), peerPort);
    }

    /**
     * Returns the index of the colon before the port, or -1 if there is no port. A text with
     * several colons and no brackets is an IPv6 address without a port.
     */
    private static int colonBeforePort(String text) {
        int colon = text.lastIndexOf(':');
        boolean bracketed = text.startsWith("[");
        if (bracketed) {
            return colon > text.indexOf(']') ? colon : -1;
        }
        return colon == text.indexOf(':') ? colon : -1;
    }

    private static int port(String port, String text, Object where) {
        if (PORT.matcher(port).matches()) {
            int number = Integer.parseInt(port);
            if (number >= 1 && number <= PORT_MAX) {
                return number;
            }
        }
        throw FaultException.invalid(
                where, text, new Phrase("a port in 1..{max}").with("max", PORT_MAX));
    }

    private static String host(String written, String text, Object where) {
        String host = written.toLowerCase(Locale.ROOT);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
            if (!IPV6.matcher(host).matches()) {
                throw FaultException.invalid(where, text, EXPECTED);
            }
            return host;
        }
        if (IPV6.matcher(host).matches()) {
            return host;
        }
        if (host.endsWith(".")) {
            host = host.substring(0, host.length() - 1);
        }
        boolean known =
                NUMBERS.matcher(host).matches()
                        ? IPV4.matcher(host).matches()
                        : NAME.matcher(host).matches();
        if (!known) {
            throw FaultException.invalid(where, text, EXPECTED);
        }
        return host.equals("localhost") ? LOCAL : host;
    }

    /** Returns whether the host is a loopback address, which other machines cannot reach. */
    public boolean isLoopback() {
        return address.isLoopback();
    }

    /** Returns whether the host is a DNS name, which may resolve to several addresses. */
    public boolean isDnsName() {
        String host = address.host();
        return host.indexOf(':') < 0 && !NUMBERS.matcher(host).matches();
    }

    /**
     * Returns the port for traffic between nodes. By default, this is the HTTP port plus {@code
     * offset}.
     */
    public int peerPort(int offset) {
        return peerPort.orElse(address.port() + offset);
    }

    @Override
    public int compareTo(SeedNode other) {
        return Comparator.comparing(SeedNode::address)
                .thenComparingInt(seed -> seed.peerPort.orElse(0))
                .compare(this, other);
    }

    @Override
    public String toString() {
        return peerPort.isEmpty()
                ? address.toString()
                : address + "?" + PEER_PORT + peerPort.getAsInt();
    }
}
