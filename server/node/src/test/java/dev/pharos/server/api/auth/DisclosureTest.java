package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.net.http.HttpResponse;
import java.util.Base64;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user with rights in one namespace learns nothing of another. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DisclosureTest {
    private static final String SECRET = "/v1/cs/configs?tenant=prod&group=G&dataId=merger";

    private final RunningNode node;
    private final String admin;
    private final String developer;

    DisclosureTest() throws Exception {
        node =
                new RunningNode(
                        Settings.standard()
                                .with(SettingKeys.AUTH_CLIENTS, true)
                                .with(SettingKeys.PROMETHEUS_DISCOVERY, true));
        admin = node.admin();
        developer = node.user(admin, "ann", "dev:*:*", "rw");
        node.ask("POST", SECRET, "content=plan", "accessToken", admin);
        node.ask(
                "POST",
                "/v1/cs/configs?tenant=dev&group=G&dataId=own",
                "content=own",
                "accessToken",
                admin);
        for (String namespace : new String[] {"dev", "prod"}) {
            node.ask(
                    "POST",
                    "/v1/ns/instance?serviceName=s&ip=127.0.0.1&port=80",
                    "namespaceId="
                            + namespace
                            + "&clusterName="
                            + namespace
                            + "&metadata=preserved.ip.delete.timeout=3600000",
                    "accessToken",
                    admin);
        }
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "GET /v1/cs/configs?exportV2=true&tenant=dev&ids=1",
                "GET /v3/admin/cs/config/export?ids=1",
                "GET /v1/cs/configs?clone=true&tenant=&ids=1",
                "DELETE /v1/cs/configs?delType=ids&ids=2,1",
                "DELETE /v3/admin/cs/config/batch?ids=2,1",
                "GET /v1/cs/history?nid=1",
                "GET /v1/cs/history?nid=1&tenant=dev&group=G&dataId=own",
                "GET /v1/cs/history/previous?id=1&tenant=dev&group=G&dataId=own"
            })
    void refusalOfANumberDoesNotNameWhatItStandsFor(String method, String path) throws Exception {
        HttpResponse<String> answer = node.ask(method, path, "", "accessToken", developer);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(403);
        assertThat(answer.body()).doesNotContain("merger", "prod");
        assertThat(
                        node.status(
                                "GET",
                                "/v1/cs/configs?tenant=dev&group=G&dataId=own",
                                "accessToken",
                                developer))
                .isEqualTo(200);
    }

    /** Findings need no login. */
    @Test
    void findingNamesNoConfiguration() throws Exception {
        node.ask(
                "POST",
                SECRET.replace("merger", "cipher-merger"),
                "content=x",
                "accessToken",
                admin);
        assertThat(
                        Awaitility.await()
                                .until(
                                        () -> node.ask("GET", "/actuator/health", "").body(),
                                        text -> text.contains("cipher-in-clear")))
                .doesNotContain("merger");
    }

    @Test
    void conflictTellsTheMd5OnlyToReaders() throws Exception {
        String writer = node.user(admin, "bob", "prod:*:*", "w");
        String md5 = ConfigContent.of("plan", "", "").md5();
        HttpResponse<String> answer =
                node.ask("POST", SECRET, "content=x", "accessToken", writer, "casMd5", "0");
        assertThat(answer.statusCode()).isEqualTo(409);
        assertThat(answer.body()).doesNotContain(md5);
        assertThat(
                        node.ask("POST", SECRET, "content=x", "accessToken", admin, "casMd5", "0")
                                .body())
                .contains(md5);
    }

    @Test
    void prometheusTakesHttpBasicAndGetsWhatTheUserMayRead() throws Exception {
        assertThat(node.ask("GET", "/prometheus", "", basic("ann:pw")).body())
                .contains("\"dev\"")
                .doesNotContain("prod");
        assertThat(
                        node.ask("GET", "/prometheus/namespaceId/prod", "", basic("nacos:s3cret ä"))
                                .body())
                .contains("127.0.0.1:80");
        assertThat(node.status("GET", "/prometheus", basic("ann:wrong"))).isEqualTo(403);
        assertThat(node.status("GET", "/prometheus", "Authorization", "Basic !")).isEqualTo(403);
        assertThat(node.status("GET", SECRET, basic("nacos:s3cret ä"))).isEqualTo(403);
    }

    private static String[] basic(String credentials) {
        return new String[] {
            "Authorization",
            "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8))
        };
    }
}
