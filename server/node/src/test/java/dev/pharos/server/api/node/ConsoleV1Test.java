package dev.pharos.server.api.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.Settings;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the console API on a whole node in memory, over HTTP. */
final class ConsoleV1Test {
    private static final String CONFIG = "/v1/cs/configs?dataId=a&group=g&tenant=dev";
    private static final String INSTANCE =
            "/v1/ns/instance?serviceName=s&ip=10.0.0.1&port=80&namespaceId=dev&ephemeral=false";

    private final RunningNode node;

    ConsoleV1Test() throws Exception {
        node = new RunningNode(Settings.standard(), InMemoryStorage.components());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/v1/auth/login", "/v1/auth/users/login"})
    void acceptsEveryLogin(String path) throws Exception {
        String expected = "username=app&password=50%25";
        for (HttpResponse<String> response :
                List.of(
                        node.ask("POST", path + "?" + expected, ""),
                        node.ask("POST", path, expected))) {
            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.headers().firstValue("Authorization"))
                    .contains("Bearer AUTH_DISABLED");
            assertThat(response.body())
                    .isEqualTo(
                            "{\"accessToken\":\"AUTH_DISABLED\",\"tokenTtl\":18000,"
                                    + "\"globalAdmin\":true,\"username\":\"app\"}");
        }
        assertThat(node.ask("GET", path + "?" + expected, "").statusCode()).isEqualTo(405);
    }

    @Test
    void keepsARemovedNamespaceInTheListUntilItIsEmpty() throws Exception {
        create("development");
        node.ask("POST", CONFIG + "&content=x", "");
        assertThat(node.ask("POST", INSTANCE, "").body()).isEqualTo("ok");

        assertThat(remove()).isEqualTo("true");
        assertThat(names()).containsExactly("public", "development");
        assertThat(node.ask("GET", CONFIG, "").body()).isEqualTo("x");

        node.ask("DELETE", CONFIG, "");
        assertThat(names()).containsExactly("public", "development");
        node.ask("DELETE", INSTANCE, "");
        node.ask("DELETE", "/v1/ns/service?serviceName=s&namespaceId=dev", "");
        await().untilAsserted(() -> assertThat(names()).containsExactly("public"));
    }

    @Test
    void keepsANamespaceThatIsCreatedAgainBeforeItIsEmpty() throws Exception {
        create("development");
        node.ask("POST", CONFIG + "&content=x", "");
        remove();
        create("again");
        node.ask("DELETE", CONFIG, "");

        assertThat(names()).containsExactly("public", "again");
        assertThat(remove()).isEqualTo("true");
        assertThat(names()).containsExactly("public");
    }

    private void create(String name) throws Exception {
        String form = "customNamespaceId=dev&namespaceName=" + name;
        assertThat(node.ask("POST", "/v1/console/namespaces", form).body()).isEqualTo("true");
    }

    private String remove() throws Exception {
        return node.ask("DELETE", "/v1/console/namespaces?namespaceId=dev", "").body();
    }

    private List<String> names() throws Exception {
        return Json.parse(node.ask("GET", "/v1/console/namespaces", "").body())
                .objects("data")
                .stream()
                .map(one -> one.text("namespaceShowName", ""))
                .toList();
    }
}
