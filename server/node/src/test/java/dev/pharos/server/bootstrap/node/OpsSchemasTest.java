package dev.pharos.server.bootstrap.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.endpoint.OpenApi;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Uses every operation below {@code /ops}, and compares the JSON with the OpenAPI document. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OpsSchemasTest {
    /** The operations that this test never sees succeed. Give the reason for each entry. */
    private static final Set<String> UNTESTED_OPERATIONS =
            Set.of(
                    // This operation needs a client with a held content. ConfigRecoveryTest calls
                    // it.
                    "GET /config/recovery/content");

    /** The schemas that no response in this test contains. */
    private static final Set<String> UNTESTED_SCHEMAS =
            Set.of(
                    // These schemas need a cluster with a failed node.
                    "Refusal",
                    "SilentLink",
                    // These schemas need measurements that a node takes only after a while.
                    "InstanceLoss",
                    "PushSample",
                    // These schemas need clients that are lost together. The tests of the console
                    // and of the command line use them.
                    "Unconfirmed",
                    "UnconfirmedCount",
                    // These schemas need clients with held contents. The tests of the console and
                    // of
                    // the command line use them.
                    "HeldConfig",
                    "CachedVersion",
                    "CachedContent",
                    "RecoveryRequest",
                    // A slow reader gets only the last event of an import.
                    "ImportProgress");

    private static final Pattern OPS = Pattern.compile("/v3/(?:admin|console)/ops(/.*)");
    private static final Pattern REFERENCE = Pattern.compile("#/components/schemas/(\\w+)");
    private static final String CONSOLE = "/nacos/v3/console/ops";
    private static final String ADMIN = "/nacos/v3/admin/ops";
    private static final String JSON = "application/json";
    private static final String CONFIG = "groupName=G&dataId=app.yaml";

    private final NodeHttp http = new NodeHttp();
    private final Map<String, JsonObject> operations = new TreeMap<>();
    private final Set<String> succeeded = new TreeSet<>();
    private final List<String> problems = new ArrayList<>();
    private final RunningNode node;
    private final RunningNode other;
    private final String admin;
    private final JsonObject document;
    private final JsonObject schemas;
    private final SchemaChecker checker;

    OpsSchemasTest(@TempDir Path folder) throws Exception {
        Path keys = Files.writeString(folder.resolve("keys"), KeyFile.newKey());
        node =
                new RunningNode(
                        Settings.standard()
                                .with(SettingKeys.AUTH_REPORT_ONLY, true)
                                .with(SettingKeys.WEBHOOK_NETWORKS, "127.0.0.0/8")
                                .with(SettingKeys.ENCRYPTION_KEY_FILE, keys.toString()));
        other = new RunningNode(Settings.standard().with(SettingKeys.AUTH_ADMIN, false));
        admin = node.admin();
        document = Json.parse(OpenApi.document(node.assembly().operations(), "", ""));
        schemas = at(document, "components", "schemas");
        checker = new SchemaChecker(schemas);
        for (String path : at(document, "paths").names()) {
            Matcher ops = OPS.matcher(path);
            if (ops.matches()) {
                JsonObject item = at(document, "paths", path);
                for (String method : item.names()) {
                    String name = method.toUpperCase(Locale.ROOT) + " " + ops.group(1);
                    operations.put(name, at(item, method));
                }
            }
        }
    }

    @AfterAll
    void stop() {
        http.close();
        node.close();
        other.close();
    }

    @Test
    void everyOperationHasSchemas() {
        assertThat(operations).hasSizeGreaterThan(50);
        operations.forEach(
                (name, operation) -> {
                    assertThat(at(operation, "responses", "200").names())
                            .as("%s must declare its response", name)
                            .contains("content");
                    assertThat(operation.object("requestBody").map(JsonObject::json).orElse(""))
                            .as("%s must declare its body", name)
                            .doesNotContain(":{}");
                });
    }

    @Test
    void checkerFindsEachKindOfMismatch() {
        JsonObject lock = Json.parse("{\"type\": \"OTHER\", \"waiters\": 0.5, \"more\": 1}");

        assertThat(new SchemaChecker(schemas).problems("lock", lock, at(schemas, "Lock")))
                .containsExactly(
                        "lock.key is missing",
                        "lock.type has the undeclared value OTHER",
                        "lock.waiters has the type number instead of integer",
                        "lock.more is not declared");
    }

    @Test
    void responsesMatchTheirSchemas() throws Exception {
        try (RpcProbe client = RpcProbe.to(node.assembly().grpcPort())) {
            useConfigurations();
            connect(client);
            useGrayReleases();
            useArchives();
            useRequests();
            useRecovery();
            useServices();
            useWebhooks();
            useLinks();
            useSkillsAndPrompts();
            readOverviews();
            useEncryption();
            provokeErrors();
        }

        assertThat(problems).isEmpty();
        assertThat(operations.keySet().stream().filter(one -> !succeeded.contains(one)))
                .as("the operations that never succeeded")
                .containsExactlyInAnyOrderElementsOf(UNTESTED_OPERATIONS);
        Set<String> unseen = new TreeSet<>();
        REFERENCE.matcher(document.json()).results().forEach(one -> unseen.add(one.group(1)));
        unseen.removeAll(checker.matched());
        unseen.removeAll(UNTESTED_SCHEMAS);
        assertThat(unseen).as("the schemas that no response contained").isEmpty();
    }

    private void useConfigurations() throws Exception {
        prepare("/v3/console/core/namespace", "customNamespaceId=dev&namespaceName=dev");
        call("PATCH /config", CONFIG + "&content=a:+1&type=yaml");
        call("PATCH /config", CONFIG + "&content=a:+2&desc=d&configTags=t");
        call("PATCH /config", CONFIG + "&namespaceId=dev&content=a:+3");
        prepare("/v1/cs/configs", "group=G&dataId=gone&content=x");
        node.ask("DELETE", "/v1/cs/configs?group=G&dataId=gone", "");
        call("GET /config/list", "");
        call("GET /config/deleted", "");
        JsonObject versions = at(call("GET /config/versions", CONFIG), "data");
        String row = versions.objects("pageItems").getLast().text("row", "");
        call("GET /config/version", CONFIG + "&row=" + row);
        call("GET /config/compare", "targetNamespaceId=dev");
        call("GET /config/search", "text=a");
        call("GET /config", CONFIG);
        String clone = "dataId=clone&ids=" + idOf("app.yaml");
        call("POST /config/clone/preview", clone);
        call("POST /config/clone", clone);
        call("POST /config/remove", "ids=" + idOf("clone"));
        String synced =
                """
                {"configs": [{"groupName": "G", "dataId": "a", "md5": "secret",
                  "request": 0, "version": 1}]}""";
        callWithJson("POST /config/sync", "", synced);
        call("GET /config/sync", "");
    }

    private String idOf(String dataId) throws Exception {
        JsonObject found = at(call("GET /config/list", "dataId=" + dataId), "data");
        return found.objects("pageItems").getFirst().text("id", "");
    }

    /** Connects a client that listens, registers, subscribes and holds a lock, without a login. */
    private void connect(RpcProbe client) throws Exception {
        client.setUp("{\"clientVersion\": \"test:1\", \"labels\": {\"AppName\": \"shop\"}}");
        Map.of(
                        "ConfigBatchListenRequest",
                        """
                        {"listen": true, "configListenContexts":
                          [{"group": "G", "dataId": "app.yaml", "md5": "old"}]}\
                        """,
                        "InstanceRequest",
                        """
                        {"type": "registerInstance", "groupName": "DEFAULT_GROUP",
                         "serviceName": "shop", "instance": {"ip": "127.0.0.1", "port": 1}}\
                        """,
                        "SubscribeServiceRequest",
                        """
                        {"subscribe": true, "groupName": "DEFAULT_GROUP", "serviceName": "db"}\
                        """,
                        "LockOperationRequest",
                        """
                        {"lockOperationEnum": "ACQUIRE", "lockInstance":
                          {"key": "job", "lockType": "NACOS_LOCK", "expiredTime": 600000}}\
                        """)
                .forEach(
                        (type, json) ->
                                assertThat(RpcProbe.json(client.ask(type, json)))
                                        .contains("\"resultCode\":200"));
        call("GET /clients", "");
        awaitText("GET /service/dependencies", "serviceName=db", "shop");
        awaitText("GET /service/dependencies", "serviceName=shop", "db");
        // This client confirms no push. It answers no pings either, so the node drops it later.
        awaitText("GET /overview", "", "\"slow\":[{");
        call("GET /config/listeners", CONFIG);
        call("GET /config/delivery", CONFIG);
        call("GET /config/rollback", CONFIG + "&to=2020-01-01T00:00:00Z");
        long modified =
                at(call("GET /config/versions", CONFIG), "data")
                        .objects("pageItems")
                        .getFirst()
                        .number("at", 0);
        call("GET /config/rollback", CONFIG + "&to=" + Instant.ofEpochMilli(modified));
        call("GET /lock/list", "");
        call("GET /login-report", "");
        call("DELETE /login-report", "");
    }

    private void useGrayReleases() throws Exception {
        call("PUT /config/gray", CONFIG + "&percent=10&content=a:+4");
        prepare("/v1/cs/configs", "group=G&dataId=app.yaml&tag=blue&content=a:+5");
        call("GET /config/gray", CONFIG);
        try (RpcProbe client = RpcProbe.to(node.assembly().grpcPort())) {
            call("PUT /config/gray", CONFIG + "&percent=100");
            client.setUp("{}");
            client.ask("ConfigQueryRequest", "{\"group\": \"G\", \"dataId\": \"app.yaml\"}");
        }
        await().untilAsserted(
                        () ->
                                assertThat(
                                                call("GET /config/effect", CONFIG)
                                                        .object("data")
                                                        .orElseThrow()
                                                        .objects("versions"))
                                        .anyMatch(
                                                one ->
                                                        one.object("effect")
                                                                        .orElseThrow()
                                                                        .number("missing", 0)
                                                                > 0));
        call("GET /config/delivery", CONFIG);
        call("GET /config/grays", "");
        call("POST /config/gray/promote", CONFIG);
        call("DELETE /config/gray", CONFIG + "&name=tag_blue");
        call("GET /config/versions", CONFIG);
    }

    private void useArchives() throws Exception {
        byte[] zip = zip("G/app.yaml", "G/new.yaml", "G/.DS_Store", "stray");
        open("GET /config/export");
        check("POST /config/import/preview", upload("/config/import/preview?policy=SKIP", zip));
        check("POST /config/import/preview", upload("/config/import/preview", new byte[1]));
        check("POST /request/import/check", upload("/request/import/check?policy=SKIP", zip));
        check("POST /request/import", upload("/request/import?policy=SKIP", zip));
        HttpResponse<String> events = upload("/config/import?policy=SKIP", zip);
        checkMediaType("POST /config/import", events);
        JsonObject content = at(operation("POST /config/import"), "responses", "200", "content");
        for (String event : events.body().replace("data: ", "").strip().split("\n\n", -1)) {
            JsonObject schema = at(content, "text/event-stream", "schema");
            problems.addAll(checker.problems("ImportEvent", Json.parse(event), schema));
        }
    }

    /** These paths are not below {@code /ops}, but the console uses their schemas too. */
    private void useSkillsAndPrompts() throws Exception {
        String api = "/v3/console/ai";
        String main = "---\nname: a\ndescription: d\n---\n";
        ByteArrayOutputStream skill = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(skill)) {
            for (String name : List.of("SKILL.md", "other.md")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(main.getBytes(UTF_8));
            }
        }
        node.upload(admin, api + "/skills/upload", skill.toByteArray());
        prepare(api + "/prompt", "promptKey=a&template=t&variables=[{\"name\":\"v\"}]");
        for (String end :
                List.of(
                        "/skills",
                        "/skills/list",
                        "/skills/version",
                        "/prompt/list",
                        "/prompt/governance",
                        "/prompt/versions",
                        "/prompt/version")) {
            String query = "?skillName=a&promptKey=a&version=0.0.1&accessToken=" + admin;
            compare(
                    end,
                    node.ask("GET", api + end + query, "").body(),
                    at(document, "paths", api + end, "get", "responses", "200"));
        }
    }

    private void useRequests() throws Exception {
        String reviewer = node.user(admin, "reviewer", "dev:*:*", "rw");
        call("PUT /namespace/protection", "namespaceId=dev&color=red&exemptRoles=r-reviewer");
        call("GET /namespace/protection", "");
        String edits =
                """
                {"note": "n", "changes": [{"groupName": "G", "dataId": "app.yaml", "content": "b"},
                  {"dataId": "broken.json", "type": "json", "content": "{"}]}\
                """;
        callWithJson("POST /request/check", "namespaceId=dev&force=true", edits);
        JsonObject created = callWithJson("POST /request", "namespaceId=dev&force=true", edits);
        String id = "id=" + at(created, "data").text("id", "");
        call("POST /request/comment", id + "&text=why&place=G/app.yaml:1");
        callAs(reviewer, "POST /request/reject", id + "&text=no");
        JsonObject revised = callWithJson("PUT /request", id + "&force=true", edits);
        String revision = "&revision=" + at(revised, "data").text("revision", "");
        callAs(reviewer, "POST /request/approve", id + revision);
        call("PUT /request/gray", id + "&percent=50");
        call("DELETE /request/gray", id);
        call("POST /request/publish", id);
        call("GET /request/delivery", id);
        call("GET /request", id);
        JsonObject opposite = at(call("POST /request/rollback", id), "data");
        call("POST /request/withdraw", "id=" + opposite.text("id", ""));
        call("GET /request/list", "");
        callAs(reviewer, "GET /rights", "");
        callAs(reviewer, "GET /storage", "");
        call("DELETE /namespace/protection", "namespaceId=dev");
        JsonObject unchanged =
                callWithJson("POST /request", "namespaceId=dev&publish=true&force=true", edits);
        assertThat(unchanged.has("data")).isFalse();
        call("PUT /namespace/syntax-check", "namespaceId=dev");
        call("GET /namespace/syntax-check", "");
        call("DELETE /namespace/syntax-check", "namespaceId=dev");
    }

    private void useServices() throws Exception {
        String stored = "serviceName=db&ip=127.0.0.1&port=" + other.assembly().httpPort();
        prepare("/v1/ns/instance", stored + "&ephemeral=false");
        prepare("/v1/ns/instance", "serviceName=web&ip=127.0.0.1&port=2&enabled=false");
        call("PATCH /instance", stored + "&weight=2&enabled=true&metadata=a%3D1");
        awaitText("GET /instance/list", "serviceName=db", "lastCheck");
        call("GET /instance/list", "serviceName=web");
        call("GET /instance/list", "serviceName=shop");
        call("GET /instance/unconfirmed", "serviceName=shop");
        call("GET /service/unconfirmed", "");
        call("DELETE /instance/unconfirmed", "");
        call("GET /service/list", "");
        call("GET /service/troubled", "");

        call("DELETE /instance/override", stored);
        call("DELETE /instance", stored);
        call("POST /instance", stored);
    }

    private void useRecovery() throws Exception {
        String configs = "{\"configs\": [{\"groupName\": \"G\", \"dataId\": \"a\"%s}]}";
        call("GET /config/recovery", "");
        callWithJson(
                "POST /config/recovery",
                "",
                configs.formatted(", \"md5\": \"1\", \"storedMd5\": \"\""));
        callWithJson("POST /config/recovery/discard", "", configs.formatted(""));
    }

    private void useWebhooks() throws Exception {
        call("POST /webhook", "name=chat&url=http://127.0.0.1:" + other.assembly().httpPort());
        call("PUT /webhook", "name=chat&format=SLACK&language=ZH&secret=&namespaces=dev");
        call("POST /webhook/test", "name=chat");
        call("GET /webhook", "");
        call("DELETE /webhook", "name=chat");
    }

    private void useLinks() throws Exception {
        other.ask("POST", "/v1/cs/configs", "group=G&dataId=app.yaml&content=other");
        String link = "name=old&configurations=FROM&to=127.0.0.1:" + other.assembly().httpPort();
        call("POST /link/preview", link);
        call("POST /link", link);
        call("PUT /link", "name=old&graceSeconds=10");
        awaitText("GET /link", "", "\"canOverwrite\":true");
        // The checklist appears after the link has also caught up with the instances.
        awaitText("GET /link", "name=old&clients=true", "\"checklist\":[{");
        call("POST /link/overwrite", "name=old&configurations=*");
        call("DELETE /link", "name=old");
        check("GET /link/identity", node.ask("GET", "/v3/admin/ops/link/identity", ""));
    }

    private void readOverviews() throws Exception {
        call("GET /overview", "");
        call("GET /overview/trends", "");
        call("GET /overview/changes", "");
        call("POST /user/import", "username=moved&passwordHash=$2a$10$" + "a".repeat(53));
        call("GET /audit", "");
        call("GET /audit", "since=2001-01-01T00:00:00Z");
        open("GET /events");
    }

    private void useEncryption() throws Exception {
        prepare("/v1/cs/configs", "group=G&dataId=cipher-aes-db&content=secret");
        awaitText("GET /cluster", "", "remedy");
        call("GET /encryption", "");
        call("GET /encryption", "local=true");
        call("PUT /encryption", "");
        call("DELETE /encryption", "");
    }

    private void provokeErrors() throws Exception {
        HttpRequest.Builder missing = request("GET /request", "id=999", "");
        JsonObject error = at(operation("GET /request"), "responses", "default");
        for (String errors : List.of("plain", "coded")) {
            HttpResponse<String> response =
                    http.send(
                            missing.copy().headers("accessToken", admin, "Pharos-Errors", errors));
            assertThat(response.statusCode()).isEqualTo(404);
            compare("error", response.body(), error);
        }
    }

    /** Creates data through one of Nacos' APIs. */
    private void prepare(String path, String form) throws Exception {
        HttpResponse<String> response = node.ask("POST", path, form, "accessToken", admin);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private void awaitText(String name, String query, String text) {
        await().until(() -> call(name, query).json(), json -> json.contains(text));
    }

    private JsonObject call(String name, String query) throws Exception {
        return callAs(admin, name, query);
    }

    private JsonObject callAs(String token, String name, String query) throws Exception {
        return check(name, http.send(request(name, query, "").header("accessToken", token)));
    }

    private JsonObject callWithJson(String name, String query, String body) throws Exception {
        compare(name + " body", body, at(operation(name), "requestBody"));
        return check(name, http.send(request(name, query, body).header("accessToken", admin)));
    }

    /** Calls an operation whose response is not JSON, and may have no end. */
    private void open(String name) throws Exception {
        HttpResponse<InputStream> response =
                http.send(
                        request(name, "", "").header("accessToken", admin),
                        BodyHandlers.ofInputStream());
        response.body().close();
        checkMediaType(name, response);
    }

    private HttpResponse<String> upload(String path, byte[] zip) throws Exception {
        return node.upload(admin, "/v3/console/ops" + path, zip);
    }

    private HttpRequest.Builder request(String name, String query, String body) {
        String[] parts = name.split(" ", 2);
        String path = (parts[1].equals("/config/sync") ? ADMIN : CONSOLE) + parts[1] + "?" + query;
        return NodeHttp.request(node.assembly().httpPort(), parts[0], path, body);
    }

    private JsonObject check(String name, HttpResponse<String> response) {
        checkMediaType(name, response);
        compare(name, response.body(), at(operation(name), "responses", "200"));
        return Json.parse(response.body());
    }

    private void checkMediaType(String name, HttpResponse<?> response) {
        assertThat(response.statusCode()).as("%s: %s", name, response.body()).isEqualTo(200);
        String type = response.headers().firstValue("Content-Type").orElse("");
        assertThat(at(operation(name), "responses", "200", "content").names())
                .as(name)
                .containsExactly(type.replaceFirst(";.*", ""));
        succeeded.add(name);
    }

    private void compare(String place, String json, JsonObject declared) {
        JsonObject schema = at(declared, "content", JSON, "schema");
        problems.addAll(checker.problems(place + " ", Json.parse(json), schema));
    }

    private JsonObject operation(String name) {
        return operations.getOrDefault(name, Json.parse("{}"));
    }

    private static JsonObject at(JsonObject root, String... names) {
        JsonObject found = root;
        for (String name : names) {
            found = found.object(name).orElseThrow(() -> new AssertionError("no field " + name));
        }
        return found;
    }

    private static byte[] zip(String... names) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write("z: 1".getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
