package dev.pharos.core.model;

/**
 * Identifies a client that registers instances or subscribes. A client is either a gRPC connection,
 * or an address that was registered over HTTP.
 *
 * <p>Over HTTP, Nacos 2.5.1 treats each {@code ip:port} as one client for ephemeral instances and
 * one client for persistent instances. The cluster is not part of the id. So registering the same
 * address in another cluster of the service replaces the first registration, as in Nacos.
 */
public record ClientId(String value) implements Comparable<ClientId> {
    private static final String EPHEMERAL = "#true";

    /** Returns the client id of a gRPC connection. */
    public static ClientId connection(String connectionId) {
        return new ClientId(connectionId);
    }

    /** Returns the id of a gRPC connection, in the format of Nacos. */
    public static String connectionId(long openedMillis, String remoteIp, int remotePort) {
        return openedMillis + "_" + remoteIp + "_" + remotePort;
    }

    /**
     * Returns the address that a gRPC connection comes from, or an empty text for any other client.
     */
    public String remoteIp() {
        int first = value.indexOf('_');
        int last = value.lastIndexOf('_');
        return first < last && Character.isDigit(value.charAt(0)) && !isEphemeralAddress()
                ? value.substring(first + 1, last)
                : "";
    }

    /**
     * Returns the client id of an address that was registered over HTTP, or of a persistent
     * instance.
     */
    public static ClientId address(String ip, int port, boolean ephemeral) {
        return new ClientId(ip + ":" + port + (ephemeral ? EPHEMERAL : "#false"));
    }

    /** Returns whether this client is an address that sends heartbeats over HTTP. */
    public boolean isEphemeralAddress() {
        return value.endsWith(EPHEMERAL);
    }

    @Override
    public int compareTo(ClientId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
