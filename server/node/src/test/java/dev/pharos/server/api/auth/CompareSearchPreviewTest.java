package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares namespaces, searches them and previews imports over HTTP, with the users' rights. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CompareSearchPreviewTest {
    private static final String OPS = "/v3/console/ops/config/";

    private final RunningNode node;
    private final String admin;

    CompareSearchPreviewTest() throws Exception {
        node = new RunningNode(Settings.standard().with(SettingKeys.CONTENT_MAX, 1024L));
        admin = node.admin();
    }

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void comparesTwoNamespaces() throws Exception {
        publish("dev", "a-new", "1", "");
        publish("dev", "b-changed", "1", "");
        publish("prod", "b-changed", "2", "");
        publish("dev", "c-described", "1", "&desc=d&type=yaml");
        publish("prod", "c-described", "1", "");
        publish("dev", "d-same", "1", "&configTags=x,y");
        publish("prod", "d-same", "1", "&configTags=y,x");
        publish("prod", "e-old", "1", "");
        String compare = "compare?namespaceId=dev&targetNamespaceId=prod";

        JsonObject all = get(admin, compare);
        assertThat(rows(all, "pageItems", "dataId", "state", "metadataOnly"))
                .containsExactly(
                        "a-new missing false",
                        "b-changed different false",
                        "c-described different true",
                        "d-same same false",
                        "e-old extra false");
        JsonObject described = all.objects("pageItems").get(2);
        assertThat(described.texts("differences")).containsExactly("type", "desc");
        assertThat(described.object("source").orElseThrow().textMap())
                .containsEntry("type", "yaml")
                .containsEntry("md5", "c4ca4238a0b923820dcc509a6f75849b");

        JsonObject page = get(admin, compare + "&state=missing,different&pageSize=2&pageNo=2");
        assertThat(rows(page, "pageItems", "dataId")).containsExactly("c-described");
        assertThat(page.object("counts").orElseThrow().json())
                .isEqualTo("{\"missing\":1,\"extra\":1,\"different\":2,\"same\":1}");
        assertThat(rows(get(admin, compare + "&dataId=OLD"), "pageItems", "dataId"))
                .containsExactly("e-old");

        String ann = node.user(admin, "ann", "dev:*:*", "r");
        assertThat(ask(ann, compare).statusCode()).isEqualTo(403);
        post("/v3/auth/permission", "role=r-ann&resource=prod:G:config/d-*&action=r");
        assertThat(rows(get(ann, compare), "pageItems", "dataId", "state"))
                .containsExactly("d-same same");
    }

    @ParameterizedTest
    @CsvSource({
        "compare?targetNamespaceId=prdo, 404, prdo",
        "compare?namespaceId=dve&targetNamespaceId=public, 404, dve",
        "compare?targetNamespaceId=PUBLIC, 400, other than the source",
        "compare?targetNamespaceId=x&state=new, 400, missing",
        "search?text=a&namespaceId=prdo, 404, prdo",
        "search?text=a%0Ab, 400, one line",
        "search?text=, 400, text"
    })
    void refusesWithAReason(String path, int status, String reason) throws Exception {
        HttpResponse<String> answer = ask(admin, path);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(answer.body()).contains(reason);
    }

    @Test
    void searchesWhatTheUserMayRead() throws Exception {
        publish("s1", "nested", "größe:\n  # all\n  Max: 1\n", "");
        publish("s2", "flat", "a=1\nGRÖßE.MAX=2", "");
        publish("s2", "größe.max", "1", "");
        publish("s2", "secret", "größe.max", "&encryptedDataKey=k");
        String search = "search?text=" + URLEncoder.encode("größe.max", UTF_8);

        JsonObject all = get(admin, search);
        assertThat(rows(all, "pageItems", "namespaceId", "dataId", "inDataId", "lineCount"))
                .containsExactly("s1 nested false 1", "s2 flat false 1", "s2 größe.max true 0");
        assertThat(rows(all.objects("pageItems").getFirst(), "lines", "number", "text"))
                .containsExactly("3   Max: 1");
        assertThat(get(admin, search + "&pageSize=2").flag("hasMore", false)).isTrue();
        JsonObject last = get(admin, search + "&pageSize=1&pageNo=3");
        assertThat(rows(last, "pageItems", "dataId")).containsExactly("größe.max");
        assertThat(last.flag("hasMore", true)).isFalse();
        assertThat(get(admin, search + "&namespaceId=s2").objects("pageItems")).hasSize(2);

        String bob = node.user(admin, "bob", "s1:*:*", "r");
        JsonObject own = get(bob, search + "&pageSize=1");
        assertThat(rows(own, "pageItems", "dataId")).containsExactly("nested");
        assertThat(own.flag("hasMore", true)).isFalse();
        assertThat(ask(bob, search + "&namespaceId=s2").statusCode()).isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({
        "OVERWRITE, create refuse refuse overwrite unchanged create",
        "SKIP, create refuse refuse skip skip create"
    })
    void previewsWhatTheImportDoes(String policy, String actions) throws Exception {
        post("/v3/console/core/namespace", "namespaceName=n&customNamespaceId=" + policy);
        publish(policy, "changed", "old", "");
        publish(policy, "same", "1", "&desc=kept");
        String user = node.user(admin, policy, policy + ":G:*", "rw");
        byte[] zip =
                zip(
                        "G/first",
                        "G/bad name",
                        "H/denied",
                        "G/changed",
                        "G/same",
                        "G/last",
                        "G/large",
                        ".DS_Store");
        String query = "?namespaceId=" + policy + "&policy=" + policy;
        String compare = "compare?namespaceId=" + policy + "&targetNamespaceId=public";
        String before = get(admin, compare).json();

        JsonObject preview = upload(user, OPS + "import/preview" + query, zip);
        assertThat(String.join(" ", rows(preview, "items", "action"))).isEqualTo(actions);
        assertThat(get(admin, compare).json()).isEqualTo(before);

        JsonObject report = upload(user, "/v3/console/cs/config/import" + query, zip);
        assertThat(report.integer("succCount", -1))
                .isEqualTo(reasons(preview, "create", "overwrite", "unchanged").size());
        assertThat(rows(report, "failData", "dataId", "reason"))
                .containsExactlyInAnyOrderElementsOf(reasons(preview, "refuse", "stop"));
        assertThat(rows(report, "skipData", "dataId", "reason"))
                .isEqualTo(reasons(preview, "skip", "unreached"));
        for (String remarks : List.of("unrecognizedData", "ignoredData")) {
            assertThat(rows(preview, remarks, "itemName", "reason"))
                    .hasSize(1)
                    .isEqualTo(rows(report, remarks, "itemName", "reason"));
        }
    }

    @Test
    void aConfirmedImportWritesAllOrNothingBesideAPublication() throws Exception {
        byte[] zip = zip(IntStream.range(0, 300).mapToObj(i -> "G/" + i).toArray(String[]::new));
        for (int round = 0; round < 5; round++) {
            String id = "race" + round;
            post("/v3/console/core/namespace", "namespaceName=n&customNamespaceId=" + id);
            String query = "?policy=OVERWRITE&namespaceId=" + id;
            String digest = upload(admin, OPS + "import/preview" + query, zip).text("digest", "");
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                String path = "/v3/console/ops/config/import" + query + "&expectedDigest=" + digest;
                var imported = threads.submit(() -> node.upload(admin, path, zip).body());
                publish(id, "299", "of a colleague", "");

                assertThat(imported.get())
                        .containsAnyOf("\"succCount\":300", "nothing was written");
            }
        }
    }

    @Test
    void thePreviewNamesAContentThatTheSyntaxCheckRefuses() throws Exception {
        post("/v3/console/core/namespace", "namespaceName=n&customNamespaceId=strict");
        node.ask(
                "PUT",
                "/v3/admin/ops/namespace/syntax-check",
                "namespaceId=strict",
                "accessToken",
                admin);
        byte[] zip = zip("G/good.txt", "G/bad.xml");

        JsonObject preview = upload(admin, OPS + "import/preview?namespaceId=strict", zip);
        assertThat(preview.objects("items").getLast().text("reason", ""))
                .contains("checks the syntax");

        String path = "/v3/console/ops/config/import?namespaceId=strict&expectedDigest=";
        assertThat(node.upload(admin, path + preview.text("digest", ""), zip).body())
                .contains("\"succCount\":1", "checks the syntax");
    }

    @Test
    void anImportThatStopsWritesNothing() throws Exception {
        post("/v3/console/core/namespace", "namespaceName=n&customNamespaceId=stop");
        publish("stop", "second", "old", "");
        byte[] zip = zip("G/first", "G/second", "G/third");
        String compare = "compare?namespaceId=stop&targetNamespaceId=public";
        String before = get(admin, compare).json();

        JsonObject preview = upload(admin, OPS + "import/preview?namespaceId=stop", zip);
        assertThat(rows(preview, "items", "action"))
                .containsExactly("unreached", "stop", "unreached");

        assertThat(node.upload(admin, "/v3/console/ops/config/import?namespaceId=stop", zip).body())
                .contains("\"succCount\":0");
        assertThat(get(admin, compare).json()).isEqualTo(before);
    }

    @Test
    void anExportOfPharosClearsTheTagsThatItLacks() throws Exception {
        post("/v3/console/core/namespace", "namespaceName=n&customNamespaceId=bare");
        publish("bare", "a", "old", "");
        byte[] export =
                node.askForBytes(
                                "GET",
                                "/v3/console/ops/config/export?namespaceId=bare&accessToken="
                                        + admin,
                                "")
                        .body();
        publish("bare", "a", "new", "&configTags=later");

        node.upload(
                admin, "/v3/console/ops/config/import?namespaceId=bare&policy=OVERWRITE", export);

        assertThat(ask(admin, "list?namespaceId=bare&configTags=later").body())
                .contains("\"totalCount\":0");
    }

    @Test
    void anExportOfNacosClearsNoTags() throws Exception {
        post("/v3/console/core/namespace", "namespaceName=n&customNamespaceId=tagged");
        publish("tagged", "a", "old", "&configTags=kept");
        ByteArrayOutputStream export = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(export)) {
            zip.putNextEntry(new ZipEntry("G/a"));
            zip.write('2');
            zip.putNextEntry(new ZipEntry(".metadata.yml"));
            zip.write("metadata: [{group: G, dataId: a, type: text}]".getBytes(UTF_8));
        }

        node.upload(
                admin,
                "/v3/console/ops/config/import?namespaceId=tagged&policy=OVERWRITE",
                export.toByteArray());

        assertThat(ask(admin, "list?namespaceId=tagged&configTags=kept&content=2").body())
                .contains("\"dataId\":\"a\"");
    }

    @Test
    void confirmsNoContentToAUserWhoMayOnlyWrite() throws Exception {
        post("/v3/console/core/namespace", "namespaceName=n&customNamespaceId=blind");
        publish("blind", "same", "1", "");
        String writer = node.user(admin, "writer", "blind:*:*", "w");
        String path = "/v3/admin/ops/config/import/preview?namespaceId=blind&policy=OVERWRITE";
        assertThat(rows(upload(admin, path, zip("G/same")), "items", "action"))
                .containsExactly("unchanged");
        assertThat(rows(upload(writer, path, zip("G/same")), "items", "action"))
                .containsExactly("overwrite");
    }

    @Test
    void previewsTheRefusalOfNamesThatOccurTwice() throws Exception {
        // One accent is composed and the other is not, as macOS writes it.
        byte[] zip = zip("G/caf\u00e9", "G/cafe\u0301");
        assertThat(rows(upload(admin, OPS + "import/preview", zip), "items", "action", "reason"))
                .hasSize(2)
                .containsOnly("refuse another configuration in this import has the same name");
    }

    private static List<String> reasons(JsonObject preview, String... actions) {
        return preview.objects("items").stream()
                .filter(item -> List.of(actions).contains(item.text("action", "")))
                .map(item -> item.text("dataId", "") + " " + item.text("reason", ""))
                .toList();
    }

    private static List<String> rows(JsonObject data, String list, String... members) {
        return data.objects(list).stream()
                .map(item -> Arrays.stream(members).map(item.textMap()::get).toList())
                .map(values -> String.join(" ", values))
                .toList();
    }

    private void publish(String namespace, String dataId, String text, String more)
            throws Exception {
        post(
                "/v3/admin/cs/config",
                "groupName=G&namespaceId=%s&dataId=%s&content=%s%s"
                        .formatted(
                                namespace,
                                URLEncoder.encode(dataId, UTF_8),
                                URLEncoder.encode(text, UTF_8),
                                more));
    }

    private void post(String path, String form) throws Exception {
        HttpResponse<String> answer = node.ask("POST", path, form, "accessToken", admin);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    private HttpResponse<String> ask(String token, String path) throws Exception {
        return node.ask("GET", OPS + path, "", "accessToken", token);
    }

    private JsonObject get(String token, String path) throws Exception {
        return data(ask(token, path));
    }

    private static JsonObject data(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.parse(answer.body()).object("data").orElseThrow();
    }

    private JsonObject upload(String token, String path, byte[] zip) throws Exception {
        return data(node.upload(token, path, zip));
    }

    /** Each file has the text 1, but one named large exceeds the limit. */
    private static byte[] zip(String... names) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write("1".repeat(name.endsWith("large") ? 2000 : 1).getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
