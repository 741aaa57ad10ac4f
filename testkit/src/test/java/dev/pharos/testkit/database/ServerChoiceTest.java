package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.StorageSettings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with a primary and with a replica on which nobody has set {@code read_only}. */
final class ServerChoiceTest {
    private static final String CONTENTS = "SELECT content FROM config_info ORDER BY data_id";

    private ReplicatedPair pair;
    private MariaDb first;
    private MariaDb second;

    @BeforeEach
    void startServers(@TempDir Path folder) {
        pair = ReplicatedPair.start(DatabaseKind.MYSQL, folder);
        first = (MariaDb) pair.first();
        second = (MariaDb) pair.second();
    }

    @AfterEach
    void stopServers() {
        pair.close();
    }

    private static StorageSettings settings(String... urls) {
        return StorageNode.settings(NacosDatabase.OPERATOR, urls);
    }

    private StorageSettings both() {
        return settings(first.url("nacos"), second.url("nacos"));
    }

    private static List<String> findings(StorageNode node) {
        return node.findings().now().stream().map(Finding::name).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void staysWithThePrimaryUntilTheReplicaIsPromoted(boolean isOneUrl) throws Exception {
        StorageSettings settings =
                isOneUrl
                        ? settings(
                                second.url("nacos")
                                        .replace("/nacos", ",127.0.0.1:" + first.port() + "/nacos"))
                        : both();
        MemoryCopy copy = new MemoryCopy();
        try (StorageNode node = StorageNode.start(settings, copy)) {
            node.publish("a", "one");
            pair.awaitCopied();

            first.kill();
            node.awaitRefusal("still a replica");
            first.restart();
            node.awaitWritable();
            node.publish("a", "two");
            assertThat(first.rows("nacos", CONTENTS)).containsExactly(List.of("two"));
            assertThat(findings(node)).doesNotContain("database-failed-over");
            pair.awaitCopied();

            first.kill();
            second.stopReplication();
            await().until(() -> findings(node), seen -> seen.contains("database-failover-held"));
            node.awaitRefusal("still a replica");
            second.promote();
            node.awaitWritable();
            assertThat(findings(node)).contains("database-failed-over");
        }

        // The former primary has every configuration, and only the node remembers the failover.
        first.restart();
        second.kill();
        try (StorageNode node = StorageNode.start(settings, copy)) {
            node.awaitRefusal("former primary");
            assertThat(node.text("a")).isEqualTo("two");
            second.restart();
            node.awaitWritable();
            node.publish("a", "three");
        }
        try (StorageNode fresh = StorageNode.start(settings)) {
            fresh.publish("b", "four");
        }
        assertThat(second.rows("nacos", CONTENTS))
                .containsExactly(List.of("three"), List.of("four"));
        assertThat(first.rows("nacos", CONTENTS)).containsExactly(List.of("two"));
    }

    @Test
    @Tag("all")
    void letsTheServerBehindOneAddressCatchUp() throws Exception {
        first.replicateFrom(second, second.logPosition());
        try (DatabaseProxy proxy = DatabaseProxy.start(first.port());
                StorageNode node =
                        StorageNode.start(
                                settings("jdbc:mysql://127.0.0.1:" + proxy.port() + "/nacos"),
                                new MemoryCopy())) {
            node.publish("a", "old");
            pair.awaitCopied();
            try (var job = second.connect("nacos");
                    var statement = job.createStatement()) {
                statement.execute("BEGIN; SELECT * FROM config_info FOR UPDATE");
                node.publish("a", "new");
                node.publish("b", "added");

                proxy.switchTo(second.port());
                node.awaitRefusal("lacks changes");
                await().during(StorageNode.CATCH_UP_TIME.multipliedBy(2))
                        .until(() -> node.text("a") + node.text("b"), "newadded"::equals);
            }
            node.awaitWritable();
            node.publish("b", "later");
            assertThat(second.rows("nacos", CONTENTS))
                    .containsExactly(List.of("new"), List.of("later"));
            assertThat(findings(node))
                    .contains("database-failed-over")
                    .doesNotContain("changes-lost");
        }
    }

    @Test
    @Tag("all")
    void refusesTheOldPrimaryBehindOneAddress() throws Exception {
        try (DatabaseProxy proxy = DatabaseProxy.start(first.port());
                StorageNode node =
                        StorageNode.start(
                                settings("jdbc:mysql://127.0.0.1:" + proxy.port() + "/nacos"),
                                new MemoryCopy())) {
            node.publish("a", "one");
            pair.awaitCopied();
            second.promote();
            proxy.switchTo(second.port());
            await().until(() -> findings(node), List.of("database-failed-over")::equals);
            node.publish("a", "two");

            proxy.switchTo(first.port());
            await().until(() -> findings(node), seen -> seen.contains("database-failover-held"));
            assertThat(node.text("a")).isEqualTo("two");

            proxy.switchTo(second.port());
            node.awaitWritable();
            await().until(() -> findings(node), List.of("database-failed-over")::equals);
            assertThat(first.rows("nacos", CONTENTS)).containsExactly(List.of("one"));
        }
    }

    @Test
    @Tag("all")
    void followsADumpThatWasRestoredOnTheNewPrimary() throws Exception {
        try (StorageNode node = StorageNode.start(both())) {
            node.publish("a", "dumped");
            pair.awaitCopied();
            TableDump dump = TableDump.take(second, "dump");
            first.kill();
            node.awaitRefusal("still a replica");
            second.promote();
            node.awaitWritable();
            node.publish("a", "later");
            first.restart();

            dump.load(_ -> {});

            node.awaitText("a", "dumped");
            await().until(() -> findings(node), seen -> seen.contains("changes-lost"));
            node.awaitWritable();
            node.publish("a", "new");
        }
        try (StorageNode fresh = StorageNode.start(both())) {
            assertThat(fresh.text("a")).isEqualTo("new");
        }
    }

    @Test
    @Tag("all")
    void leavesAPrimaryThatBecameAReplicaWhileTheNodeWasStopped() throws Exception {
        MemoryCopy copy = new MemoryCopy();
        try (StorageNode node = StorageNode.start(both(), copy)) {
            node.publish("a", "one");
        }
        pair.awaitCopied();
        second.promote();
        first.replicateFrom(second, second.logPosition());

        try (StorageNode node = StorageNode.start(both(), copy)) {
            node.publish("a", "two");
        }
        assertThat(second.rows("nacos", CONTENTS)).containsExactly(List.of("two"));
    }

    @Test
    @Tag("all")
    void operatorChoosesBetweenPrimariesThatReplicateFromEachOther() throws Exception {
        first.replicateFrom(second, second.logPosition());
        try (StorageNode node = StorageNode.start(both())) {
            node.publish("a", "one");
            pair.awaitCopied();
            first.kill();
            await().until(() -> findings(node), seen -> seen.contains("database-failover-held"));
            assertThat(node.log().recovery().writeBack().changes()).isZero();
            node.publish("a", "two");
        }
        first.restart();
        try (StorageNode node = StorageNode.start(both())) {
            node.publish("a", "three");
            assertThat(second.rows("nacos", CONTENTS)).containsExactly(List.of("three"));
            assertThat(findings(node)).isEmpty();
        }
    }

    @Test
    @Tag("all")
    void stopsWritingToAPrimaryThatBecomesAReplica() throws Exception {
        try (StorageNode node = StorageNode.start(both())) {
            node.publish("a", "one");
            pair.awaitCopied();
            second.promote();
            first.replicateFrom(second, second.logPosition());
            await().until(() -> findings(node), seen -> seen.contains("database-failed-over"));
            node.publish("a", "two");
        }
        assertThat(second.rows("nacos", CONTENTS)).containsExactly(List.of("two"));
    }

    @Test
    @Tag("all")
    void asksTheOperatorIfTheAccountCannotSeeThePromotion() throws Exception {
        first.run("REVOKE " + first.replicationPrivilege() + " ON *.* FROM operator");
        try (StorageNode node = StorageNode.start(both())) {
            node.publish("a", "one");
            pair.awaitCopied();
            first.kill();
            second.promote();
            node.awaitRefusal("does not prove that it was promoted");
            assertThatThrownBy(() -> node.publish("a", "refused"))
                    .hasMessageContaining("REPLICATION CLIENT");

            await().until(() -> findings(node), seen -> seen.contains("database-failover-held"));
            assertThat(node.log().recovery().writeBack().changes()).isZero();
            node.publish("a", "two");
        }
        assertThat(second.rows("nacos", CONTENTS)).containsExactly(List.of("two"));
    }

    @Test
    void operatorCanStartOnAnEmptyDatabaseWhileAServerIsDown() throws Exception {
        second.kill();
        try (StorageNode node = StorageNode.start(both())) {
            await().until(() -> findings(node), seen -> seen.contains("database-failover-held"));
            assertThat(node.log().recovery().writeBack().changes()).isZero();
            node.awaitWritable();
            node.publish("a", "one");
        }
    }

    @Test
    void firstStartWaitsForTheDatabaseThatIsDown() throws Exception {
        try (StorageNode former = StorageNode.start(both())) {
            second.promote();
            former.publish("a", "one");
        }
        second.run("DROP TABLE IF EXISTS nacos.pharos_state, nacos.pharos_change");
        first.kill();
        try (StorageNode node = StorageNode.start(both())) {
            node.awaitRefusal("another listed server is unreachable");
            first.restart();
            node.awaitText("a", "one");
        }
    }
}
