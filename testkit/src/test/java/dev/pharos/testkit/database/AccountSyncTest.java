package dev.pharos.testkit.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Accounts in the tables of a Nacos, with nodes on its database. */
@ParameterizedClass
@MethodSource(DatabaseKind.OF_THIS_RUN)
@SuppressWarnings("NullAway.Init") // JUnit sets the fields for each database.
final class AccountSyncTest {
    private static final PasswordHasher HASHER = new PasswordHasher();
    private static DatabaseServer server;

    @TempDir private Path folder;

    private final DatabaseKind kind;

    AccountSyncTest(DatabaseKind kind) {
        this.kind = kind;
    }

    @BeforeParameterizedClassInvocation
    static void startServer(DatabaseKind kind, @TempDir Path folder) {
        server = kind.start(folder);
    }

    @AfterParameterizedClassInvocation
    static void stopServer() {
        if (server != null) { // null if the machine lacks the database
            server.close();
        }
    }

    @BeforeEach
    void createDatabase() {
        NacosDatabase.create(server);
    }

    private static void addUser(String name, String hash, String... roles) {
        server.run("nacos", "INSERT INTO users VALUES ('" + name + "', '" + hash + "', TRUE)");
        for (String role : roles) {
            server.run("nacos", "INSERT INTO roles VALUES ('" + name + "', '" + role + "')");
        }
    }

    private NodeProcess node(String name) {
        List<String> flags = new ArrayList<>(List.of(NacosDatabase.flags(server)));
        flags.add("--set=nacos.core.auth.enabled=true");
        return NodeProcess.start(folder.resolve(name), flags.toArray(String[]::new));
    }

    @Test
    void listsTheChangesThatARestoreDrops() {
        addUser("ann", HASHER.hash("of-ann"), "ROLE_ADMIN");
        addUser("bob", HASHER.hash("of-bob"));
        try (NodeProcess node = node("restored")) {
            String data = "--data=" + node.folder().resolve("data");
            String backup = folder.resolve("backup").toString();
            await().until(
                            () -> Cli.run("user", "list", data).text(),
                            seen -> seen.contains("ROLE_ADMIN"));
            Cli.run("backup", backup, data);
            server.kill();
            try {
                assertThat(Cli.run("user", "remove", "bob", data).text()).contains("removed");
                node.stop();
            } finally {
                server.restart();
            }

            assertThat(Cli.run("restore", backup, "--force", "--keep-database", data).text())
                    .contains("Its log then lists");
            node.restart();

            await().untilAsserted(
                            () ->
                                    assertThat(node.output())
                                            .contains("former state back: remove user bob"));
        }
    }

    /**
     * A node that has missed the creation of a user must not take the row for a change by Nacos.
     */
    @Test
    @Tag("all")
    void aUserWhoIsRemovedSoonAfterTheCreationStaysRemoved() {
        try (NodeCluster cluster =
                NodeCluster.start(folder, 3, NacosDatabase.clusterFlags(server))) {
            NodeProcess leader = cluster.awaitLeader();
            NodeProcess late = cluster.follower();
            String data = "--data=" + leader.folder().resolve("data");
            Supplier<List<List<String>>> rows =
                    () -> server.rows("nacos", "SELECT username FROM users WHERE username = 'bob'");
            addUser("ann", HASHER.hash("of-ann"), "ROLE_ADMIN");
            await("the first sync")
                    .until(() -> Files.exists(late.folder().resolve("data/accounts")));

            late.freeze();
            Cli.run("user", "add", "bob", data);
            await().until(rows::get, found -> !found.isEmpty());
            server.readOnly(true);
            try {
                assertThat(Cli.run("user", "remove", "bob", data).text()).contains("removed");
                late.thaw();
                await().during(Duration.ofSeconds(5))
                        .until(
                                () -> Cli.run("user", "list", data).text(),
                                users -> !users.contains("bob"));
            } finally {
                server.readOnly(false);
            }
            await().until(rows::get, List::isEmpty);
        }
    }

    private static HttpResponse<String> login(Curl curl, String user, String password) {
        return curl.send("POST", "/v1/auth/login", "username", user, "password", password);
    }

    /** Polls seldom, since each comparison of a password keeps a processor busy. */
    private static ConditionFactory awaitPassword(String alias) {
        return await(alias).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }

    private static int statusOfWrite(Curl curl, String tenant, String token) {
        return curl.tryPublish("g", "a", "x", "tenant", tenant, "accessToken", token).statusCode();
    }

    private static String token(Curl curl, String user, String password) {
        awaitPassword(user)
                .until(() -> login(curl, user, password).statusCode(), seen -> seen == 200);
        return login(curl, user, password)
                .body()
                .replaceFirst(".*\"accessToken\":\"([^\"]*)\".*", "$1");
    }

    @Test
    void takesOverUsersWithTheirRights() {
        addUser("ann", HASHER.hash("of ann"), "ROLE_ADMIN");
        addUser("bob", HASHER.hash("of bob").replace("$2a$", "$2b$"), "dev", "ops");
        addUser("(operator)", HASHER.hash("x"), "ROLE_ADMIN");
        addUser("plain", "{noop}plain");
        String placeholder = HASHER.hash("nacos");
        addUser("LDAP_cy", placeholder, "dev");
        addUser("LDAP_dan", placeholder, "ROLE_ADMIN");
        server.run(
                "nacos",
                "INSERT INTO permissions VALUES ('dev', 'dev:*:*', 'rw'), ('gone', 'x:*:*', 'r')");
        try (NodeProcess node = node("one");
                Curl curl = new Curl(node.address())) {
            String ann = token(curl, "ann", "of ann");
            String bob = token(curl, "bob", "of bob");
            await("permission").until(() -> statusOfWrite(curl, "dev", bob), seen -> seen == 200);
            assertThat(statusOfWrite(curl, "prod", bob)).isEqualTo(403);
            assertThat(statusOfWrite(curl, "prod", ann)).isEqualTo(200);
            assertThat(login(curl, "(operator)", "x").statusCode()).isEqualTo(403);
            assertThat(login(curl, "plain", "plain").statusCode()).isEqualTo(403);
            assertThat(login(curl, "LDAP_cy", "nacos").statusCode()).isEqualTo(403);
            assertThat(login(curl, "LDAP_dan", "nacos").statusCode()).isEqualTo(403);
            String[] roles = {
                "search", "accurate", "pageNo", "1", "pageSize", "9", "accessToken", ann
            };
            assertThat(curl.send("GET", "/v1/auth/roles", roles).body())
                    .contains("LDAP_cy", "LDAP_dan");
            assertThat(rows("SELECT DISTINCT password FROM users WHERE username LIKE 'LDAP%'"))
                    .containsExactly(List.of(placeholder));
            curl.ask("DELETE", "/v1/auth/users", "username", "bob", "accessToken", ann);
            node.stop();
            node.restart();
            token(curl, "ann", "of ann");
            assertThat(login(curl, "bob", "of bob").statusCode()).isEqualTo(403);
        }
        try (NodeProcess node = node("without the data of the first");
                Curl curl = new Curl(node.address())) {
            token(curl, "ann", "of ann");
            assertThat(login(curl, "bob", "of bob").statusCode()).isEqualTo(403);
        }
    }

    private static List<List<String>> rows(String sql) {
        return server.rows("nacos", sql);
    }

    @Test
    void writesChangesIntoTheTables() {
        addUser("ann", HASHER.hash("of ann"), "ROLE_ADMIN");
        addUser("plain", "{noop}plain");
        try (NodeProcess node = node("writing");
                Curl curl = new Curl(node.address())) {
            String ann = token(curl, "ann", "of ann");
            String users = "/v1/auth/users";
            for (String name : List.of("bob", "eve")) {
                String[] user = {"username", name, "password", "x", "accessToken", ann};
                assertThat(curl.send("POST", users, user).statusCode()).isEqualTo(200);
            }
            String[] role = {"role", "dev", "username", "bob", "accessToken", ann};
            curl.ask("POST", "/v1/auth/roles", role);
            String[] permission = {
                "role", "dev", "resource", "dev:*:*", "action", "rw", "accessToken", ann
            };
            curl.ask("POST", "/v1/auth/permissions", permission);
            await().until(
                            () -> rows("SELECT * FROM permissions").toString(),
                            seen -> seen.contains("dev:*:*"));
            assertThat(rows("SELECT * FROM roles ORDER BY role").toString())
                    .isEqualTo("[[ann, ROLE_ADMIN], [bob, dev]]");
            curl.ask("DELETE", users, "username", "eve", "accessToken", ann);
            curl.ask("PUT", users, "username", "bob", "newPassword", "new", "accessToken", ann);
            awaitPassword("in the table")
                    .until(() -> hash("bob"), stored -> HASHER.matches("new", stored));
            assertThat(
                            rows("SELECT username FROM users WHERE enabled ORDER BY username")
                                    .toString())
                    .isEqualTo("[[ann], [bob], [plain]]");
        }
    }

    private static String hash(String user) {
        return rows("SELECT password FROM users WHERE username = '" + user + "'")
                .getFirst()
                .getFirst();
    }

    @Test
    void adoptsChangesOfTheTables() {
        addUser("ann", HASHER.hash("of ann"), "ROLE_ADMIN");
        addUser("bob", HASHER.hash("of bob"), "dev");
        addUser("eve", HASHER.hash("of eve"));
        try (NodeProcess node = node("reading");
                Curl curl = new Curl(node.address())) {
            token(curl, "bob", "of bob");
            token(curl, "eve", "of eve");
            addUser("new", HASHER.hash("of new"), "ops");
            server.run(
                    "nacos",
                    "DELETE FROM users WHERE username = 'eve'; UPDATE users SET password = '"
                            + HASHER.hash("changed")
                            + "' WHERE username = 'bob';"
                            + " INSERT INTO permissions VALUES ('ops', 'ops:*:*', 'w')");
            String added = token(curl, "new", "of new");
            token(curl, "bob", "changed");
            await("permission").until(() -> statusOfWrite(curl, "ops", added), seen -> seen == 200);
            assertThat(login(curl, "eve", "of eve").statusCode()).isEqualTo(403);

            server.run("nacos", "DELETE FROM users; DELETE FROM roles");
            await("written again")
                    .until(() -> rows("SELECT * FROM users"), seen -> !seen.isEmpty());
            token(curl, "ann", "of ann");
        }
    }

    /** The tables of Nacos 1.1.3, with the administrator that it creates. */
    @Test
    @RunsRemedy(FindingKind.DEFAULT_PASSWORD)
    void leavesOutTheAdministratorWithTheWellKnownPassword() {
        server.run(
                "nacos",
                "DROP TABLE permissions; ALTER TABLE roles DROP "
                        + kind.choose("PRIMARY KEY", "CONSTRAINT roles_pkey"));
        addUser("nacos", HASHER.hash("nacos"), "ROLE_ADMIN", "ROLE_ADMIN");
        addUser("root", HASHER.hash("nacos"), "ROLE_ADMIN");
        addUser("ann", HASHER.hash("of ann"), "dev", "dev");
        try (NodeProcess node = node("old");
                Curl curl = new Curl(node.address())) {
            token(curl, "ann", "of ann");
            assertThat(login(curl, "nacos", "nacos").statusCode()).isEqualTo(403);
            assertThat(curl.ask("GET", "/actuator/health"))
                    .contains("default-password", "pharos user reset nacos");
            await("another administrator")
                    .until(
                            () -> node.output(),
                            seen -> seen.contains("administrator: user nacos; "));
            assertThat(HASHER.matches("nacos", hash("nacos"))).isTrue();

            String chosen = settle(node, curl, "pharos user reset nacos");
            awaitPassword("in the table")
                    .until(() -> hash("nacos"), stored -> HASHER.matches(chosen, stored));
            String other = settle(node, curl, "pharos user add root --admin");
            awaitPassword("in the table")
                    .until(() -> hash("root"), stored -> HASHER.matches(other, stored));
            assertThat(curl.ask("GET", "/actuator/health")).doesNotContain("default-password");
        }
    }

    /**
     * Runs the command that a finding names, until that is gone. Returns the password it prints.
     */
    private static String settle(NodeProcess node, Curl curl, String command) {
        await(command)
                .until(() -> curl.ask("GET", "/actuator/health"), seen -> seen.contains(command));
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.removeFirst();
        words.addAll(List.of("--data", node.folder().resolve("data").toString()));
        Cli.Result result = Cli.run(words.toArray(String[]::new));
        assertThat(result.status()).as(result.text()).isZero();
        await("settled")
                .until(() -> curl.ask("GET", "/actuator/health"), seen -> !seen.contains(command));
        return result.text().substring(result.text().lastIndexOf(' ') + 1);
    }

    @Test
    void keepsThePasswordOfAUserNacosWithoutARole() {
        String own = HASHER.hash("own");
        addUser("nacos", own);
        try (NodeProcess node = node("without an administrator");
                Curl curl = new Curl(node.address())) {
            token(curl, "nacos", "own");
            token(curl, "admin", settle(node, curl, "pharos user add admin --admin"));
            await("in the table").until(() -> rows("SELECT * FROM roles"), seen -> !seen.isEmpty());
            assertThat(rows("SELECT * FROM roles").toString()).isEqualTo("[[admin, ROLE_ADMIN]]");
            assertThat(hash("nacos")).isEqualTo(own);
            token(curl, "nacos", "own");
        }
    }
}
