package dev.pharos.server.storage.connection;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.util.PropertyElf;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.mysql.MysqlAddress;
import dev.pharos.server.storage.mysql.PooledDataSource;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** Settings of the connection pool, with which former versions are read. */
public final class PoolSettings {
    private static final String TIMEOUT_MILLIS = "1000";
    private static final String SIZE = "4";

    /** Properties that follow from the address, or belong to the driver of MySQL. */
    private static final List<String> GIVEN =
            List.of("driverClassName", "jdbcUrl", "username", "password", "dataSourceClassName");

    private PoolSettings() {}

    /**
     * Returns the settings of the pool for one address. Fails: {@code IllegalArgumentException} if
     * the value of a property is invalid.
     */
    public static HikariConfig of(StorageSettings settings, StorageSettings.Database database) {
        Properties properties = new Properties();
        properties.setProperty("connectionTimeout", TIMEOUT_MILLIS);
        properties.setProperty("maximumPoolSize", SIZE);
        properties.setProperty("minimumIdle", "0");
        properties.setProperty("initializationFailTimeout", "-1");
        properties.setProperty("poolName", "history");
        settings.pool()
                .forEach(
                        (written, value) ->
                                property(written)
                                        .ifPresent(name -> properties.setProperty(name, value)));
        GIVEN.forEach(properties::remove);
        MysqlAddress address = new MysqlAddress(database);
        try {
            HikariConfig config = new HikariConfig(properties);
            config.setDataSource(new PooledDataSource(address));
            return config;
        } catch (RuntimeException e) { // the library has no type for it
            throw new IllegalArgumentException("db.pool.config: " + e.getMessage(), e);
        }
    }

    /** Returns the names that the pool does not know. Nacos ignores them too. */
    public static List<String> unknown(StorageSettings settings) {
        return settings.pool().keySet().stream()
                .filter(name -> property(name).isEmpty())
                .sorted()
                .toList();
    }

    /** Returns the property for a name in any spelling that Spring accepts. */
    private static Optional<String> property(String written) {
        String plain = written.replaceAll("[-_.]", "");
        return PropertyElf.getPropertyNames(HikariConfig.class).stream()
                .filter(plain::equalsIgnoreCase)
                .findFirst();
    }
}
