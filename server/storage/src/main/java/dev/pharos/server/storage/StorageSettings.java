package dev.pharos.server.storage;

import dev.pharos.server.spi.DatabaseUrls;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of the database storage.
 *
 * @param databases the addresses of the database; the node uses one address at a time
 * @param pool the properties of the connection pool, under their HikariCP names
 * @param writeTimeout the maximum time that a request waits for its change to be committed
 * @param waitingMax the maximum number of queued commands
 * @param waitingBytesMax the maximum total size of the queued commands
 * @param poll the interval at which the node polls the database for the changes of other nodes
 * @param catchUpTime how long a server may stay behind without progress, and how long a failover
 *     waits before it asks for an operator
 * @param isOpenByDefault whether logins are off because {@code nacos.core.auth.enabled} is not set
 */
public record StorageSettings(
        List<Database> databases,
        Map<String, String> pool,
        Duration writeTimeout,
        int waitingMax,
        long waitingBytesMax,
        Duration poll,
        Duration catchUpTime,
        boolean isOpenByDefault) {
    public static final Duration POLL = Duration.ofMillis(250);
    public static final Duration CATCH_UP_TIME = Duration.ofSeconds(30);

    /** The JDBC URL of a database and the account for it. */
    public record Database(String url, String user, String password) {
        @Override
        public String toString() {
            return DatabaseUrls.masked(url); // Passwords must not appear in messages.
        }
    }

    public StorageSettings {
        databases = List.copyOf(databases);
        pool = Map.copyOf(pool);
    }
}
