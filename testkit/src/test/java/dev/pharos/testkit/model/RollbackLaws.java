package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.review.RollbackPlan;
import dev.pharos.server.service.config.PastState;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.storage.RestorePolicy;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.golden.json.JsonValue.Members;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.model.Model.ConfigName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A rollback to a random time restores the state that the test recorded at that time, in each
 * store. {@code -Dseed=} repeats a failure.
 */
final class RollbackLaws {

    private static final int MARKS = 4;
    private static final int CHANGES_PER_MARK = 8;
    private static final int ROLLBACKS = 12;

    @TempDir private Path folder;

    /** A test of a running node. */
    private interface Law {
        void check(Api api, HurriedNode node, Optional<Database> database) throws Exception;
    }

    @ParameterizedTest
    @EnumSource(names = {"DATA_FOLDER", "NACOS_2_5", "POSTGRESQL_OFFICIAL"})
    void restoresTheRecordOfARandomTime(Store store) throws Exception {
        long seed = Long.getLong("seed", new SplittableRandom().nextLong());
        run(
                store,
                (api, node, database) -> {
                    List<String> done = new ArrayList<>();
                    try {
                        randomRun(api, node, store, new Choices(seed, true), done);
                    } catch (AssertionError broken) {
                        throw new AssertionError(
                                "repeat with -Dseed=" + seed + "\n" + String.join("\n", done),
                                broken);
                    }
                    knowsNothingBetweenABackupAndItsRestore(api, node, store);
                    if (database.isPresent()) {
                        undoesChangesBySql(api, node, store, database.get());
                        namesGrayReleasesThatSqlHasDamaged(api, store, database.get());
                        knowsTheGapOfALossInTheDatabase(api, node, store, database.get());
                        findsVersionsBehindABusyHistory(api, node, store, database.get());
                    }
                });
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"DATA_FOLDER", "NACOS_2_5", "POSTGRESQL_OFFICIAL"})
    @Tag("all")
    void restoresTheRecordOfARandomTimeInTheOtherTables(Store store) throws Exception {
        restoresTheRecordOfARandomTime(store);
    }

    private static void randomRun(
            Api api, HurriedNode node, Store store, Choices choose, List<String> done)
            throws Exception {
        Model model = new Model();
        ApiSteps calls = new ApiSteps(api, model, choose);
        RollbackSteps rollbacks = new RollbackSteps(api, store, choose);
        List<Supplier<String>> changes =
                List.of(
                        calls::publish,
                        calls::publish,
                        calls::publish,
                        calls::remove,
                        calls::publishGray);
        for (int mark = 0; mark < MARKS; mark++) {
            for (int i = 0; i < CHANGES_PER_MARK; i++) {
                done.add(choose.of(changes).get());
            }
            done.add(rollbacks.mark(model));
            if (mark == 1) {
                new FeatureSteps(api, model, choose).startEncryption();
            }
        }
        for (int i = 0; i < ROLLBACKS; i++) {
            if (i == ROLLBACKS / 2) {
                node.close();
                node.start();
            }
            done.add(choose.of(changes).get());
            done.add(rollbacks.rollBack(model));
            new Reads(api, store, model).mainVersions();
        }
    }

    private void knowsNothingBetweenABackupAndItsRestore(Api api, HurriedNode node, Store store)
            throws Exception {
        publish(api, "restored", "a", "1");
        Instant lost = Instant.EPOCH;
        // The second backup must carry the time of the first restore.
        for (int round = 0; round < 2; round++) {
            Path backup =
                    Files.write(
                            folder.resolve("backup"),
                            new ApiSteps(api, new Model(), new Choices(0, true)).backup());
            if (round == 0) {
                lost = RollbackSteps.nextTime(store);
            }
            node.close();
            node.restore(backup, RestorePolicy.REPLACE);
            node.start();
            Instant known = RollbackSteps.nextTime(store);
            publish(api, "restored", "a", "after " + round);

            RollbackPlan plan = RollbackSteps.plan(api, "restored", lost, List.of());
            assertThat(plan.unknown())
                    .map(RollbackPlan.Doubt::cause)
                    .containsExactly(PastState.Cause.DATA_LOSS);
            assertThat(plan.mayLackDeleted()).isTrue();
            plan = RollbackSteps.plan(api, "restored", known, List.of());
            assertThat(plan.changes()).hasSize(1);
            assertThat(plan.mayLackDeleted()).isFalse();
        }
    }

    private static void knowsTheGapOfALossInTheDatabase(
            Api api, HurriedNode node, Store store, Database database) {
        publish(api, "dump", "old", "1");
        Instant inTheDump = RollbackSteps.nextTime(store);
        publish(api, "dump", "old", "2");
        RollbackSteps.nextTime(store);
        publish(api, "dump", "lost", "1");
        Instant lost = RollbackSteps.nextTime(store);
        database.run("DELETE FROM his_config_info WHERE data_id = 'lost'");
        database.run("DELETE FROM config_info WHERE data_id = 'lost'");
        awaitRemoval(api, node, new ConfigName("dump", "lost"));
        await().until(
                        () -> RollbackSteps.plan(api, "dump", lost, List.of()),
                        RollbackPlan::mayLackDeleted);
        publish(api, "dump", "lost", "1");

        RollbackPlan plan = RollbackSteps.plan(api, "dump", lost, List.of());
        assertThat(plan.changes()).isEmpty();
        assertThat(plan.unknown())
                .map(RollbackPlan.Doubt::cause)
                .containsOnly(PastState.Cause.DATA_LOSS);
        assertThat(RollbackSteps.plan(api, "dump", inTheDump, List.of()).changes())
                .map(one -> one.change().name().dataId())
                .containsExactly("old");
        assertThat(api.get("/v3/auth/audit").with("since", lost.toString()).send().text())
                .contains("has lost data");
        RollbackSteps.nextTime(store);
    }

    private static void awaitRemoval(Api api, HurriedNode node, ConfigName key) {
        await().pollInSameThread()
                .untilAsserted(
                        () -> {
                            node.hurry(10);
                            api.get("/v3/admin/cs/config").of(key).send().expect(false);
                        });
    }

    private static void undoesChangesBySql(
            Api api, HurriedNode node, Store store, Database database) {
        for (String dataId : List.of("updated", "untimed", "deleted", "overwritten", "later")) {
            publish(api, "sql", dataId, "good");
        }
        Instant time = RollbackSteps.nextTime(store);
        publish(api, "sql", "later", "bad");
        database.run(
                "UPDATE config_info SET content = 'by sql', gmt_modified = "
                        + store.now()
                        + " WHERE data_id IN ('updated', 'overwritten', 'later')");
        database.run("UPDATE config_info SET content = 'by sql' WHERE data_id = 'untimed'");
        database.run("DELETE FROM config_info WHERE data_id = 'deleted'");
        publish(api, "sql", "overwritten", "bad");
        awaitRemoval(api, node, new ConfigName("sql", "deleted"));

        RollbackPlan plan = RollbackSteps.plan(api, "sql", time, List.of());
        // If no scan came between the UPDATE and the publication, no node has seen the UPDATE.
        assertThat(plan.unknown())
                .filteredOn(one -> one.cause() != PastState.Cause.OLD_TABLES)
                .map(one -> one.name().dataId())
                .isSubsetOf("overwritten");
        RollbackSteps.publish(api, plan);
        for (String dataId : List.of("updated", "untimed", "deleted", "later")) {
            assertThat(
                            api.get("/v3/admin/cs/config")
                                    .of(new ConfigName("sql", dataId))
                                    .send()
                                    .data()
                                    .text("content"))
                    .as(dataId)
                    .contains("good");
        }

        publish(api, "seconds", "a", "1");
        Members stored =
                api.get("/v3/admin/cs/config").of(new ConfigName("seconds", "a")).send().data();
        Instant second =
                Instant.ofEpochMilli(stored.number("modifyTime").orElseThrow().longValue());
        assertThat(RollbackSteps.plan(api, "seconds", second.plusMillis(500), List.of()).unknown())
                .map(RollbackPlan.Doubt::cause)
                .containsExactly(PastState.Cause.SAME_SECOND);
        assertThat(RollbackSteps.plan(api, "seconds", second.plusMillis(999), List.of()).unknown())
                .isEmpty();
    }

    private static void namesGrayReleasesThatSqlHasDamaged(
            Api api, Store store, Database database) {
        for (String dataId : List.of("damaged", "deleted", "intact")) {
            publish(api, "canary", dataId, "good");
            api.request("POST", "/v3/admin/cs/config")
                    .of(new ConfigName("canary", dataId))
                    .with("content", "gray")
                    .header("betaIps", "127.0.0.8")
                    .send()
                    .expect(true);
        }
        Instant time = RollbackSteps.nextTime(store);
        for (String table : database.tables()) {
            if (List.of("config_info_gray", "config_info_beta").contains(table)) {
                database.run(
                        "UPDATE " + table + " SET content = 'by sql' WHERE data_id = 'damaged'");
                database.run("DELETE FROM " + table + " WHERE data_id = 'deleted'");
            }
        }

        assertThat(RollbackSteps.plan(api, "canary", time, List.of()).unknown())
                .map(one -> one.name().dataId())
                .isEqualTo(
                        store.hasWholeHistory()
                                ? List.of("damaged", "deleted")
                                : List.of("damaged", "deleted", "intact"));
        assertThat(
                        RollbackSteps.plan(api, "canary", RollbackSteps.nextTime(store), List.of())
                                .unknown())
                .noneMatch(one -> one.name().dataId().equals("deleted"));
    }

    /** A node loads only the newest 50,000 rows. */
    private static void findsVersionsBehindABusyHistory(
            Api api, HurriedNode node, Store store, Database database) throws Exception {
        ConfigName gone = new ConfigName("busy", "gone");
        publish(api, "busy", "gone", "good");
        Instant time = RollbackSteps.nextTime(store);
        api.request("DELETE", "/v3/admin/cs/config").of(gone).send().expect(true);
        node.close();
        boolean hasDataKey = store != Store.NACOS_1_1;
        database.run(
                ("INSERT INTO his_config_info (id, data_id, group_id, tenant_id,"
                                + " content, md5, op_type, gmt_modified%s) SELECT 0, CONCAT('s',"
                                + " MOD(seq,"
                                + " 500)), 'dubbo', 'other', '{}', '', 'U', %s + INTERVAL '1'"
                                + " MINUTE%s"
                                + " FROM %s")
                        .formatted(
                                hasDataKey ? ", encrypted_data_key" : "",
                                store.historyNow(),
                                hasDataKey ? ", ''" : "",
                                database.kind()
                                        .choose(
                                                "seq_1_to_50000",
                                                "generate_series(1, 50000) seq")));
        node.start();

        List<Members> rows =
                api.get("/v3/admin/cs/history/list").of(gone).wholeList().send().items();
        assertThat(rows).hasSize(2);
        Api.Answer second =
                api.get("/v3/admin/cs/history/list")
                        .of(gone)
                        .with("pageNo", "2")
                        .with("pageSize", "1")
                        .send();
        assertThat(second.items()).containsExactly(rows.getLast());
        assertThat(second.text()).contains("\"totalCount\":2");
        assertThat(
                        api.get("/v3/admin/cs/history")
                                .of(gone)
                                .with("nid", rows.getFirst().text("id").orElseThrow())
                                .send()
                                .data()
                                .text("content"))
                .contains("good");
        assertThat(
                        api.get("/v3/console/ops/config/deleted")
                                .with("namespaceId", "busy")
                                .send()
                                .items())
                .hasSize(1);
        assertThat(
                        api.get("/v3/console/ops/audit")
                                .with("since", time.toString())
                                .with("until", Instant.now().toString())
                                .with("text", "busy/")
                                .send()
                                .items())
                .hasSize(1);
        RollbackSteps.publish(api, RollbackSteps.plan(api, "busy", time, List.of()));
        assertThat(api.get("/v3/admin/cs/config").of(gone).send().data().text("content"))
                .contains("good");
    }

    private static void publish(Api api, String namespace, String dataId, String content) {
        api.request("POST", "/v3/admin/cs/config")
                .of(new ConfigName(namespace, dataId))
                .with("content", content)
                .send()
                .expect(true);
    }

    private void run(Store store, Law law) throws Exception {
        if (store.tables().isEmpty()) {
            run(Optional.empty(), law);
            return;
        }
        try (DatabaseServer server =
                        StoreLaws.startServer(folder, store.tables().orElseThrow().kind());
                Database database = new Database(server, store)) {
            run(Optional.of(database), law);
        }
    }

    private void run(Optional<Database> database, Law law) throws Exception {
        Map<String, String> settings =
                new HashMap<>(database.map(Database::settings).orElse(Map.of()));
        settings.put(
                "pharos.encryption.key-file",
                Files.writeString(folder.resolve("keys"), KeyFile.newKey()).toString());
        int port = FreePorts.forNode();
        try (HurriedNode node = new HurriedNode(folder.resolve("data"), port, settings)) {
            node.start();
            law.check(new Api(port), node, database);
        }
    }
}
