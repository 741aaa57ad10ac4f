package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.testkit.client.GrpcTestClient;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.TestHttp;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node in the report-only mode serves all clients, and lists the clients that it would refuse.
 */
final class LoginReportTest {
    private LoginSite site;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        site = LoginSite.start(folder, Map.of("pharos.auth.report-only", "true"));
    }

    @AfterEach
    void stop() {
        site.close();
    }

    @Test
    void listsEachMissingRightUntilItIsGranted() {
        String secret = site.createToken("shop", "apps", "");
        assertThat(Stream.of("", "invalid", secret).map(site::publish)).containsOnly("true");
        site.send("", "GET", "/v1/console/namespaces", "app", "browser");
        site.send(secret, "GET", "/v1/ns/service/list", "pageNo", "1", "pageSize", "1");
        site.send(secret, "POST", "/v1/cs/configs/listener", "Listening-Configs", "heard\2G\2\1");

        Cli.Result listed = site.cliAsOperator("login-report");
        assertThat(listed.status()).isOne();
        assertThat(listed.text())
                .containsPattern("w public:G:config/a .*no login")
                .containsPattern("w public:G:config/a .*token is invalid")
                .containsPattern("w public:G:config/a .*token:shop")
                .containsPattern("browser +127.0.0.1")
                .contains("r public:*:naming/*", "r public:G:config/heard");

        site.grant("apps", "rw");
        assertThat(site.cliAsOperator("login-report").text())
                .contains("no login")
                .doesNotContain("token:shop");
        assertThat(site.cliAsOperator("login-report --clear").status()).isZero();
        site.publish(secret);
        assertThat(site.cliAsOperator("login-report").status()).isZero();
        site.send(
                secret,
                "POST",
                "/v1/console/namespaces",
                "customNamespaceId",
                "x",
                "namespaceName",
                "x");
        assertThat(site.cliAsOperator("login-report").text()).contains("admin ");
    }

    @Test
    void keepsASilentClientWhileItIsConnected() {
        try (GrpcTestClient client = site.connect("AUTH_DISABLED")) {
            assertThat(LoginSite.subscribe(client)).contains("\"resultCode\":200");
            assertThat(site.cliAsOperator("login-report --clear").text())
                    .containsPattern(
                            "127.0.0.7:\\d+ .* r public:G:naming/orders +connected .*no login");
            client.useToken(site.createToken("shop", "apps", ""));
            client.ask("SubscribeServiceRequest", LoginSite.SERVICE.replace("orders", "other"));
            assertThat(site.cliAsOperator("login-report --clear").text())
                    .containsPattern("naming/orders +connected +0 +token:shop")
                    .doesNotContain("no login");
        }
        await().until(() -> site.cliAsOperator("login-report --clear").status(), seen -> seen == 0);
    }

    @Test
    void saysWhenTheReportIsFull() throws Exception {
        String lines =
                IntStream.range(0, 5_100)
                        .mapToObj(i -> "c" + i + "%02G%02%01")
                        .collect(Collectors.joining());
        URI listener =
                URI.create("http://" + site.node.address() + "/nacos/v1/cs/configs/listener");
        TestHttp.sendOnce(
                HttpRequest.newBuilder(listener)
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .header("Long-Pulling-Timeout", "1")
                        .header("Long-Pulling-Timeout-No-Hangup", "true")
                        .POST(HttpRequest.BodyPublishers.ofString("Listening-Configs=" + lines)));
        JsonObject report = Json.parse(site.cliAsOperator("login-report --json").text());
        assertThat(report.objects("entries")).hasSizeBetween(4_999, 5_000);
        assertThat(report.flag("complete", true)).isFalse();
    }
}
