package dev.pharos.server.spi;

import java.time.Duration;

/** How long a request waits for a leader, a majority or the database. */
public enum Deadline {
    /**
     * Ends just before the timeout of Nacos clients, which is at least 3 s. Most clients do not
     * repeat a refused write.
     */
    CLIENT(2_700),

    /**
     * The deadline of the command line and the console. It is three times the deadline of clients.
     */
    OPERATOR(8_100);

    private final Duration time;

    Deadline(long millis) {
        this.time = Duration.ofMillis(millis);
    }

    public Duration time() {
        return time;
    }
}
