package dev.pharos.server.settings;

import java.util.List;
import java.util.Map;

/**
 * The settings of an external database.
 *
 * @param addresses the alternative addresses of the same database
 * @param pool the properties of the connection pool, named without the prefix {@code
 *     db.pool.config.}
 */
public record DatabaseSettings(List<Address> addresses, Map<String, String> pool) {
    /** The URL of a database, with the user and the password for it. */
    public record Address(String url, String user, String password) {
        @Override
        public String toString() {
            return url; // Omits the password.
        }
    }

    public DatabaseSettings {
        addresses = List.copyOf(addresses);
        pool = Map.copyOf(pool);
    }
}
