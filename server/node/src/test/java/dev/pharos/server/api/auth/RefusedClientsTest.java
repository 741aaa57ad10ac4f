package dev.pharos.server.api.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Checks that the report, a finding, a metric and the history name a refused application. */
final class RefusedClientsTest {
    private static final String BEAT =
            "/v1/ns/instance/beat?serviceName=orders&ip=127.0.0.1&port=80&app=shop";
    private static final String REPORT = "/v3/admin/ops/login-report";
    private static final String HEALTH = "/actuator/health";

    private final RunningNode node =
            new RunningNode(Settings.standard().with(SettingKeys.AUTH_CLIENTS, true));
    private final String admin = node.admin();

    RefusedClientsTest() throws Exception {}

    @AfterEach
    void stop() {
        node.close();
    }

    private String asAdmin(String method, String path) {
        return node.answer(method, path, "", "accessToken", admin);
    }

    @Test
    void namesAnApplicationWhoseTokenHasBecomeInvalid() throws Exception {
        String token = node.user(admin, "ann", "public:*:*", "rw");
        asAdmin("PUT", "/v3/auth/user?username=ann&newPassword=other");

        assertThat(node.status("PUT", BEAT, "accessToken", token)).isEqualTo(403);
        assertThat(node.status("PUT", BEAT, "accessToken", token)).isEqualTo(403);

        assertThat(asAdmin("GET", REPORT))
                .contains("\"shop\"", "naming/orders", "new password", "\"refused\":2");
        assertThat(asAdmin("GET", "/v3/admin/ns/service/history?serviceName=orders"))
                .contains("\"shop\"", "new password");
        assertThat(asAdmin("GET", "/v3/admin/ns/service/history?serviceName=other"))
                .doesNotContain("shop");
        assertThat(asAdmin("GET", "/actuator/prometheus"))
                .contains(
                        "pharos_refused_requests_total{address=\"127.0.0.1\","
                                + "application=\"shop\",cause=\"login\"}"
                                + " 2");
        await().untilAsserted(
                        () ->
                                assertThat(asAdmin("GET", HEALTH))
                                        .contains("clients-refused", "shop (127.0.0.1)")
                                        .doesNotContain("accounts-missing"));
        assertThat(node.answer("GET", HEALTH, ""))
                .contains("clients-refused")
                .doesNotContain("shop");
        assertThat(node.answer("GET", HEALTH, "", "X-Real-IP", "203.0.113.9"))
                .isEqualTo("200 {\"status\":\"UP\"}");

        asAdmin("DELETE", REPORT);
        await().untilAsserted(
                        () -> assertThat(asAdmin("GET", HEALTH)).doesNotContain("clients-refused"));
    }

    @Test
    void namesAGrpcClient() {
        try (RpcProbe probe = RpcProbe.to(node.assembly().grpcPort())) {
            probe.setUp("{\"labels\":{\"AppName\":\"shop\"}}");
            probe.ask(
                    "SubscribeServiceRequest", "{\"serviceName\":\"orders\",\"groupName\":\"G\"}");
        }

        assertThat(asAdmin("GET", "/v3/admin/ns/service/history?serviceName=G@@orders"))
                .contains("\"shop\"", "no login");
    }

    @Test
    void leadsToTheRecoveryWhileAnAccountIsMissing() throws Exception {
        assertThat(node.answer("POST", "/v1/auth/login", "username=lost&password=pw"))
                .startsWith("403");
        await().untilAsserted(
                        () ->
                                assertThat(asAdmin("GET", HEALTH))
                                        .contains(
                                                "accounts-missing",
                                                ": lost",
                                                "pharos config recover"));
        assertThat(node.answer("GET", HEALTH, "")).doesNotContain(": lost");

        node.user(admin, "lost", "public:*:*", "r");
        await().untilAsserted(
                        () ->
                                assertThat(asAdmin("GET", HEALTH))
                                        .doesNotContain("accounts-missing"));
    }

    @Test
    void namesAMissingAccountOnlyForATrustedCaller() {
        node.answer("PUT", BEAT + "&username=invented&password=pw", "", "X-Real-IP", "203.0.113.9");
        node.answer("PUT", BEAT + "&username=lost&password=pw", "");

        await().untilAsserted(
                        () -> assertThat(asAdmin("GET", HEALTH)).contains("(1 in total): lost"));
    }

    @Test
    void reportsAStrangerUnderTheUntrustedAddress() {
        node.answer("PUT", BEAT, "", "X-Forwarded-For", "10.1.1.1, 203.0.113.9");

        assertThat(asAdmin("GET", REPORT))
                .contains("\"ip\":\"203.0.113.9\"")
                .doesNotContain("10.1.1.1");
    }

    @Test
    void forgetsARefusedSearchWhenAPartMayBeRead() throws Exception {
        String token = node.user(admin, "ann", "other:*:*", "r");
        assertThat(node.status("GET", "/v3/admin/cs/config/list", "accessToken", token))
                .isEqualTo(403);
        assertThat(asAdmin("GET", REPORT)).contains("\"ann\"");

        asAdmin("POST", "/v3/auth/permission?role=r-ann&resource=public:shop:*&action=r");
        assertThat(asAdmin("GET", REPORT)).doesNotContain("\"ann\"");
    }

    @Test
    void forgetsAMissingPermissionWhenItIsGranted() throws Exception {
        String token = node.user(admin, "ann", "public:*:*", "r");
        assertThat(node.status("PUT", BEAT, "accessToken", token)).isEqualTo(403);
        assertThat(asAdmin("GET", REPORT)).contains("\"ann\"", "naming/orders");

        asAdmin("POST", "/v3/auth/permission?role=r-ann&resource=public:*:*&action=w");
        assertThat(asAdmin("GET", REPORT)).doesNotContain("naming/orders");
    }

    @Test
    void leavesOutTheConsoleAndTheCommandLine() throws Exception {
        assertThat(node.status("GET", "/v3/console/ops/overview", "Pharos-Errors", "coded"))
                .isEqualTo(403);

        assertThat(asAdmin("GET", REPORT)).contains("\"entries\":[]");
    }
}
