package dev.pharos.server.api.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Findings that name things, and who sees these names. */
final class FindingNamesTest {
    private static final String HEALTH = "/actuator/health";
    private static final String CLUSTER = "/v3/console/ops/cluster";
    private static final String NAME_USED = "namespace-name-used";

    private static String get(RunningNode node, String path, String token) throws Exception {
        return node.ask("GET", path, "", "accessToken", token).body();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void findingsAndCountsShowOnlyWhatTheCallerMayRead(boolean clientsLogIn) throws Exception {
        try (RunningNode node =
                new RunningNode(Settings.standard().with(SettingKeys.AUTH_CLIENTS, clientsLogIn))) {
            String admin = node.admin();
            String reader = node.user(admin, "ann", "prod:*:*", "r");
            node.ask(
                    "POST",
                    "/v1/cs/configs",
                    "tenant=dev&group=G&dataId=cipher-merger&content=a",
                    "accessToken",
                    admin);
            node.ask(
                    "POST",
                    "/v1/cs/configs",
                    "tenant=prod&group=G&dataId=own&content=a",
                    "accessToken",
                    admin);
            node.ask(
                    "POST",
                    "/v1/ns/instance",
                    "namespaceId=dev&serviceName=s&ip=127.0.0.1&port=80",
                    "accessToken",
                    admin);
            await().until(() -> get(node, HEALTH, admin), seen -> seen.contains("cipher-merger"));

            assertThat(get(node, CLUSTER, admin)).contains("cipher-merger");
            for (String path : List.of(HEALTH, CLUSTER)) {
                assertThat(get(node, path, reader))
                        .contains("cipher-in-clear")
                        .doesNotContain("merger");
            }
            assertThat(get(node, HEALTH, "invalid"))
                    .contains("cipher-in-clear")
                    .doesNotContain("merger");
            assertThat(get(node, HEALTH, "")).contains("cipher-in-clear").doesNotContain("merger");
            assertThat(get(node, "/v3/console/ops/overview", reader))
                    .contains("\"data\":{\"services\":0,\"instances\":0,\"configs\":1,");
            assertThat(get(node, "/v3/console/ops/overview?namespaceId=dev", admin))
                    .contains(
                            "\"configs\":2,",
                            "\"inNamespace\":{\"services\":1,\"instances\":1,\"configs\":1}");
        }
    }

    @Test
    void clientsThatUseTheNameOfANamespaceAreReportedUntilTheyAreFixed() throws Exception {
        try (RunningNode node = new RunningNode(Settings.standard())) {
            String admin = node.admin();
            String stranger = node.user(admin, "ann", "other:*:*", "r");
            node.ask(
                    "POST",
                    "/v3/console/core/namespace",
                    "customNamespaceId=n-17&namespaceName=staging",
                    "accessToken",
                    admin);
            String read = "/v1/cs/configs?dataId=a&group=G&tenant=";
            String instance =
                    "/v1/ns/instance?namespaceId=staging&serviceName=s&ip=127.0.0.3&port=80";
            RpcProbe listener = RpcProbe.to(node.assembly().grpcPort()).setUp("{}", "127.0.0.4");
            listener.ask(
                    "ConfigBatchListenRequest",
                    """
                    {"listen": true, "configListenContexts":
                     [{"dataId": "a", "group": "G", "tenant": "staging", "md5": ""}]}
                    """);
            await().untilAsserted(
                            () -> {
                                node.ask("GET", read + "staging", "", "X-Real-IP", "127.0.0.2");
                                node.ask("POST", instance, "");
                                assertThat(get(node, HEALTH, admin))
                                        .contains(
                                                NAME_USED,
                                                "127.0.0.2, 127.0.0.3, 127.0.0.4",
                                                "the id n-17");
                            });
            assertThat(get(node, CLUSTER, stranger))
                    .contains(NAME_USED)
                    .doesNotContain("staging", "n-17");

            listener.close();
            node.ask("DELETE", instance, "");
            // Shorter than the five minutes after which a reader is forgotten anyway.
            await().untilAsserted(
                            () -> {
                                node.ask("GET", read + "n-17", "", "X-Real-IP", "127.0.0.2");
                                assertThat(get(node, HEALTH, admin)).doesNotContain(NAME_USED);
                            });
        }
    }
}
