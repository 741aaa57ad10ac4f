package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.key;
import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.storage.CommonAccounts;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tables that a node has written, and that a Nacos uses afterwards. No Nacos runs here: the test
 * makes the same changes to its tables, in the strict mode of a new database server.
 */
final class ReturnToNacosTest {
    private static final String OF_A = " WHERE data_id = 'a' AND group_id = 'g' AND tenant_id = ''";
    private static final String BY =
            "src_ip = '10.0.0.2', src_user = 'nacos', gmt_modified = NOW()";

    private static MariaDb server;

    @BeforeAll
    static void startServer(@TempDir Path folder) {
        server = MariaDb.start(folder);
    }

    @AfterAll
    static void stopServer() {
        server.close();
    }

    private static StorageNode node() throws IOException {
        return StorageNode.start(StorageNode.settings(server, MariaDb.USER));
    }

    @ParameterizedTest
    @EnumSource(NacosTables.class)
    void canBeChangedByNacosAndReadAgain(NacosTables version) throws Exception {
        server.run("DROP DATABASE nacos; CREATE DATABASE nacos CHARACTER SET utf8");
        server.run("nacos", version.statements());
        try (StorageNode node = node()) {
            writeAll(node);
            writeAccounts(openAccounts(node));
        }
        assertReadable(version);
        try (Connection connection = server.connect("nacos");
                Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_ZERO_DATE'");
            changeConfigurations(statement, version);
            changeVariants(statement, version);
            changeOthers(statement, version);
        }
        try (StorageNode node = node()) {
            assertThat(plain(node)).isEqualTo("by nacos");
            assertThat(node.text("new")).isEqualTo("new");
            assertThat(node.view("labels")).isEmpty();
            assertThat(node.view("a").orElseThrow().select(ConfigReader.at("10.0.0.1")))
                    .hasValueSatisfying(
                            beta -> assertThat(beta.content().text()).isEqualTo("beta 2"));
            assertThat(node.configs().namespaces())
                    .extracting(one -> one.namespace().id() + " " + one.name())
                    .containsExactlyInAnyOrder("m M", "n N2");
            assertThat(node.run(publication("a", "back again")))
                    .isInstanceOf(ConfigOutcome.Done.class);
        }
    }

    private static String plain(StorageNode node) {
        return node.view("a")
                .orElseThrow()
                .select(ConfigReader.at("10.0.0.9"))
                .orElseThrow()
                .content()
                .text();
    }

    private static void writeAll(StorageNode node) throws Exception {
        List<ConfigCommand> commands =
                List.of(
                        publication("a", "one"),
                        publication("a", "two"),
                        publish(
                                "labels",
                                new ConfigMetadata(
                                        Optional.of("shop"),
                                        Optional.of(List.of("l1", "l2")),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty()),
                                Optional.empty()),
                        publish(
                                "a",
                                ConfigMetadata.NONE,
                                Optional.of(new GrayRelease.AddressRule("10.0.0.1"))),
                        publish(
                                "a",
                                ConfigMetadata.NONE,
                                Optional.of(new GrayRelease.TagRule("blue"))),
                        publication("gone", "x"),
                        new ConfigCommand.Remove(key("gone"), publication("gone", "").author(), 1),
                        new ConfigCommand.CreateNamespace(new Namespace("n"), "N", "", 1),
                        new ConfigCommand.LimitCapacity(
                                new Capacity.Scope(Capacity.Kind.GROUP, "g"),
                                new Capacity.Update(
                                        Optional.of(9),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty()),
                                1));
        for (ConfigCommand command : commands) {
            assertThat(node.run(command)).isInstanceOf(ConfigOutcome.Done.class);
        }
    }

    private static ConfigCommand publish(
            String dataId, ConfigMetadata metadata, Optional<GrayRelease.Rule> gray) {
        return new ConfigCommand.Publish(
                key(dataId),
                ConfigContent.of("text", "yaml", ""),
                metadata,
                gray,
                Optional.empty(),
                publication("a", "").author(),
                1);
    }

    private static NacosAccounts.Exchange openAccounts(StorageNode node) throws IOException {
        return node.log().accounts(new NoAccounts()).open().orElseThrow();
    }

    private static void writeAccounts(NacosAccounts.Exchange opened) throws IOException {
        var author = publication("a", "").author();
        try (NacosAccounts.Exchange tables = opened) {
            assertThat(tables.write(new AccessCommand.CreateUser("ann", "hash", author, 1)))
                    .isEmpty();
            assertThat(tables.write(new AccessCommand.GrantRole("R", "ann", author, 1))).isEmpty();
            tables.commit();
        }
    }

    @Test
    void writesNoAccountsToAReadOnlyDatabaseAsItsAdministrator() throws Exception {
        NacosDatabase.create(server);
        try (StorageNode node = node()) {
            // The node opens no tables after it has noticed the change.
            NacosAccounts.Exchange tables = openAccounts(node);
            server.readOnly(true);
            assertThatThrownBy(() -> writeAccounts(tables)).hasMessageContaining("--read-only");
            assertThat(server.rows("nacos", "SELECT username FROM users")).isEmpty();
        } finally {
            server.readOnly(false);
        }
    }

    private static final class NoAccounts implements CommonAccounts {
        @Override
        public void save(AccessView accounts) {}

        @Override
        public AccessView load() {
            return AccessView.EMPTY;
        }
    }

    /** Not by SQL, because MySQL 9.6 has no function for it. */
    private static String md5(String text) {
        return ConfigContent.of(text, "text", "").md5();
    }

    /** Checks the columns that Nacos expects to be filled, or compares with its own clock. */
    private static void assertReadable(NacosTables version) {
        String bad =
                """
                 WHERE tenant_id IS NULL OR app_name IS NULL OR src_user <> 'ann'
                 OR md5 IS NULL OR md5 <> MD5(content)
                 OR ABS(TIMESTAMPDIFF(SECOND, gmt_modified, NOW())) > 600
                 OR ABS(TIMESTAMPDIFF(SECOND, gmt_create, NOW())) > 600
                """;
        for (String table : tables(version)) {
            assertThat(server.rows("nacos", "SELECT * FROM " + table + bad)).as(table).isEmpty();
            assertThat(server.rows("nacos", "SELECT content, md5 FROM " + table))
                    .as(table)
                    .isNotEmpty()
                    .allSatisfy(row -> assertThat(row.getLast()).isEqualTo(md5(row.getFirst())));
        }
        String formal = version.hasGray() ? " WHERE publish_type = 'formal'" : "";
        assertThat(
                        server.rows(
                                "nacos",
                                "SELECT h.op_type, h.data_id, h.content, h.id = 0 FROM"
                                        + " his_config_info h"
                                        + formal
                                        + " ORDER BY nid"))
                .containsExactly(
                        List.of("I", "a", "one", "1"),
                        List.of("U", "a", "one", "0"),
                        List.of("I", "labels", "text", "1"),
                        List.of("I", "gone", "x", "1"),
                        List.of("D", "gone", "x", "0"));
    }

    private static List<String> tables(NacosTables version) {
        return switch (version) {
            case V2_5_0 ->
                    List.of(
                            "config_info",
                            "his_config_info",
                            "config_info_gray",
                            "config_info_beta",
                            "config_info_tag");
            case V2_5_1 -> List.of("config_info", "his_config_info", "config_info_gray");
            default ->
                    List.of(
                            "config_info",
                            "his_config_info",
                            "config_info_beta",
                            "config_info_tag");
        };
    }

    /** Runs a statement that must change this many rows. */
    private static void change(Statement statement, int rows, String sql) throws SQLException {
        assertThat(statement.executeUpdate(sql)).as(sql).isEqualTo(rows);
    }

    private static void changeConfigurations(Statement statement, NacosTables version)
            throws SQLException {
        String keyColumn = version.hasKeyColumn() ? ", encrypted_data_key" : "";
        String keyValue = version.hasKeyColumn() ? ", ''" : "";
        change(
                statement,
                1,
                "UPDATE config_info SET content = 'by nacos', md5 = '"
                        + md5("by nacos")
                        + "', app_name = '',"
                        + " c_desc = NULL, type = 'text', "
                        + BY
                        + OF_A
                        + " AND md5 = '"
                        + md5("two")
                        + "'");
        change(
                statement,
                1,
                "INSERT INTO his_config_info (id, data_id, group_id, tenant_id, app_name, content,"
                        + " md5, src_ip, src_user, gmt_modified, op_type"
                        + keyColumn
                        + ") SELECT id, data_id, group_id, tenant_id, app_name, 'two', '"
                        + md5("two")
                        + "',"
                        + " src_ip, src_user, gmt_modified, 'U'"
                        + keyValue
                        + " FROM config_info"
                        + OF_A);
        change(
                statement,
                1,
                "INSERT INTO config_info (data_id, group_id, tenant_id, app_name, content, md5,"
                        + " src_ip, src_user, gmt_create, gmt_modified, type"
                        + keyColumn
                        + ") VALUES ('new', 'g', '', '', 'new', '"
                        + md5("new")
                        + "', '10.0.0.2', 'nacos',"
                        + " NOW(), NOW(), 'text'"
                        + keyValue
                        + ")");
        String ofLabels = "(SELECT id FROM config_info WHERE data_id = 'labels')";
        change(statement, 2, "DELETE FROM config_tags_relation WHERE id = " + ofLabels);
        change(
                statement,
                1,
                "INSERT INTO config_tags_relation (id, tag_name, tag_type, data_id, group_id,"
                        + " tenant_id) SELECT id, 'l1', '', data_id, group_id, tenant_id FROM"
                        + " config_info WHERE data_id = 'labels'");
        change(statement, 1, "DELETE FROM config_tags_relation WHERE id = " + ofLabels);
        change(statement, 1, "DELETE FROM config_info WHERE data_id = 'labels'");
    }

    private static void changeVariants(Statement statement, NacosTables version)
            throws SQLException {
        String beta = " SET content = 'beta 2', md5 = '" + md5("beta 2") + "', " + BY;
        if (version.hasBetaAndTag()) {
            change(
                    statement,
                    1,
                    "UPDATE config_info_beta" + beta + ", beta_ips = '10.0.0.1,10.0.0.3'" + OF_A);
            change(statement, 1, "UPDATE config_info_tag" + beta + OF_A + " AND tag_id = 'blue'");
            change(
                    statement,
                    1,
                    "INSERT INTO config_info_tag (data_id, group_id, tenant_id, tag_id, app_name,"
                            + " content, md5, src_ip, src_user, gmt_create, gmt_modified) VALUES"
                            + " ('a', 'g', '', 'red', '', 'r', '"
                            + md5("r")
                            + "', '10.0.0.2', 'nacos',"
                            + " NOW(), NOW())");
        }
        if (version.hasGray()) {
            String ofGray = "UPDATE config_info_gray" + beta + OF_A + " AND gray_name = ";
            change(statement, 1, ofGray + "'beta'");
            change(statement, 1, ofGray + "'tag_blue'");
            change(
                    statement,
                    1,
                    "INSERT INTO config_info_gray (data_id, group_id, tenant_id, gray_name,"
                            + " gray_rule, app_name, content, encrypted_data_key, md5, src_ip,"
                            + " src_user, gmt_create, gmt_modified) VALUES ('a', 'g', '',"
                            + " 'tag_green', '{\"type\":\"tag\",\"version\":\"1.0.0\",\"expr\":"
                            + "\"green\",\"priority\":2147483646}', '', 'g', '', '"
                            + md5("g")
                            + "',"
                            + " '10.0.0.2', 'nacos', NOW(3), NOW(3))");
        }
    }

    private static void changeOthers(Statement statement, NacosTables version) throws SQLException {
        change(
                statement,
                1,
                "UPDATE tenant_info SET tenant_name = 'N2', tenant_desc = '', gmt_modified = 2"
                        + " WHERE kp = '1' AND tenant_id = 'n'");
        change(
                statement,
                1,
                "INSERT INTO tenant_info (kp, tenant_id, tenant_name, tenant_desc, create_source,"
                        + " gmt_create, gmt_modified) VALUES ('1', 'm', 'M', '', 'nacos', 2, 2)");
        change(
                statement,
                1,
                "UPDATE group_capacity SET `usage` = `usage` + 1, gmt_modified = NOW() WHERE"
                        + " group_id = 'g' AND quota = 9");
        change(statement, 1, "UPDATE users SET password = 'other' WHERE username = 'ann'");
        change(statement, 1, "DELETE FROM roles WHERE username = 'ann' AND role = 'R'");
        if (version.hasPermissions()) {
            change(statement, 1, "INSERT INTO permissions VALUES ('R', 'n:*:*', 'rw')");
        }
    }
}
