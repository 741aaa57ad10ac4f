package dev.pharos.server.storage;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Settings of the MySQL storage.
 *
 * @param databases addresses of the database, of which one is used at a time
 * @param pool properties of the connection pool, with the names of HikariCP
 * @param writeTimeout maximum time that a request waits for a change
 * @param waitingMax maximum number of commands that wait
 * @param waitingBytesMax maximum size of these commands
 * @param poll interval at which changes of other nodes are looked for, if there is no hint
 */
public record StorageSettings(
        List<Database> databases,
        Map<String, String> pool,
        Duration writeTimeout,
        int waitingMax,
        long waitingBytesMax,
        Duration poll) {
    private static final Duration POLL = Duration.ofMillis(250);

    /** Returns the host, port and database of a URL, without parameters that may be secret. */
    public static String placeOf(String url) {
        return url.strip().replaceFirst("(?s)[?;].*", "").replaceFirst("(?s)^.*(//|@)", "");
    }

    /** URL and account. */
    public record Database(String url, String user, String password) {
        @Override
        public String toString() {
            return url; // messages must not have the password
        }
    }

    public StorageSettings {
        databases = List.copyOf(databases);
        pool = Map.copyOf(pool);
    }

    public StorageSettings(
            List<Database> databases,
            Map<String, String> pool,
            Duration writeTimeout,
            int waitingMax,
            long waitingBytesMax) {
        this(databases, pool, writeTimeout, waitingMax, waitingBytesMax, POLL);
    }
}
