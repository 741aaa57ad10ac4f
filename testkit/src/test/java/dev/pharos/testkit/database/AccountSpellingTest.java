package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.config.Author;
import dev.pharos.server.bootstrap.storage.CommonAccountsFile;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.factory.Databases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Account tables whose collation treats different names as equal. */
final class AccountSpellingTest {
    private static final Author BY = new Author("test", "");

    private static final String MYSQL =
            """
            ALTER TABLE users CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;
            ALTER TABLE roles CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci;
            ALTER TABLE permissions CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci
            """;

    private static final String POSTGRESQL =
            """
            CREATE COLLATION loose
                (provider = icu, locale = 'und-u-ks-level1-ka-shifted', deterministic = false);
            ALTER TABLE users ALTER username TYPE varchar(50) COLLATE loose;
            ALTER TABLE roles ALTER username TYPE varchar(50) COLLATE loose,
                ALTER role TYPE varchar(50) COLLATE loose;
            ALTER TABLE permissions ALTER role TYPE varchar(50) COLLATE loose
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @MethodSource(DatabaseKind.OF_THIS_RUN)
    void namesThatTheDatabaseConfusesShareNothing(DatabaseKind kind) throws IOException {
        try (DatabaseServer server = kind.start(folder.resolve("db"))) {
            NacosDatabase.create(server);
            server.run("nacos", kind.choose(MYSQL, POSTGRESQL));
            server.run(
                    "nacos",
                    """
                    INSERT INTO users VALUES ('ann', 'x', TRUE), ('bob', 'y', TRUE);
                    INSERT INTO roles VALUES ('ann', 'dev'), ('Bob', 'ROLE_ADMIN');
                    INSERT INTO permissions VALUES ('dev', 'dev:*:*', 'r')
                    """);
            StorageSettings settings = StorageNode.settings(server, DatabaseServer.USER);
            assertThat(Databases.inspect(settings).oddRows())
                    .singleElement()
                    .matches(rows -> rows.example().equals("Bob"));
            CommonAccountsFile common = new CommonAccountsFile(folder.resolve("accounts"));
            try (StorageNode node = StorageNode.start(settings);
                    NacosAccounts.Exchange tables =
                            node.log().accounts(common).open().orElseThrow()) {
                NacosAccounts.Accounts before = tables.read().orElseThrow();
                assertThat(before.users())
                        .containsExactly(
                                new User("ann", "x", List.of("dev")),
                                new User("bob", "y", List.of()));

                for (String user : List.of("Ann", "ánn", "ann ")) {
                    assertThat(tables.write(new AccessCommand.CreateUser(user, "z", BY, 0)))
                            .isPresent();
                    assertThat(tables.write(grant("ops", user))).isPresent();
                    tables.write(new AccessCommand.RevokeRole("dev", Optional.of(user), BY, 0));
                    tables.write(new AccessCommand.RemoveUser(user, BY, 0));
                }
                assertThat(tables.write(new AccessCommand.CreateUser("cy", "z", BY, 0))).isEmpty();
                for (String role : List.of("Dev", "dév", "dev ")) {
                    assertThat(tables.write(grant(role, "cy")))
                            .get()
                            .asString()
                            .contains("cannot tell");
                    Permission more = new Permission(role, "prod:*:*", "r");
                    assertThat(tables.write(new AccessCommand.GrantPermission(more, BY, 0)))
                            .isPresent();
                    tables.write(new AccessCommand.RevokeRole(role, Optional.of("ann"), BY, 0));
                    Permission same = new Permission(role, "dev:*:*", "r");
                    tables.write(new AccessCommand.RevokePermission(same, BY, 0));
                }
                assertThat(tables.write(grant("dev", "cy"))).isEmpty();
                tables.write(new AccessCommand.RevokeRole("dev", Optional.of("cy"), BY, 0));
                tables.write(new AccessCommand.RemoveUser("cy", BY, 0));
                tables.commit();

                assertThat(tables.read()).contains(before);
                assertThat(server.rows("nacos", "SELECT role FROM roles")).hasSize(2);
            }
        }
    }

    private static AccessCommand grant(String role, String user) {
        return new AccessCommand.GrantRole(role, user, BY, 0);
    }
}
