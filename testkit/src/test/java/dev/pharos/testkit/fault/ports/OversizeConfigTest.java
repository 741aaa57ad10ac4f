package dev.pharos.testkit.fault.ports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigValidator;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.machine.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests contents that are below {@code maxContent}, but too large for a gRPC message. */
final class OversizeConfigTest {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String REFUSAL = "bytes of the gRPC message";
    private static final int ROOM =
            ConfigValidator.CLIENTS_TAKE_BYTES - ConfigValidator.ENVELOPE_BYTES;

    /** The longest text that fits. This control character takes six bytes in JSON. */
    private static final String FITTING = "\1".repeat(ROOM / 6) + "a".repeat(ROOM % 6);

    private static final String OVERSIZE = FITTING + "a";

    private static final Map<String, String> IDENTITY =
            Map.of(
                    "pharos.auth.server-identity",
                    "true",
                    "nacos.core.auth.server.identity.key",
                    "identity",
                    "nacos.core.auth.server.identity.value",
                    "of-the-test");

    private final int port = FreePorts.forNode();

    @Test
    void refusesItOnEveryPath(@TempDir Path data) throws Exception {
        try (EmbeddedNode _ = EmbeddedNode.start(data, port, IDENTITY)) {
            String json =
                    "{\"changes\":[{\"dataId\":\"d\",\"content\":\"%s\"}]}"
                            .formatted(OVERSIZE.replace("\1", "\\u0001"));

            assertThat(publish(OVERSIZE)).contains(REFUSAL);
            assertThat(publish(OVERSIZE + "&tag=gray")).contains(REFUSAL);
            assertThat(publish("a&encryptedDataKey=" + FITTING)).contains(REFUSAL);
            assertThat(post("/v3/admin/ops/request", "application/json", json.getBytes(UTF_8)))
                    .contains(REFUSAL);
            assertThat(
                            post(
                                    "/v1/cs/configs?import=true&namespace=&policy=OVERWRITE",
                                    "multipart/form-data; boundary=edge",
                                    archive()))
                    .contains(REFUSAL);

            assertThat(publish(FITTING + "&type=properties")).isEqualTo("true");
            try (Wire wire = new Wire(port + 1000)) {
                String query =
                        "{\"dataId\":\"big.json\",\"group\":\"g\",\"requestId\":\"%s\"}"
                                .formatted(UUID.randomUUID());
                String response =
                        new GrpcWire(wire)
                                .openWindows()
                                .setUp()
                                .request(GrpcWire.message("ConfigQueryRequest", query))
                                .response();
                assertThat(response.length()).isBetween(ROOM, ConfigValidator.CLIENTS_TAKE_BYTES);
            }
        }
    }

    @Test
    void reportsOneThatIsStored(@TempDir Path data) throws Exception {
        var larger = Map.of("nacos.remote.server.grpc.sdk.max-inbound-message-size", "20MB");
        try (EmbeddedNode _ = EmbeddedNode.start(data, port, larger)) {
            assertThat(publish(OVERSIZE)).isEqualTo("true");
        }
        try (EmbeddedNode _ = EmbeddedNode.start(data, port, Map.of())) {
            await().untilAsserted(
                            () -> assertThat(doctor()).contains("config-too-large", "big.json"));

            assertThat(publish("small")).isEqualTo("true");

            await().untilAsserted(() -> assertThat(doctor()).doesNotContain("config-too-large"));
        }
    }

    private String doctor() {
        return Cli.run("doctor", "--data", OperatorLogin.dataFolder("127.0.0.1:" + port)).text();
    }

    private String publish(String content) throws Exception {
        String form = "dataId=big.json&group=g&content=" + content;
        return post("/v1/cs/configs", FORM, form.getBytes(UTF_8));
    }

    private String post(String path, String type, byte[] body) throws Exception {
        return TestHttp.sendOnce(
                        HttpRequest.newBuilder(uri(path))
                                .header("Content-Type", type)
                                .header("identity", "of-the-test")
                                .POST(BodyPublishers.ofByteArray(body)))
                .body();
    }

    private URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port + "/nacos" + path);
    }

    private static byte[] archive() throws IOException {
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        String head = "--edge\r\nContent-Disposition: form-data; name=file; filename=x\r\n\r\n";
        form.writeBytes(head.getBytes(UTF_8));
        ZipOutputStream zip = new ZipOutputStream(form);
        zip.putNextEntry(new ZipEntry("g/big.json"));
        zip.write(OVERSIZE.getBytes(UTF_8));
        zip.finish();
        form.writeBytes("\r\n--edge--\r\n".getBytes(UTF_8));
        return form.toByteArray();
    }
}
