package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.bootstrap.storage.CommonAccountsFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that refuses {@code GET_LOCK}, as Percona XtraDB Cluster does by default. */
final class RefusedNamedLocksTest {
    @TempDir private Path folder;

    @Test
    void createsTablesSyncsAccountsAndScansWithoutThem() throws Exception {
        try (MariaDb server = MariaDb.start(folder.resolve("db"));
                DatabaseProxy proxy = DatabaseProxy.start(server.port())) {
            NacosDatabase.create(server);
            // The proxy directs each call to a function that fails with the error of that server.
            server.run(
                    "nacos",
                    "CREATE FUNCTION NO__LOCK(name TEXT, seconds INT) RETURNS INT"
                            + " NO SQL BEGIN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1105;"
                            + " RETURN 0; END");
            proxy.replace("GET_LOCK", "NO__LOCK");
            var settings =
                    StorageNode.settings(
                            MariaDb.USER, "jdbc:mysql://127.0.0.1:" + proxy.port() + "/nacos");
            try (StorageNode one = StorageNode.start(settings);
                    StorageNode two = StorageNode.start(settings)) {
                one.publish("a", "one");
                var file = new CommonAccountsFile(folder.resolve("accounts"));
                try (var tables = one.log().accounts(file).open().orElseThrow()) {
                    assertThat(tables.read()).isPresent();
                    assertThat(server.rows("", "SELECT IS_FREE_LOCK('pharos accountsnacos')"))
                            .containsExactly(List.of("1"));
                    assertThat(two.log().accounts(file).open()).isEmpty();
                    two.publish("a", "two");
                }
                two.log().accounts(file).open().orElseThrow().close();

                server.run("nacos", "UPDATE config_info SET content = 'by hand'");
                one.awaitText("a", "by hand");
            }
        }
    }
}
