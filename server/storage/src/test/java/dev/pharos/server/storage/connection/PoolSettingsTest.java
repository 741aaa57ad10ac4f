package dev.pharos.server.storage.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.factory.Databases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PoolSettingsTest {
    @Test
    void acceptsTheSpellingsOfSpringAndRemarksOnUnknownNames() {
        StorageSettings.Database database =
                new StorageSettings.Database("jdbc:mysql://127.0.0.1/nacos", "u", "p");
        Map<String, String> pool =
                Map.of(
                        "maximum-pool-size",
                        "7",
                        "CONNECTION_TIMEOUT",
                        "2000",
                        "driver-class-name",
                        "absent.Driver",
                        "max-active",
                        "9");
        StorageSettings settings =
                new StorageSettings(
                        List.of(database),
                        pool,
                        Duration.ofSeconds(1),
                        1,
                        1,
                        StorageSettings.POLL,
                        StorageSettings.CATCH_UP_TIME,
                        false);

        HikariConfig config = PoolSettings.of(settings, database);
        assertThat(config.getMaximumPoolSize()).isEqualTo(7);
        assertThat(config.getConnectionTimeout()).isEqualTo(2000);
        assertThat(Databases.check(settings))
                .containsExactly("db.pool.config.max-active is ignored by Pharos");
    }

    @Test
    void namesTheSettingOfAnInvalidUrl() {
        List<StorageSettings.Database> databases =
                List.of(
                        new StorageSettings.Database("jdbc:mysql://127.0.0.1/nacos", "", ""),
                        new StorageSettings.Database("mysql", "", ""));
        StorageSettings settings =
                new StorageSettings(
                        databases,
                        Map.of(),
                        Duration.ofSeconds(1),
                        1,
                        1,
                        StorageSettings.POLL,
                        StorageSettings.CATCH_UP_TIME,
                        false);
        assertThatThrownBy(() -> Databases.check(settings)).hasMessageStartingWith("db.url.1: ");
    }
}
