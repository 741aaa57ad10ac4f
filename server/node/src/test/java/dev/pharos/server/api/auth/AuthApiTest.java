package dev.pharos.server.api.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AuthApiTest {
    private final RunningNode node;
    private String admin = "";

    AuthApiTest() throws Exception {
        node = new RunningNode(Settings.standard().with(SettingKeys.AUTH_CLIENTS, true));
    }

    @BeforeEach
    void logIn() throws Exception {
        admin = node.admin();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    /** The expected response is the same as in Nacos. */
    @Test
    void logsInByBothPathsOfV1() throws Exception {
        for (String path : new String[] {"/v1/auth/login", "/v1/auth/users/login"}) {
            HttpResponse<String> response =
                    node.ask("POST", path, "username=nacos&password=s3cret+%C3%A4");
            String token = Json.parse(response.body()).text("accessToken", "");
            assertThat(response.body())
                    .isEqualTo(
                            "{\"accessToken\":\""
                                    + token
                                    + "\",\"tokenTtl\":18000,\"globalAdmin\":true,"
                                    + "\"username\":\"nacos\"}");
            assertThat(response.headers().firstValue("Authorization")).contains("Bearer " + token);
            assertThat(token).startsWith("eyJhbGciOiJIUzI1NiJ9."); // {"alg":"HS256"}
        }
        HttpResponse<String> wrong =
                node.ask("POST", "/v1/auth/login", "username=nacos&password=x");
        assertThat(wrong.statusCode()).isEqualTo(403);
    }

    @Test
    void takesATokenFromAllPlaces() throws Exception {
        String path = "/v3/auth/user/list?pageNo=1&pageSize=9";
        assertThat(node.status("GET", path)).isEqualTo(403);
        assertThat(node.status("GET", path, "Authorization", "Bearer " + admin)).isEqualTo(200);
        assertThat(node.status("GET", path, "Authorization", "bearer " + admin)).isEqualTo(200);
        assertThat(node.status("GET", path, "accessToken", admin)).isEqualTo(200);
        assertThat(node.status("GET", path + "&accessToken=" + admin)).isEqualTo(200);
        String form = "username=a&password=b&accessToken=" + admin;
        assertThat(node.ask("POST", "/v1/auth/users", form).statusCode()).isEqualTo(200);
    }

    @Test
    void letsUsersChangeTheirOwnPasswordOnly() throws Exception {
        String ann = node.user(admin, "ann", "public:*:*", "r");
        node.user(admin, "bob", "public:*:*", "r");
        String own = "/v3/auth/user?newPassword=new&username=";
        assertThat(node.status("PUT", own + "bob", "accessToken", ann)).isEqualTo(403);
        assertThat(node.status("PUT", own + "ann", "accessToken", ann)).isEqualTo(200);
        assertThat(node.status("PUT", own + "ann", "accessToken", ann))
                .as("the token of the old password")
                .isEqualTo(403);
        assertThat(node.token("ann", "new")).isNotEmpty();
    }

    @Test
    void changesTheOwnPasswordByTheOldOne() throws Exception {
        String ann = node.user(admin, "ann", "public:*:*", "r");
        String path = "/v1/auth/password?accessToken=" + ann + "&newPassword=new&oldPassword=";
        assertThat(node.ask("PUT", path + "wrong", "").body()).contains("\"code\":401");
        assertThat(node.ask("PUT", path + "pw", "").body()).contains("\"code\":200");
        assertThat(node.token("ann", "new")).isNotEmpty();
        assertThat(node.status("PUT", "/v1/auth/users/password?oldPassword=a&newPassword=b"))
                .isEqualTo(403);
    }

    @Test
    void revokesARightInBothSpellings() throws Exception {
        node.user(admin, "ann", "public:*:*", "r");
        String right = "/v3/auth/permission?role=r-ann&action=r&accessToken=" + admin;
        node.ask("POST", right + "&resource=:*:*", "");
        node.ask("DELETE", right + "&resource=public:*:*", "");
        assertThat(get("/v3/auth/permission/list?pageNo=1&pageSize=9"))
                .contains("\"totalCount\":0");
    }

    @Test
    void managesUsersRolesAndPermissions() throws Exception {
        node.user(admin, "ann", "public:*:*", "r");
        assertThat(get("/v1/auth/users?search=blur&username=a*&pageNo=1&pageSize=9"))
                .isEqualTo(
                        "{\"totalCount\":1,\"pageNumber\":1,\"pagesAvailable\":1,\"pageItems\":"
                                + "[{\"username\":\"ann\",\"password\":\"********\"}]}");
        assertThat(get("/v1/auth/roles?search=accurate&pageNo=1&pageSize=9"))
                .contains("{\"role\":\"r-ann\",\"username\":\"ann\"}");
        assertThat(get("/v1/auth/roles/search?role=r-")).isEqualTo("[\"r-ann\"]");
        assertThat(get("/v3/auth/permission?role=r-ann&resource=public:*:*&action=r"))
                .isEqualTo("{\"code\":0,\"message\":\"success\",\"data\":true}");
        assertThat(
                        node.ask("DELETE", "/v1/auth/users?username=ann", "", "accessToken", admin)
                                .body())
                .isEqualTo("{\"code\":200,\"message\":null,\"data\":\"delete user ok!\"}");
        assertThat(get("/v3/auth/user/search?username=an"))
                .isEqualTo("{\"code\":0,\"message\":\"success\",\"data\":[]}");
    }

    @Test
    void keepsAnAdministrator() throws Exception {
        String last = "&username=nacos";
        for (String path : new String[] {"/v1/auth/roles", "/v3/auth/role"}) {
            assertThat(delete(path + "?role=ROLE_ADMIN" + last)).contains("last administrator");
            for (String all : new String[] {"", "&username="}) {
                assertThat(delete(path + "?role=ROLE_ADMIN" + all))
                        .contains("from each user separately");
            }
        }
        assertThat(delete("/v3/auth/user?username=nacos")).contains("cannot be removed");
        assertThat(get("/v3/auth/user/search?username=nac")).contains("nacos");
    }

    @Test
    void refusesAGrantThatMatchesNothing() throws Exception {
        node.user(admin, "ann", "public:*:*", "r");
        for (String path : new String[] {"/v1/auth/permissions", "/v3/auth/permission"}) {
            assertThat(
                            node.answer(
                                    "POST",
                                    path,
                                    "role=r-ann&resource=shop&action=r",
                                    "accessToken",
                                    admin))
                    .startsWith("400")
                    .contains("NAMESPACE:GROUP:*");
            assertThat(
                            node.answer(
                                    "POST",
                                    path,
                                    "role=r-ann&resource=shop:*:*&action=all",
                                    "accessToken",
                                    admin))
                    .startsWith("400")
                    .contains("r, w or rw");
            assertThat(delete(path + "?role=r-ann&resource=shop&action=all")).contains("ok!");
        }
    }

    @Test
    void aLogoutEndsOnlyItsToken() throws Exception {
        String first = node.user(admin, "ann", "public:*:*", "r");
        String second = node.token("ann", "pw");
        String rights = "/v3/console/ops/rights";
        String logout = "/v3/auth/user/logout";
        assertThat(node.status("GET", rights, "accessToken", first)).isEqualTo(200);

        assertThat(node.status("POST", logout, "accessToken", first)).isEqualTo(200);
        assertThat(node.answer("GET", rights, "", "accessToken", first))
                .startsWith("403")
                .contains("logout");
        assertThat(node.status("GET", rights, "accessToken", first + "="))
                .as("another spelling of the signature")
                .isEqualTo(403);
        assertThat(node.status("GET", rights, "accessToken", second)).isEqualTo(200);

        assertThat(node.status("POST", logout, "accessToken", first)).isEqualTo(200);
        assertThat(node.status("POST", logout)).isEqualTo(403);
        assertThat(node.status("POST", logout, "accessToken", "no.such.token")).isEqualTo(403);
    }

    @Test
    void showsWhoHasChangedWhat() throws Exception {
        node.ask("POST", "/v1/cs/configs", "dataId=d&group=g&content=x", "accessToken", admin);
        node.ask(
                "POST",
                "/v1/console/namespaces",
                "customNamespaceId=dev&namespaceName=dev",
                "accessToken",
                admin);
        String trail = get("/v3/auth/audit?pageNo=1&pageSize=9");
        assertThat(trail)
                .containsSubsequence(
                        "\"user\":\"nacos\",\"ip\":\"127.0.0.1\",\"connectionIp\":\"127.0.0.1\","
                                + "\"change\":\"create-namespace"
                                + " id=dev",
                        "create config=",
                        "create the first administrator nacos");
        assertThat(trail).doesNotContain("$2a$");
    }

    /** As the npm client does it. */
    @Test
    void takesNameAndPasswordWithEachRequest() throws Exception {
        node.user(admin, "ann", "public:*:*", "rw");
        String path = "/v1/cs/configs?dataId=d&group=g&username=ann&password=";
        assertThat(node.status("GET", path + "pw")).isEqualTo(404);
        assertThat(node.status("GET", path + "pw")).isEqualTo(404);
        assertThat(node.status("GET", path + "other")).isEqualTo(403);
        node.ask("PUT", "/v3/auth/user?username=ann&newPassword=new", "", "accessToken", admin);
        assertThat(node.status("GET", path + "pw")).isEqualTo(403);
        assertThat(node.status("GET", path + "new")).isEqualTo(404);
    }

    private String delete(String path) throws Exception {
        return node.ask("DELETE", path, "", "accessToken", admin).body();
    }

    private String get(String path) throws Exception {
        return node.ask("GET", path, "", "accessToken", admin).body();
    }
}
