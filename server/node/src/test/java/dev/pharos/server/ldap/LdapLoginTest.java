package dev.pharos.server.ldap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logins of the users of slapd at a node, beside its local accounts. */
final class LdapLoginTest {
    private static final String DEVELOPERS = "cn=developers," + Slapd.BASE;
    private static final String ADMINS = "cn=admins," + Slapd.BASE;
    private static Slapd slapd;
    private static RunningNode node;
    private static String admin;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        slapd = new Slapd(folder, "localhost");
        for (String group : List.of(DEVELOPERS, ADMINS)) {
            slapd.add("dn: " + group, "objectClass: groupOfNames", "member: cn=nobody");
        }
        node =
                new RunningNode(
                        settings()
                                .with(
                                        SettingKeys.LDAP_ROLES,
                                        "dev:" + DEVELOPERS + "; ROLE_ADMIN:" + ADMINS));
        admin = node.admin();
    }

    private static Settings settings() {
        return Settings.standard()
                .with(SettingKeys.AUTH_CLIENTS, true)
                .with(SettingKeys.AUTH_SYSTEM, "ldap")
                .with(SettingKeys.LDAP_URL, slapd.url())
                .with(SettingKeys.LDAP_BIND_PASSWORD, Slapd.ADMIN_PASSWORD)
                .with(SettingKeys.LDAP_TIMEOUT, Duration.ofMinutes(2));
    }

    @AfterAll
    static void stop() {
        Optional.ofNullable(node).ifPresent(RunningNode::close);
        Optional.ofNullable(slapd).ifPresent(Slapd::close);
    }

    private static HttpResponse<String> login(RunningNode at, String name, String password)
            throws Exception {
        return at.ask(
                "POST",
                "/v3/auth/user/login",
                "username=" + URLEncoder.encode(name, UTF_8) + "&password=" + password);
    }

    private static String accountOf(RunningNode at, String name) throws Exception {
        HttpResponse<String> response = login(at, name, "pw");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.parse(response.body()).text("username", "");
    }

    private static HttpResponse<String> ask(String token, String method, String path, String form)
            throws Exception {
        return node.ask(method, path, form, "accessToken", token);
    }

    private static int publish(String token) throws Exception {
        return ask(token, "POST", "/v1/cs/configs", "dataId=a&group=g&content=x").statusCode();
    }

    @Test
    void givesAndTakesTheRolesOfGroups() throws Exception {
        String dn = slapd.addPerson("Ann", "uid: ann");
        slapd.replace(DEVELOPERS, "member", dn);
        String token = node.token("ann", "pw");
        ask(admin, "POST", "/v3/auth/permission", "role=dev&resource=public:*:*&action=rw");
        ask(admin, "POST", "/v3/auth/role", "role=by-hand&username=LDAP_ann");
        assertThat(publish(token)).isEqualTo(200);

        slapd.replace(DEVELOPERS, "member", "cn=nobody");
        node.token("ann", "pw");
        assertThat(publish(token)).isEqualTo(403);
        assertThat(ask(admin, "POST", "/v3/auth/role", "role=dev&username=LDAP_ann").body())
                .contains("through their groups");
        assertThat(
                        ask(
                                        admin,
                                        "GET",
                                        "/v3/auth/role/list?pageNo=1&pageSize=9&username=LDAP_ann",
                                        "")
                                .body())
                .contains("by-hand")
                .doesNotContain("dev");

        slapd.replace(ADMINS, "member", dn);
        assertThat(login(node, "ann", "pw").body()).contains("\"globalAdmin\":true");
        assertThat(ask(admin, "DELETE", "/v3/auth/role?role=ROLE_ADMIN&username=nacos", "").body())
                .contains("the last administrator with a local account");
        assertThat(node.status("GET", "/v1/cs/configs?dataId=a&group=g&username=ann&password=pw"))
                .isEqualTo(200);
        assertThat(node.status("GET", "/v1/cs/configs?dataId=a&group=g&username=ann&password=no"))
                .isEqualTo(403);
    }

    @Test
    void keepsLocalAccountsApart() throws Exception {
        slapd.addPerson("Nacos", "uid: nacos");
        slapd.addPerson("Operator", "uid: (operator)");
        for (String name : List.of("nacos", "nacos ", "ｎacos")) {
            assertThat(login(node, name, "pw").statusCode()).as(name).isEqualTo(403);
        }
        for (String name : List.of("NACOS", "LDAP_nacos")) {
            assertThat(accountOf(node, name)).isEqualTo("LDAP_nacos");
        }
        assertThat(accountOf(node, "(operator)")).isEqualTo("LDAP_(operator)");
        assertThat(publish(node.token("NACOS", "pw"))).isEqualTo(403);
        assertThat(publish(node.token("(operator)", "pw"))).isEqualTo(403);
        assertThat(ask(admin, "POST", "/v3/auth/user", "username=ldap_x&password=x").body())
                .contains("for users of the directory");
    }

    @Test
    void givesEachPersonOneAccount() throws Exception {
        String dn = slapd.addPerson("Bob", "uid: bob", "uid: robert");
        for (String name : List.of("ROBERT", "Bob", "bob")) {
            assertThat(accountOf(node, name)).isEqualTo("LDAP_bob");
        }
        slapd.replace(dn, "uid", "BOB"); // as if Nacos had named the account as it was typed
        assertThat(accountOf(node, "BOB")).isEqualTo("LDAP_bob");
        slapd.addPerson("Mallory", "uid: mallory", "uid: bob");
        assertThat(accountOf(node, "mallory")).isEqualTo("LDAP_mallory");
    }

    @Test
    void tellsPersonsApartWhoseNamesDifferInCase() throws Exception {
        slapd.addPerson("Eve 1", "exactName: eve");
        slapd.addPerson("Eve 2", "exactName: Eve");
        try (RunningNode exact =
                new RunningNode(settings().with(SettingKeys.LDAP_NAME_ATTRIBUTE, "exactName"))) {
            assertThat(accountOf(exact, "eve")).isEqualTo("LDAP_eve");
            assertThat(accountOf(exact, "Eve")).isEqualTo("LDAP_Eve");
        }
    }

    @Test
    void listsUsersButChangesNoPassword() throws Exception {
        slapd.addPerson("Cy", "uid: cy");
        String token = node.token("cy", "pw");
        assertThat(ask(admin, "GET", "/v3/auth/user/list?pageNo=1&pageSize=99", "").body())
                .contains("LDAP_cy");
        for (String caller : List.of(token, admin)) {
            assertThat(ask(caller, "PUT", "/v3/auth/user", "username=LDAP_cy&newPassword=x").body())
                    .contains("kept in the directory");
        }
        assertThat(ask(token, "PUT", "/v1/auth/password", "oldPassword=pw&newPassword=x").body())
                .contains("kept in the directory");

        ask(admin, "DELETE", "/v3/auth/user?username=LDAP_cy", "");
        String rights = "/v3/console/ops/rights";
        assertThat(ask(node.token("cy", "pw"), "GET", rights, "").statusCode()).isEqualTo(200);
        assertThat(ask(token, "GET", rights, "").statusCode()).isEqualTo(403);
    }

    @Test
    void delaysGuessesInAllSpellings() throws Exception {
        slapd.addPerson("Dan", "uid: dan");
        for (String name : List.of("dan", "Dan", "dAn", "daN", "LDAP_dan")) {
            assertThat(login(node, name, "guess").body()).contains("wrong password");
        }
        await().until(
                        () -> login(node, "DAN", "guess").body(),
                        seen -> seen.contains("too many failed"));
    }

    @Test
    void servesOthersWhileTheDirectoryHangs() throws Exception {
        slapd.addPerson("Fay", "uid: fay");
        String token = node.token("fay", "pw");
        ask(admin, "POST", "/v3/auth/user", "username=program&password=pw");
        List<Future<HttpResponse<String>>> logins = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            slapd.freeze();
            try {
                for (int i = 0; i < 70; i++) {
                    logins.add(threads.submit(() -> login(node, "fay", "pw")));
                }
                await().until(
                                () -> logins.stream().filter(Future::isDone).count(),
                                seen -> seen == 6);
                assertThat(login(node, "fay", "pw").body()).contains("queue of directory logins");
                assertThat(accountOf(node, "program")).isEqualTo("program");
                assertThat(ask(token, "GET", "/v3/console/ops/rights", "").statusCode())
                        .isEqualTo(200);
            } finally {
                slapd.thaw();
            }
        }
        assertThat(logins)
                .map(one -> one.get().statusCode())
                .containsOnly(200, 503)
                .filteredOn(status -> status == 200)
                .hasSize(64);
    }

    @Test
    void countsNoFailureWhileTheDirectoryIsAway() throws Exception {
        Settings settings =
                settings()
                        .with(SettingKeys.LDAP_BASE, "ou=later," + Slapd.BASE)
                        .with(SettingKeys.LDAP_CASE_SENSITIVE, false);
        try (RunningNode early = new RunningNode(settings)) {
            for (int i = 0; i < 8; i++) {
                HttpResponse<String> response = login(early, "gus", "pw");
                assertThat(response.statusCode()).isEqualTo(503);
                assertThat(response.body()).contains("LDAP directory", "no such object");
            }
            assertThat(early.ask("GET", "/actuator/health", "").body())
                    .contains("ldap-unavailable");

            slapd.add("dn: ou=later," + Slapd.BASE, "objectClass: organizationalUnit");
            slapd.add(
                    "dn: uid=Gus,ou=later," + Slapd.BASE,
                    "objectClass: account",
                    "objectClass: simpleSecurityObject",
                    "userPassword: pw");
            assertThat(accountOf(early, "GUS")).isEqualTo("LDAP_gus");
            assertThat(early.ask("GET", "/actuator/health", "").body())
                    .doesNotContain("ldap-unavailable");
        }
    }
}
