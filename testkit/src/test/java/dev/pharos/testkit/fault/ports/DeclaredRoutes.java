package dev.pharos.testkit.fault.ports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.fault.ports.Callers.Traffic;
import dev.pharos.testkit.model.Zips;
import dev.pharos.testkit.repository.Repository;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the routes with large responses. It takes all routes from the OpenAPI document, which is
 * generated from the declarations of the endpoints.
 */
record DeclaredRoutes(TestHttp http, String address) {
    private static final int CONTENT_BYTES = 4 << 20;
    private static final int CALLERS = 80;
    private static final String NAME = "large";

    /** Stores a large object of each kind. */
    void prepare() throws Exception {
        String text = "a".repeat(CONTENT_BYTES);
        String config = "group=g&dataId=large&content=" + text;
        for (String form : List.of(config, config + "b", config + "&tag=gray")) {
            post("/v1/cs/configs", Forms.TYPE, form.getBytes(UTF_8));
        }
        post(
                "/v3/admin/ops/request",
                "application/json",
                json("{'changes':[{'groupName':'g','dataId':'large','content':'%sc'}]}", text));
        post("/v3/admin/ai/prompt", Forms.TYPE, json("promptKey=large&template=%s", text));
        post(
                "/v3/admin/ai/mcp",
                Forms.TYPE,
                json(
                        "serverSpecification={'name':'large','version':'0.0.1'}"
                                + "&toolSpecification={'tools':[{'name':'t',"
                                + "'description':'%s'}]}",
                        text));
        post(
                "/v3/admin/ai/a2a",
                Forms.TYPE,
                json(
                        "agentCard={'name':'large','version':'0.0.1',"
                                + "'url':'http://127.0.0.1','preferredTransport':'JSONRPC',"
                                + "'protocolVersion':'0.3.0','documentationUrl':'%s'}",
                        text));
        var zip =
                Forms.upload(
                        Zips.of(
                                Map.of(
                                        "SKILL.md",
                                        "---\nname: large\ndescription: d\n---\n" + text)));
        post("/v3/admin/ai/skills/upload", zip.type(), zip.body());
        post("/v3/admin/ai/skills/submit?skillName=large", Forms.TYPE, new byte[0]);
    }

    private static byte[] json(String template, String text) {
        return template.replace('\'', '"').replace("%s", text).getBytes(UTF_8);
    }

    /**
     * Returns traffic for each GET route with a large response: many callers ask at once, and do
     * not read.
     */
    List<Traffic> withLargeResponses() throws Exception {
        JsonObject paths =
                Json.parseWhole(Files.readAllBytes(Repository.top().resolve("docs/openapi.json")))
                        .object("paths")
                        .orElseThrow();
        Map<String, String> values = values();
        List<Traffic> all = new ArrayList<>();
        for (String path : paths.names()) {
            Optional<JsonObject> get = paths.object(path).flatMap(one -> one.object("get"));
            // One endpoint serves both the path of the console and the path for scripts.
            boolean isTwin =
                    path.startsWith("/v3/console/")
                            && paths.has(path.replace("/console/", "/admin/"));
            if (get.isEmpty()
                    || isTwin
                    || path.contains("{")
                    || get.get().json().contains("text/event-stream")) {
                continue;
            }
            String target =
                    path
                            + get.get().objects("parameters").stream()
                                    .map(one -> one.text("name", ""))
                                    .filter(values::containsKey)
                                    .map(
                                            name ->
                                                    name
                                                            + "="
                                                            + URLEncoder.encode(
                                                                    values.get(name), UTF_8))
                                    .collect(Collectors.joining("&", "?", ""));
            if (http.send(request(target)).body().length() >= CONTENT_BYTES) {
                all.add(
                        new Traffic(
                                "many readers of " + path, callers -> readAtOnce(callers, target)));
            }
        }
        return all;
    }

    private static void readAtOnce(Callers callers, String target) {
        List<Wire> wires = callers.connect(CALLERS);
        wires.forEach(
                wire -> wire.send(HttpTraffic.get("/nacos" + target, "identity: of-the-test\r\n")));
        wires.forEach(HttpTraffic::awaitAnswer);
    }

    /** Returns the values that select the large objects, by the name of their parameter. */
    private Map<String, String> values() throws Exception {
        String row =
                Json.parse(
                                http.send(
                                                request(
                                                        "/v1/cs/history?search=accurate"
                                                                + "&group=g&dataId=large"))
                                        .body())
                        .objects("pageItems")
                        .get(1)
                        .text("id", "");
        // The first configuration and the first change request of the node have the id 1.
        Map<String, String> values =
                new HashMap<>(
                        Map.of(
                                "group",
                                "g",
                                "groupName",
                                "g",
                                "nid",
                                row,
                                "row",
                                row,
                                "id",
                                "1",
                                "pageNo",
                                "1",
                                "pageSize",
                                "10",
                                "version",
                                "0.0.1",
                                "namespaceId",
                                "public"));
        List.of("dataId", "name", "skillName", "promptKey", "mcpName", "agentName")
                .forEach(name -> values.put(name, NAME));
        return values;
    }

    private void post(String path, String type, byte[] body) throws Exception {
        var response =
                http.send(
                        request(path)
                                .header("Content-Type", type)
                                .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
        assertThat(response.statusCode()).as(path + ": " + response.body()).isEqualTo(200);
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create("http://" + address + "/nacos" + target))
                .header("identity", "of-the-test");
    }
}
