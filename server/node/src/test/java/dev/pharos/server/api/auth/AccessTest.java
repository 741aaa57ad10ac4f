package dev.pharos.server.api.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.endpoint.Access;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Calls every HTTP endpoint of a node without a login, and with one that has no rights. */
final class AccessTest {
    /** Values for all parameters that endpoints require before they do anything. */
    private static final String PARAMETERS =
            "serviceName=G@@s&dom=G@@s&groupName=G&ip=10.0.0.1&port=80&dataId=d&group=G&content=c"
                    + "&clusterName=DEFAULT&namespaceId=dev&tenant=dev&nid=1&id=1&ids=1"
                    + "&customNamespaceId=dev&namespace=dev&namespaceName=dev"
                    + "&namespaceShowName=dev&entry=pushEnabled&value=true&metadata=%7B%7D"
                    + "&enabled=true&weight=1&config_detail=x&protectThreshold=0"
                    + "&healthy=true&quota=1&search=accurate&role=r&resource=*&action=r"
                    + "&username=nacos&newPassword=x&password=x&pageNo=1&pageSize=9"
                    + "&to=2020-01-01T00:00:00Z"
                    + "&checkPort=80&useInstancePort4Check=true&healthChecker=%7B%7D"
                    + "&withInstances=false&key=G%40%40s&logName=naming-server&logLevel=info"
                    + "&Listening-Configs=d%02G%02x%02dev%01&beat=%7B%22serviceName%22%3A%22G@@s"
                    + "%22%2C%22ip%22%3A%2210.0.0.1%22%2C%22port%22%3A80%7D&policy=SKIP"
                    + "&connectionId=c&count=1&clientId=c&targetNamespaceId=dev&srcUser=u"
                    + "&mcpName=m&address=10.0.0.1&text=t&revision=1&percent=1"
                    + "&name=n&skillName=s&promptKey=p&template=t&label=l"
                    + "&labels=%7B%7D&scope=PUBLIC"
                    + "&agentName=a&agentCard=%7B%22name%22:%22a%22,%22version%22:1,%22url%22:1,"
                    + "%22preferredTransport%22:1,%22protocolVersion%22:1%7D"
                    + "&serverSpecification=%7B%22name%22%3A%22m%22%2C%22version%22%3A1%7D";

    /** Lists of names, settings that clients obey, and calls that select nothing. */
    private static final List<String> FOR_EVERY_USER =
            List.of(
                    "PUT /v1/auth/password", // the own one
                    "PUT /v1/auth/users/password",
                    "GET /v1/console/namespaces",
                    "GET /v1/ns/service/selector/types",
                    "GET /v1/ns/health/checkers",
                    "GET /v1/ns/operator/switches",
                    "GET /v1/ns/ops/switches",
                    "GET /v1/ns/api/allDomNames",
                    "GET /v1/cs/capacity",
                    "GET /v1/cs/listener", // These three lists have only readable configurations.
                    "GET /v3/admin/cs/listener",
                    "GET /v3/console/cs/config/listener/ip",
                    "GET /v2/ns/operator/switches",
                    "GET /v2/ns/ops/switches",
                    "GET /v2/console/namespace/list",
                    "GET /v3/admin/ns/service/selector/types",
                    "GET /v3/admin/ns/health/checkers",
                    "GET /v3/admin/ns/instance/search",
                    "GET /v3/admin/cs/config/export",
                    "POST /v3/admin/cs/config/import",
                    "POST /v3/admin/cs/config/clone",
                    "DELETE /v3/admin/cs/config/batch",
                    "GET /v3/admin/cs/capacity",
                    "GET /v3/client/ai/capabilities",
                    "PUT /v3/client/ai/mcp/endpoints/heartbeat",
                    "GET /v3/console/core/namespace/list",
                    "GET /v3/console/core/namespace/exist",
                    "GET /v3/console/ns/service/selector/types",
                    "GET /v3/console/ns/instance/search",
                    "GET /v3/console/ops/events",
                    "GET /v3/console/ops/overview",
                    "GET /v3/console/ops/overview/trends",
                    "GET /v3/console/ops/overview/changes",
                    "GET /v3/console/ops/cluster",
                    "POST /v3/console/ops/config/import",
                    "POST /v3/console/ops/config/clone",
                    "POST /v3/console/ops/config/clone/preview",
                    "POST /v3/console/ops/config/remove",
                    "GET /v3/admin/ops/config/sync", // only readable configurations
                    "POST /v3/admin/ops/config/sync",
                    "GET /v3/console/ops/config/version",
                    "GET /v3/console/ops/service/troubled",
                    "GET /v3/console/ops/rights",
                    "GET /v3/console/ops/storage",
                    "GET /v3/console/cs/config/export2",
                    "POST /v3/console/cs/config/import",
                    "POST /v3/console/cs/config/clone",
                    "DELETE /v3/console/cs/config/batchDelete");

    /** The same below {@code /v3/admin/ops} and {@code /v3/console/ops}. */
    private static final List<String> OPS_FOR_EVERY_USER =
            List.of(
                    "GET /namespace/protection",
                    "GET /namespace/syntax-check",
                    "POST /config/import/preview",
                    "GET /request/list",
                    "POST /request",
                    "POST /request/check",
                    "POST /request/import/check",
                    "PUT /request",
                    "POST /request/import");

    private static final List<Access> OPEN = List.of(Access.ANYONE, Access.NEIGHBOUR);

    private final RunningNode node;

    AccessTest() throws Exception {
        node = new RunningNode(Settings.standard().with(SettingKeys.AUTH_CLIENTS, true));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void refusesCallsWithoutALogin() throws Exception {
        List<String> open = new ArrayList<>();
        for (Operation operation : guarded()) {
            if (call(operation) != 403) {
                open.add(operation.method() + " " + operation.path());
            }
        }
        assertThat(open).isEmpty();
    }

    @Test
    void letsOnlyAdministratorsRemoveTheUnconfirmedInstancesOfAllServices() throws Exception {
        String admin = node.admin();
        String writer = node.user(admin, "ann", "dev:*:*", "rw");
        String reader = node.user(admin, "bob", "dev:*:*", "r");
        String all = "/v3/admin/ops/instance/unconfirmed";
        String one = all + "?namespaceId=dev&serviceName=orders";

        assertThat(node.status("GET", one, "accessToken", reader)).isEqualTo(200);
        assertThat(node.status("DELETE", one, "accessToken", reader)).isEqualTo(403);
        assertThat(node.status("DELETE", one, "accessToken", writer)).isEqualTo(200);
        assertThat(node.status("DELETE", all, "accessToken", writer)).isEqualTo(403);
        assertThat(node.status("DELETE", all, "accessToken", admin)).isEqualTo(200);
        for (String partial : List.of("?serviceName=", "?groupName=G", "?namespaceId=public")) {
            assertThat(node.status("DELETE", all + partial, "accessToken", admin))
                    .as(partial)
                    .isEqualTo(400);
        }
    }

    /** A user without rights gets nothing but what is for every user. */
    @Test
    void refusesUsersWithoutRights() throws Exception {
        String admin = node.admin();
        String user = node.user(admin, "ann", "elsewhere:*:*", "rw");
        String changes = "{\"changes\":[{\"dataId\":\"d\",\"content\":\"c\"}]}";
        node.ask("POST", "/v3/admin/ops/request", changes, "accessToken", admin);
        List<String> open = new ArrayList<>();
        List<String> messages = new ArrayList<>();
        for (Operation operation : guarded()) {
            int status = call(operation, "accessToken", user, "X-Nacos-Client-Id", "c");
            if (status != 403) {
                open.add(operation.method() + " " + operation.path());
            }
            if (status == 400) {
                messages.add(
                        node.ask(operation.method(), path(operation), "", "accessToken", user)
                                .body());
            }
        }
        List<String> expected = new ArrayList<>(FOR_EVERY_USER);
        for (String api : List.of(" /v3/admin/ops", " /v3/console/ops")) {
            OPS_FOR_EVERY_USER.forEach(call -> expected.add(call.replace(" ", api)));
        }
        for (String api : List.of(" /v3/admin/ai", " /v3/console/ai")) {
            // The upload has no file here, and the other two calls are not supported.
            Stream.of("POST /skills/upload", "POST /skills/draft", "PUT /skills/draft")
                    .forEach(call -> expected.add(call.replace(" ", api)));
        }
        assertThat(open)
                .as(() -> String.join("\n", messages))
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void findsAnAddressOnlyInServicesThatTheUserMayRead() throws Exception {
        String admin = node.admin();
        for (String namespace : List.of("open", "closed")) {
            node.ask(
                    "POST",
                    "/v1/ns/instance",
                    "serviceName=s&ip=127.0.0.1&port=80&namespaceId=" + namespace,
                    "accessToken",
                    admin);
            String gone =
                    "?serviceName=gone-"
                            + namespace
                            + "&ip=127.0.0.1&port=80&namespaceId="
                            + namespace;
            node.ask("POST", "/v1/ns/instance" + gone, "", "accessToken", admin);
            node.ask("DELETE", "/v1/ns/instance" + gone, "", "accessToken", admin);
        }
        String search = "/v3/admin/ns/instance/search?address=127.0.0.1:80";
        String user = node.user(admin, "ann", "open:*:*", "r");

        assertThat(node.ask("GET", search, "", "accessToken", admin).body())
                .contains("\"open", "\"closed", "gone-closed");
        assertThat(node.ask("GET", search, "", "accessToken", user).body())
                .contains("open", "gone-open")
                .doesNotContain("closed");
    }

    private List<Operation> guarded() {
        return node.assembly().operations().stream()
                .filter(one -> !OPEN.contains(one.variants().getLast().access()))
                .toList();
    }

    private int call(Operation operation, String... headers) throws Exception {
        return node.status(operation.method(), path(operation), headers);
    }

    private static String path(Operation operation) {
        String path = operation.path().replace("*", "G%40%40s");
        boolean needsVersion = path.matches(".*/ai/.*/(publish|label|version)");
        return path + "?" + PARAMETERS + (needsVersion ? "&version=1" : "");
    }
}
