package dev.pharos.testkit.database;

import static dev.pharos.testkit.database.StorageNode.publication;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.factory.Databases;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A PostgreSQL database with the encoding SQL_ASCII stores any bytes, and counts bytes. */
final class UncheckedEncodingTest {
    /** GBK, a cut character, a surrogate, an overlong form, and a value above U+10FFFF. */
    private static final List<String> INVALID =
            List.of("d6d0cec4", "e4b8", "eda080", "e080af", "f4908080");

    private static final String VALID = "a\u007f\u0080é中\ud7ff\uffff😀\udbff\udfff\n\"\\";

    private static final String ROW = "id=2 of the table config_info";
    private static final String VERSION = "nid=2 of the table his_config_info";

    @Test
    void servesAllOtherRowsAndNamesTheUnreadableOnes(@TempDir Path folder) throws Exception {
        try (PostgreSql server = PostgreSql.start(folder)) {
            server.run("DROP DATABASE nacos");
            server.run("CREATE DATABASE nacos ENCODING 'SQL_ASCII' TEMPLATE template0");
            server.run("nacos", Files.readString(Path.of("..", "conf", "postgresql-schema.sql")));
            StorageSettings settings = StorageNode.settings(server, DatabaseServer.USER);
            try (StorageNode node = StorageNode.start(settings)) {
                node.publish("good", VALID);
                for (String hex : INVALID) {
                    node.publish(hex, "x");
                }
                assertThat(node.run(publication("中".repeat(100), "x")).toString())
                        .contains("300 bytes", "SQL_ASCII");
            }
            String bytes = "convert_from(decode(data_id, 'hex'), 'SQL_ASCII')";
            server.run("nacos", "UPDATE config_info SET content = " + bytes + " WHERE id > 1");
            server.run(
                    "nacos", "UPDATE his_config_info SET src_user = " + bytes + " WHERE nid > 1");
            server.run(
                    "nacos",
                    "INSERT INTO group_capacity (group_id)"
                            + " VALUES (convert_from('\\xd6d0', 'SQL_ASCII'))");

            assertThat(Databases.inspect(settings).toString())
                    .contains(
                            "not valid UTF-8 in config_info", "not valid UTF-8 in his_config_info");
            try (StorageNode node = StorageNode.start(settings)) {
                assertThat(node.text("good")).isEqualTo(VALID);
                assertThat(INVALID).allMatch(hex -> node.view(hex).isEmpty());
                node.publish("new", "written");
                await().untilAsserted(
                                () ->
                                        assertThat(node.findings().now())
                                                .extracting(Finding::cause)
                                                .anyMatch(
                                                        one ->
                                                                one.contains(ROW)
                                                                        && one.endsWith(": 5")));

                await().untilAsserted(
                                () ->
                                        assertThat(node.findings().now())
                                                .extracting(Finding::cause)
                                                .anyMatch(one -> one.contains(VERSION)));
                server.run("nacos", "UPDATE his_config_info SET src_user = ''");
                server.run("nacos", "UPDATE config_info SET content = 'fixed' WHERE id = 2");
                server.run("nacos", "DELETE FROM config_info WHERE id BETWEEN 3 AND 6");
                server.run("nacos", "DELETE FROM group_capacity");
                node.awaitText(INVALID.getFirst(), "fixed");
                await().until(() -> node.findings().now(), seen -> seen.isEmpty());
            }
        }
    }
}
