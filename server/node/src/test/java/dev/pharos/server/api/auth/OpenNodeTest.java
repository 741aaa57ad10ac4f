package dev.pharos.server.api.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Requests of the APIs v2 and v3 to a node whose clients need no login. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OpenNodeTest {
    private final RunningNode node;

    OpenNodeTest() throws Exception {
        node =
                new RunningNode(
                        Settings.standard()
                                .with(SettingKeys.AUTH_ADMIN, false)
                                .with(SettingKeys.AUTH_CONSOLE, false));
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void letsOnlyTheJavaSdkInWithAWrongPassword() throws Exception {
        String login = "/v3/auth/user/login?username=nacos";
        assertThat(node.ask("POST", login, "password=old", "User-Agent", "Java/17.0.2").body())
                .contains("AUTH_DISABLED");
        assertThat(node.ask("POST", login, "password=old").statusCode()).isEqualTo(403);
    }

    @Test
    void generatesAnIdForANamespaceWithABlankOne() throws Exception {
        for (String path : new String[] {"/v2/console/namespace", "/v3/admin/core/namespace"}) {
            assertThat(node.ask("POST", path, "namespaceId=&namespaceName=dev").body())
                    .contains("\"data\":true");
        }
        assertThat(
                        node.ask("GET", "/v2/console/namespace/list", "")
                                .body()
                                .split("\"namespace\":\"[-0-9a-f]{36}\"", -1))
                .hasSize(3);
    }

    @Test
    void patchesTheInstanceOfACluster() throws Exception {
        String at = "/v2/ns/instance?ip=127.0.0.1&port=80";
        String instance = at + "&serviceName=s&groupName=g&clusterName=b";
        node.ask("POST", instance, "ephemeral=false");
        assertThat(
                        node.ask(
                                        "PATCH",
                                        at
                                                + "&serviceName=g@@s&cluster=b"
                                                + "&weight=3&enabled=true&metadata=a%3D1",
                                        "")
                                .body())
                .isEqualTo("ok");
        assertThat(node.ask("GET", instance, "").body()).contains("\"weight\":3.0");
    }

    @Test
    void reportsACipherConfigurationUntilItIsEncrypted() throws Exception {
        String config = "/v1/cs/configs?group=G&dataId=cipher-aes-db";
        Callable<String> health = () -> node.ask("GET", "/actuator/health", "").body();
        node.ask("POST", config, "content=secret");
        assertThat(Awaitility.await().until(health, text -> text.contains("cipher-in-clear")))
                .contains("public/G/cipher-aes-db");
        node.ask("POST", config, "content=c2VjcmV0&encryptedDataKey=key");
        Awaitility.await().until(health, text -> !text.contains("cipher-in-clear"));
    }

    @Test
    void keepsTheDataKeyOfAPromotedGrayRelease() throws Exception {
        String config = "/v1/cs/configs?group=G&dataId=cipher-aes-gray";
        node.ask("POST", config, "content=b2xk&encryptedDataKey=old");
        node.ask("POST", config, "content=bmV3&encryptedDataKey=new", "betaIps", "127.0.0.2");
        node.ask(
                "PATCH",
                "/v3/console/ops/config?groupName=G&dataId=cipher-aes-gray",
                "content=bmV3");
        assertThat(node.ask("GET", config + "&show=all", "").body())
                .contains("\"bmV3\"", "\"encryptedDataKey\":\"new\"");
    }

    @Test
    void announcesWhatItLacks() throws Exception {
        assertThat(node.ask("GET", "/v3/client/ai/capabilities", "").body())
                .contains("\"schemaVersion\":1", "\"radV1\":false", "\"prompt\":true");
    }

    @Test
    void refusesBrokenJsonBelowV1WithItsCause() throws Exception {
        for (String path :
                new String[] {"/v1/core/cluster/report", "/v1/cs/configs?clone=true&tenant="}) {
            var response = node.ask("POST", path, "a=b");
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains("line 1");
        }
    }
}
