package dev.pharos.server.storage;

import dev.pharos.server.storage.connection.PoolSettings;
import dev.pharos.server.storage.mysql.DatabaseUrl;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
public record MysqlSettings(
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

    public MysqlSettings {
        databases = List.copyOf(databases);
        pool = Map.copyOf(pool);
    }

    public MysqlSettings(
            List<Database> databases,
            Map<String, String> pool,
            Duration writeTimeout,
            int waitingMax,
            long waitingBytesMax) {
        this(databases, pool, writeTimeout, waitingMax, waitingBytesMax, POLL);
    }

    /**
     * Checks the addresses and the properties of the pool. Returns remarks on what has no meaning
     * here. Fails: {@code IllegalArgumentException} with the invalid value.
     */
    public List<String> check() {
        databases.forEach(database -> PoolSettings.of(this, database));
        Stream<String> parameters =
                databases.stream()
                        .flatMap(database -> DatabaseUrl.of(database.url()).ignored().stream())
                        .distinct()
                        .map(name -> "the parameter " + name + " of the database URL");
        Stream<String> properties =
                PoolSettings.unknown(this).stream().map(name -> "db.pool.config." + name);
        return Stream.concat(parameters, properties)
                .map(what -> what + " has no meaning here")
                .toList();
    }
}
