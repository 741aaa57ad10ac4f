package dev.pharos.server.api.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.LocalNode;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.bootstrap.node.NodeHttp;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.Settings;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves configurations between namespaces through archives, with each policy for conflicts. */
final class ConfigTransferTest {
    private static final String API = "/nacos/v3/admin/cs/config";

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final NodeHttp http = new NodeHttp();
    private final NodeAssembly node;

    ConfigTransferTest() throws Exception {
        node = LocalNode.start(runtime, Settings.standard(), InMemoryStorage.components());
        for (String dataId : List.of("a", "b", "c")) {
            publish(API + "?groupName=G&content=new&dataId=" + dataId);
        }
        call("POST", "/nacos/v3/admin/core/namespace?namespaceId=n&namespaceName=n");
        publish(API + "?groupName=G&content=old&namespaceId=n&dataId=b");
    }

    @AfterEach
    void close() {
        node.close();
        http.close();
        runtime.close();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            textBlock =
                    """
                    ABORT,     `"succCount":1,"skipCount":1`, new, old, ``
                    SKIP,      `"succCount":2,"skipCount":1`, new, old, new
                    OVERWRITE, `"succCount":3,"skipCount":0`, new, new, new
                    """)
    void importFollowsThePolicy(String policy, String counts, String a, String b, String c)
            throws Exception {
        HttpResponse<byte[]> archive = call("GET", API + "/export?groupName=G");
        assertThat(archive.headers().firstValue("Content-Disposition").orElseThrow())
                .matches("attachment;filename=nacos_config_export_\\d{14}\\.zip");

        String response = upload(API + "/import?namespaceId=n&policy=" + policy, archive.body());

        assertThat(response).startsWith("{\"code\":0,").contains(counts);
        assertThat(List.of(content("a"), content("b"), content("c"))).containsExactly(a, b, c);
    }

    @Test
    void refusesAnUnknownPolicyAndNamespace() throws Exception {
        byte[] archive = call("GET", API + "/export?groupName=G").body();
        assertThat(upload(API + "/import?policy=FORCE", archive))
                .contains("policy: FORCE (expected: ABORT, SKIP or OVERWRITE)");
        assertThat(upload(API + "/import?namespaceId=other", archive)).contains("\"code\":22001");
    }

    @Test
    void exportThenImportKeepsAllMetadataAndNamesGrayReleases() throws Exception {
        publish(
                API
                        + "?groupName=M&dataId=cipher-m&content=x&type=toml&appName=shop"
                        + "&desc=d&use=u&effect=e&schema=s&encryptedDataKey=k&configTags=eu,+shop");
        publish(API + "?groupName=M&dataId=cipher-m&content=gray&tag=blue");
        publish(API + "?groupName=M&dataId=only&content=gray&tag=red");
        HttpResponse<byte[]> archive = call("GET", API + "/export?groupName=M");
        assertThat(archive.headers().firstValue("Gray-Releases-Left-Out")).contains("2");
        assertThat(new String(archive.body(), UTF_8))
                .contains("M/cipher-m (tag_blue)", "M/only (tag_red)");

        assertThat(upload(API + "/import?namespaceId=n", archive.body())).contains("\"success\"");
        String[] all = {
            "\"type\":\"toml\"",
            "\"appName\":\"shop\"",
            "\"desc\":\"d\"",
            "\"use\":\"u\"",
            "\"effect\":\"e\"",
            "\"schema\":\"s\"",
            "\"configTags\":\"eu,shop\""
        };
        String details = "/nacos/v1/cs/configs?show=all&tenant=n&group=M&dataId=cipher-m";
        assertThat(text(details)).contains(all).contains("\"encryptedDataKey\":\"k\"");

        upload(API + "/import?namespaceId=n&policy=OVERWRITE", zip("M/cipher-m"));
        assertThat(text(details))
                .contains(all)
                .contains("\"content\":\"zipped\"", "\"encryptedDataKey\":\"\"");

        publish(API + "?groupName=M&dataId=cipher-m&content=bare&namespaceId=bare&type=toml");
        upload(
                API + "/import?namespaceId=n&policy=OVERWRITE",
                call("GET", API + "/export?namespaceId=bare").body());
        assertThat(text(details)).contains(all).contains("\"content\":\"bare\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                API + "/import?namespaceId=n",
                "/nacos/v1/cs/configs?import=true&namespace=n"
            })
    void namesEachFileThatWasNotStored(String path) throws Exception {
        assertThat(upload(path + "&policy=SKIP", zip("G/a", "G/b", "G/a copy", "notes")))
                .doesNotContainIgnoringCase("success")
                .contains(
                        "1 stored, 3 not stored",
                        "{\"dataId\":\"b\",\"group\":\"G\",\"reason\":\"it exists already\"}",
                        "{\"dataId\":\"a copy\",\"group\":\"G\",\"reason\":\"dataId: a copy"
                                + " (expected:",
                        "{\"itemName\":\"notes\",\"reason\":\"its name is not GROUP/DATA_ID\"}");
    }

    @Test
    void cloneNamesWhatItLeavesOut() throws Exception {
        publish(API + "?groupName=G&dataId=a&content=gray&tag=blue");
        String selection =
                "[{\"configId\":1},{\"configId\":99},"
                        + "{\"configId\":2,\"targetDataId\":\"c\"},{\"configId\":3}]";
        var request =
                NodeHttp.asOperator(
                        NodeHttp.request(
                                node.httpPort(), "POST", API + "/clone?namespaceId=n", selection));
        assertThat(http.send(request).body())
                .contains(
                        "1 stored, 3 not stored",
                        "no configuration has this id",
                        "another configuration in this import has the same name",
                        "its gray release tag_blue was left out");
    }

    private static byte[] zip(String... names) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : names) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write("zipped".getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private String text(String path) throws Exception {
        return new String(call("GET", path).body(), UTF_8);
    }

    private String content(String dataId) throws Exception {
        byte[] body = call("GET", "/nacos/v1/cs/configs?group=G&tenant=n&dataId=" + dataId).body();
        String text = new String(body, UTF_8);
        return text.startsWith("config data not exist") ? "" : text;
    }

    private void publish(String path) throws Exception {
        assertThat(new String(call("POST", path).body(), UTF_8)).contains("\"data\":true");
    }

    private String upload(String path, byte[] archive) throws Exception {
        return http.send(NodeHttp.asOperator(NodeHttp.upload(node.httpPort(), path, archive)))
                .body();
    }

    private HttpResponse<byte[]> call(String method, String path) throws Exception {
        return http.send(
                NodeHttp.asOperator(NodeHttp.request(node.httpPort(), method, path)),
                BodyHandlers.ofByteArray());
    }
}
