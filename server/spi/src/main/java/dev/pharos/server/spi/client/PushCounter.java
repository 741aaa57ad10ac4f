package dev.pharos.server.spi.client;

/** Counts the pushes of instance lists. Implementations must be thread-safe and must not block. */
public interface PushCounter {
    /** Counts a push that is sent now. */
    void sent();

    /** Counts a push that the client has acknowledged. */
    void arrived(long tookMillis);
}
