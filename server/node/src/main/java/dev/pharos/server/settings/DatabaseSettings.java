package dev.pharos.server.settings;

import dev.pharos.server.storage.StorageSettings.Database;
import java.util.List;
import java.util.Map;

/**
 * The settings of an external database.
 *
 * @param addresses the alternative addresses of the same database
 * @param pool the properties of the connection pool, named without the prefix {@code
 *     db.pool.config.}
 */
public record DatabaseSettings(List<Database> addresses, Map<String, String> pool) {

    public DatabaseSettings {
        addresses = List.copyOf(addresses);
        pool = Map.copyOf(pool);
    }
}
