package dev.pharos.server.spi;

/**
 * The client's port of one gRPC connection. The login report uses it to tell unnamed applications
 * at one address apart. The class is thread-safe.
 */
public final class ClientPort {
    /** Stands for a caller without a lasting connection. */
    public static final ClientPort NONE = new ClientPort(0);

    private volatile int number;

    public ClientPort(int number) {
        this.number = number;
    }

    /** Returns the number of the port, or 0 after the connection has ended. */
    public int number() {
        return number;
    }

    public void markClosed() {
        number = 0;
    }
}
