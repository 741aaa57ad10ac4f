package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The MariaDB server that other tests use. */
final class MariaDbTest {
    @Test
    void keepsCommittedRowsWhenItIsKilled(@TempDir Path folder) {
        try (MariaDb server = MariaDb.start(folder)) {
            server.run("nacos", "CREATE TABLE t (a INT); INSERT INTO t VALUES (1), (NULL)");
            server.kill();
            assertThatThrownBy(() -> server.rows("nacos", "SELECT a FROM t"))
                    .hasStackTraceContaining("Connection refused");
            server.restart();
            assertThat(server.rows("nacos", "SELECT a FROM t").toString())
                    .isEqualTo("[[1], [NULL]]");
        }
    }

    @Test
    void createsTheTablesOfTheDistribution(@TempDir Path folder) {
        try (MariaDb server = MariaDb.start(folder)) {
            NacosDatabase.create(server);
            assertThat(server.rows("nacos", "SHOW TABLES")).hasSize(10);
        }
    }
}
