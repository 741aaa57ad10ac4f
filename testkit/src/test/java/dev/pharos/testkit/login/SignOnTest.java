package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.remedy.PrintedRemedy;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** People sign in at a real provider. {@code ConsoleTest} runs the same flow in a browser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SignOnTest {
    private static final String DEVELOPER = "{'roles':['developers']}";

    private TestProvider provider;
    private LoginSite site;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        provider = LoginSite.provider(LoginSite.CONSOLE);
        site = LoginSite.start(folder, provider);
        site.createToken("holder", "developers", "");
        site.grant("developers", "rw");
    }

    @AfterAll
    void stop() {
        if (site != null) {
            site.close();
            provider.close();
        }
    }

    private static String token(JsonObject session) {
        return session.text("accessToken").orElseThrow(() -> new AssertionError(session.json()));
    }

    @Test
    void updatesTheRolesAtEachLogin() throws Exception {
        site.rights(provider.sign(provider.claims("bob")));
        String first = token(site.signIn(provider, "bob", "{'roles':['nacos-admin']}"));
        assertThat(site.publish(first)).isEqualTo("true");
        assertThat(site.audit()).contains("\"user\":\"OIDC_bob\"");

        token(site.signIn(provider, "bob", DEVELOPER));
        assertThat(site.publish(provider.sign(provider.claims("bob", "nacos-admin"))))
                .isEqualTo("true");
        assertThat(site.rights(first)).contains("\"isAdmin\":false", "developers");
        assertThat(site.signIn(provider, "bob", "{}").text("failure", ""))
                .contains("no claim 'roles'");
        assertThat(site.publish(first)).contains("no permission");
    }

    @Test
    void identifiesAnAccountByItsSubject() throws Exception {
        site.asAdmin("POST", "/v3/auth/user", "username", "OIDC_kim", "password", "local");
        assertThat(accountOf("1", "nacos")).isEqualTo("OIDC_nacos");
        assertThat(accountOf("2", "kim")).isEqualTo("OIDC_kim~2");
        assertThat(accountOf("3", "Kím")).isEqualTo("OIDC_Kim~3");
        assertThat(accountOf("2", "renamed")).isEqualTo("OIDC_kim~2");
        assertThat(site.login("OIDC_kim", "local").statusCode()).isEqualTo(200);
        assertThat(site.login("OIDC_nacos", "nacos").statusCode()).isEqualTo(403);
        assertThat(
                        site.send(
                                        site.admin,
                                        "PUT",
                                        "/v3/auth/user",
                                        "username",
                                        "OIDC_nacos",
                                        "newPassword",
                                        "x")
                                .body())
                .contains("has no password");
        assertThat(
                        site.send(
                                        site.admin,
                                        "POST",
                                        "/v3/auth/role",
                                        "username",
                                        "OIDC_nacos",
                                        "role",
                                        "x")
                                .body())
                .contains("assign the role there");
    }

    private String accountOf(String subject, String name) throws Exception {
        return site.signIn(provider, subject, "{'roles':[],'preferred_username':'" + name + "'}")
                .text("username", "");
    }

    @Test
    void acceptsAResponseOnlyOnceAndOnlyFromItsBrowser() throws Exception {
        JsonObject begun = site.begin();
        String response = provider.logIn(begun.text("page", ""), "eve", "{\"roles\":[]}");
        assertThat(site.finish(site.begin(), response).json()).contains("does not belong");
        assertThat(site.finish(begun, response.replace("iss=http", "iss=https")).json())
                .contains("does not belong");
        assertThat(site.finish(begun, response).json()).contains("OIDC_eve");
        assertThat(site.finish(begun, response).json()).contains("invalid_grant");
    }

    @ParameterizedTest
    @CsvSource({
        "nonce, Unexpected JWT nonce",
        "code_challenge, invalid_grant",
        "state, does not belong"
    })
    void refusesALoginWithAnother(String parameter, String failure) throws Exception {
        JsonObject begun = site.begin();
        String page =
                begun.text("page", "").replaceFirst(parameter + "=.{8}", parameter + "=AAAAAAAA");
        assertThat(
                        site.finish(begun, provider.logIn(page, "eve", "{\"roles\":[]}"))
                                .text("failure", ""))
                .contains(failure);
    }

    @Test
    @RunsRemedy(FindingKind.SSO_NO_RIGHTS)
    void explainsAWrongSecretAndWhatNacosWouldAllow() throws Exception {
        try (LoginSite wrong =
                LoginSite.start(
                        folder,
                        provider,
                        "nacos.plugin.auth.oidc.client-secret",
                        "wrong",
                        TestProvider.PREFIX + "strict-audience-validation",
                        "false")) {
            wrong.awaitFinding("sso-client-refused", "sso-setting-ignored", "sso-no-rights");
            PrintedRemedy.await(FindingKind.SSO_NO_RIGHTS, wrong.data).run("user list");
            assertThat(wrong.signIn(provider, "ann", DEVELOPER).json())
                    .contains("refuses the client id pharos", "密钥");
            wrong.curl.ask("POST", "/v1/auth/oidc/login", "console", "http://127.0.0.1:2/");
            wrong.rights(provider.sign(provider.claims("app").claim("roles", null)));
            wrong.awaitFinding("sso-redirect-refused", "sso-claim-missing");
        }
    }

    @Test
    void explainsAWrongIssuer() throws Exception {
        String key = TestProvider.PREFIX + "issuer-uri";
        try (LoginSite wrong =
                        LoginSite.start(
                                folder,
                                provider,
                                key,
                                provider.issuer().replace("127.0.0.1", "localhost"));
                LoginSite invalid = LoginSite.start(folder, provider, key, "127.0.0.1:1")) {
            wrong.awaitFinding("sso-wrong-issuer");
            assertThat(wrong.begin().json()).contains("calls itself " + provider.issuer());
            invalid.awaitFinding("sso-incomplete");
        }
    }

    @Test
    void survivesAnOutageAndFollowsNewKeysAndExplainsAWrongClock() throws Exception {
        try (TestProvider own = LoginSite.provider(LoginSite.CONSOLE);
                LoginSite node = LoginSite.start(folder, own)) {
            String session = token(node.signIn(own, "ann", DEVELOPER));
            String old = own.programToken();
            own.kill();
            await().untilAsserted(
                            () -> assertThat(node.begin().json()).contains("no usable answer"));
            node.awaitFinding("sso-unreachable");
            assertThat(node.rights(session)).contains("OIDC_ann");
            assertThat(node.rights(old)).contains("OIDC_shop");
            assertThat(node.login("nacos", "first-password").statusCode()).isEqualTo(200);

            own.restart(3600);
            String rotated = own.sign(own.claims("shop"));
            await().untilAsserted(() -> assertThat(node.rights(rotated)).contains("OIDC_shop"));
            await().untilAsserted(() -> assertThat(node.rights(old)).contains("no matching key"));
            assertThat(node.health()).contains("sso-clock").doesNotContain("sso-unreachable");
            assertThat(node.signIn(own, "ann", DEVELOPER).json())
                    .contains("synchronize both clocks");
        }
    }

    @Test
    void keepsTheRolesIfTheUserInfoFails() throws Exception {
        String session = token(site.signIn(provider, "uma", DEVELOPER));

        assertThat(site.signIn(provider, "uma", "{'failsIn':'userinfo'}").text("failure", ""))
                .contains("HTTP 500");
        assertThat(site.publish(session)).isEqualTo("true");
    }

    @Test
    @Tag("all")
    void survivesAHangingProviderAndDropsAWithdrawnKeyByItself() throws Exception {
        try (TestProvider own = LoginSite.provider(LoginSite.CONSOLE);
                LoginSite node = LoginSite.start(folder, own)) {
            String program = own.programToken();

            own.freeze();
            await().untilAsserted(
                            () -> assertThat(node.begin().json()).contains("no usable answer"));
            node.awaitFinding("sso-unreachable");
            assertThat(node.rights(program)).contains("OIDC_shop");
            assertThat(node.login("nacos", "first-password").statusCode()).isEqualTo(200);

            own.restart(0);
            await().untilAsserted(
                            () -> assertThat(node.rights(program)).contains("no matching key"));
        }
    }
}
