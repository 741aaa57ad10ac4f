package dev.pharos.testkit.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code pharos migrate check} on the database of a Nacos. */
final class DatabaseCheckTest {
    @TempDir private Path folder;

    @Test
    void findsOddRowsAndChangesNothing() throws IOException, SQLException {
        try (MariaDb server = MariaDb.start(folder.resolve("db"), "--default-time-zone=+01:00")) {
            Path conf =
                    Files.writeString(
                            folder.resolve("application.properties"),
                            NacosDatabase.properties(server)
                                    .replace("?", "?serverTimezone=GMT%2B8&"));
            String[] check = {"migrate", "check", "--conf", conf.toString(), "--port", "20848"};
            assertThat(Cli.run(check).text()).contains("create them with conf/mysql-schema.sql");

            NacosDatabase.create(server);
            server.run(
                    "nacos",
                    """
                    INSERT INTO config_info (data_id, group_id, tenant_id, content, md5) VALUES
                        ('none', 'g', '', 'a', NULL),
                        ('stale', 'g', '', 'a', 'x'),
                        ('twice', 'g', NULL, 'a', '0cc175b9c0f1b6a831c399e269772661'),
                        ('twice', 'g', '', 'b', '92eb5ffee6ae2fec3ad71c777531578f'),
                        ('twin', 'g', '', 'a', '0cc175b9c0f1b6a831c399e269772661'),
                        ('twin', 'g', 'public', 'a', '0cc175b9c0f1b6a831c399e269772661'),
                        ('lost', NULL, '', 'a', '0cc175b9c0f1b6a831c399e269772661'),
                        ('orphan', 'g', 'dev', 'a', '0cc175b9c0f1b6a831c399e269772661')\
                    """);
            server.run(
                    "nacos",
                    "INSERT INTO permissions VALUES ('a', 'dev:.*:.*', 'r'), ('a', 'x|y:*:*', 'r'),"
                            + " ('a', 'dev:*:config/app.*', 'r')");
            Cli.Result found = Cli.run(check);
            assertThat(found.status()).as(found.text()).isZero();
            assertThat(found.text())
                    .containsPattern("config_info +8")
                    .containsPattern("no md5 +1 +public/g/none")
                    .containsPattern("md5 of another content +1 +public/g/stale")
                    .containsPattern("namespace NULL +1 +public/g/twice")
                    .containsPattern("no group +1 +public//lost")
                    .containsPattern("duplicates +1 +public/g/twice")
                    .containsPattern("public twins of Nacos 3 +1 +public/g/twin")
                    .containsPattern("tenant_info +1 +dev/g/orphan")
                    .containsPattern("regular expression +2 +dev:")
                    .contains(
                            "times of the history in the time zone GMT+08:00",
                            "the database itself uses UTC+01:00")
                    .contains("Nacos 2.5.1 to 3.0", "adds the tables pharos_state");
            assertThat(server.rows("nacos", "SHOW TABLES LIKE 'pharos%'")).isEmpty();

            assertThat(withSlowCount(server, check).text()).containsPattern("config_info +8");

            // A cluster uses its database even if the settings name no platform.
            Files.writeString(
                    conf,
                    Files.readString(conf).replaceAll("(?m)^spring.*platform.*$", "")
                            + "\ndb.num=1\nnacos.member.list=127.0.0.1:20848\n");
            assertThat(Cli.run(check).text()).containsPattern("config_info +8");
        }
    }

    @Test
    void announcesWhoWillBeRefused() throws IOException {
        try (MariaDb server = MariaDb.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            PasswordHasher hasher = new PasswordHasher(4);
            server.run(
                    "nacos",
                    """
                    INSERT INTO users VALUES ('nacos', '%1$s', 1), ('reader', '%1$s', 1),
                        ('LDAP_cy', '%1$s', 1), ('ann', '%2$s', 1), ('(operator)', '%2$s', 1),
                        ('plain', 'secret', 1);
                    INSERT INTO roles VALUES ('nacos', 'ROLE_ADMIN'), ('ann', 'ROLE_ADMIN'),
                        ('LDAP_cy', 'ROLE_ADMIN')
                    """
                            .formatted(hasher.hash("nacos"), hasher.hash("of ann")));

            String standard = check(server, "nacos.core.auth.server.identity.key=");
            assertThat(standard.lines().filter(line -> line.contains("unable to log in")))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("(operator)", "user name"),
                            line -> assertThat(line).contains("user nacos", "default password"),
                            line -> assertThat(line).contains("plain", "bcrypt"));
            assertThat(standard)
                    .contains("pharos token create", "nacos.core.auth.admin.enabled=false")
                    .contains("pharos.auth.trusted-networks", "pharos.http.origins")
                    .doesNotContain("server identity");
            assertThat(check(server, "nacos.core.auth.admin.enabled=false"))
                    .doesNotContain("searching");
            assertThat(
                            check(
                                    server,
                                    """
                                    nacos.core.auth.enabled=true
                                    nacos.core.auth.server.identity.key=serverIdentity
                                    nacos.core.auth.server.identity.value=security
                                    """))
                    .contains("all requests", "pharos.auth.server-identity=true")
                    .doesNotContain("admin.enabled");
        }
    }

    private String check(MariaDb server, String lines) throws IOException {
        Path conf = folder.resolve("application.properties");
        Files.writeString(conf, NacosDatabase.properties(server) + "\n" + lines);
        return Cli.run("migrate", "check", "--conf", conf.toString()).text();
    }

    /** Runs a command while the history answers later than the URL's socketTimeout allows. */
    private static Cli.Result withSlowCount(MariaDb server, String... command) throws SQLException {
        try (Connection connection = server.connect("nacos");
                Statement statement = connection.createStatement()) {
            statement.execute("LOCK TABLES his_config_info WRITE");
            CompletableFuture<Cli.Result> result =
                    CompletableFuture.supplyAsync(
                            () -> Cli.run(command), Thread::startVirtualThread);
            String slow =
                    "SELECT id FROM information_schema.processlist WHERE info LIKE 'SELECT COUNT%'"
                            + " AND time > 4";
            await().until(() -> result.isDone() || !server.rows("nacos", slow).isEmpty());
            statement.execute("UNLOCK TABLES");
            return result.join();
        }
    }
}
