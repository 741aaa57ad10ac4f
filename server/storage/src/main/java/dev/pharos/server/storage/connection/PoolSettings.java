package dev.pharos.server.storage.connection;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.util.PropertyElf;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.dialect.DatabaseAddress;
import dev.pharos.server.storage.dialect.PooledDataSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** The settings of the connection pool that is used to read the history of configurations. */
public final class PoolSettings {
    private static final String TIMEOUT_MILLIS = "1000";
    private static final String SIZE = "4";

    /**
     * The pool properties that an operator cannot set. Pharos takes the URL and the account from
     * its database settings, and always uses its own JDBC driver.
     */
    private static final List<String> GIVEN =
            List.of(
                    "driverClassName",
                    "jdbcUrl",
                    "username",
                    "password",
                    "dataSourceClassName",
                    "schema");

    private PoolSettings() {}

    /**
     * Returns the pool configuration for one address. Throws {@code IllegalArgumentException} if a
     * property has an invalid value.
     */
    public static HikariConfig of(StorageSettings settings, StorageSettings.Database database) {
        Properties properties = new Properties();
        properties.setProperty("connectionTimeout", TIMEOUT_MILLIS);
        properties.setProperty("maximumPoolSize", SIZE);
        properties.setProperty("minimumIdle", "0");
        properties.setProperty("initializationFailTimeout", "-1");
        properties.setProperty("poolName", "history");
        for (Map.Entry<String, String> one : settings.pool().entrySet()) {
            property(one.getKey()).ifPresent(name -> properties.setProperty(name, one.getValue()));
        }
        GIVEN.forEach(properties::remove);
        DatabaseAddress address = DatabaseAddress.of(database);
        try {
            HikariConfig config = new HikariConfig(properties);
            config.setDataSource(new PooledDataSource(address));
            return config;
        } catch (RuntimeException e) {
            // HikariCP has no specific exception type for an invalid property.
            throw new IllegalArgumentException("db.pool.config: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the configured property names that the pool does not know. They are ignored, as in
     * Nacos.
     */
    public static List<String> unknown(StorageSettings settings) {
        return settings.pool().keySet().stream()
                .filter(name -> property(name).isEmpty())
                .sorted()
                .toList();
    }

    /**
     * Returns the HikariCP property that a name refers to. The name may use any spelling that
     * Spring accepts.
     */
    private static Optional<String> property(String written) {
        String plain = written.replaceAll("[-_.]", "");
        return PropertyElf.getPropertyNames(HikariConfig.class).stream()
                .filter(plain::equalsIgnoreCase)
                .findFirst();
    }
}
