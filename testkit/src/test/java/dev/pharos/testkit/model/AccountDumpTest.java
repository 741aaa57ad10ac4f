package dev.pharos.testkit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A dump of the accounts that is loaded while a node runs, which looks at the tables after each
 * statement.
 */
final class AccountDumpTest {
    private static final String USERS =
            "INSERT INTO users VALUES ('ann', '%1$s', 1), ('bob', '%1$s', 1)"
                    .formatted(SqlSteps.HASH);
    private static final String ROLES =
            "INSERT INTO roles VALUES ('ann', 'ROLE_ADMIN'), ('bob', 'dev')";
    private static final String PERMISSIONS =
            "INSERT INTO permissions VALUES ('dev', 'public:*:*', 'r')";
    private static final List<Integer> ALL = List.of(2, 2, 1);

    @TempDir private Path folder;

    @Test
    void removesNothingAndWritesNothing() throws Exception {
        Api api = new Api(FreePorts.forNode());
        try (MariaDb server = MariaDb.start(folder.resolve("database"), Database.ZONE_OPTION);
                Database database = new Database(server, Store.NACOS_2_2);
                HurriedNode node =
                        new HurriedNode(folder.resolve("data"), api.port(), database.settings())) {
            Stream.of(USERS, ROLES, PERMISSIONS).forEach(database::run);
            node.start();
            await().until(() -> counts(api), seen -> seen.equals(ALL));
            for (String insert : List.of(PERMISSIONS, ROLES, USERS)) {
                String table = insert.split(" ", -1)[2];
                String create = database.rows("SHOW CREATE TABLE " + table).getFirst().getLast();
                for (List<String> beginning :
                        List.of(
                                List.of("DROP TABLE " + table),
                                List.of("DROP TABLE " + table, create))) {
                    beginning.forEach(database::run);
                    compare(api, node);
                    assertThat(counts(api)).as("after %s", beginning).isEqualTo(ALL);
                    database.run(create.replace("CREATE TABLE", "CREATE TABLE IF NOT EXISTS"));
                    database.run(insert); // fails if the node has written one of the rows
                    node.hurry(10);
                }
            }

            database.run("DELETE FROM permissions");
            await().pollInSameThread()
                    .until(
                            () -> {
                                node.hurry(10);
                                return counts(api);
                            },
                            seen -> seen.equals(List.of(2, 2, 0)));
        }
    }

    /** Makes the node compare once, as it does after any entry of its audit trail. */
    private static void compare(Api api, HurriedNode node) {
        api.request("DELETE", "/v3/auth/role").with("role", "none").send().expect(true);
        node.hurry(1);
    }

    private static List<Integer> counts(Api api) {
        return Stream.of("user", "role", "permission")
                .map(
                        kind ->
                                api.get("/v3/auth/" + kind + "/list")
                                        .wholeList()
                                        .send()
                                        .items()
                                        .size())
                .toList();
    }
}
