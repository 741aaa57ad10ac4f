package dev.pharos.server.cli.demo;

import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.process.TerminalLanguage;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Sends the requests of samples.json to the cluster of {@code bin/demo.sh}. */
final class DemoMain {
    private static final Duration READY_MAX = Duration.ofSeconds(60);
    private static final Duration RETRY = Duration.ofMillis(100);

    private DemoMain() {}

    /** Takes the data folder of one node. */
    public static void main(String[] arguments) {
        try (InputStream samples = DemoMain.class.getResourceAsStream("samples.json")) {
            NodeClient node = NodeCommand.localClient(Path.of(arguments[0]));
            for (JsonObject request :
                    Json.parseObjects(new String(samples.readAllBytes(), UTF_8))) {
                long end = System.nanoTime() + READY_MAX.toNanos();
                NodeClient.Response response = send(node, request);
                // The new cluster may not be ready yet.
                while (response.status() == HTTP_UNAVAILABLE && System.nanoTime() - end < 0) {
                    LockSupport.parkNanos(RETRY.toNanos());
                    response = send(node, request);
                }
                node.requireSuccess(response);
            }
        } catch (IOException e) {
            Phrase failure =
                    new Phrase("cannot store the sample data: {reason}")
                            .with("reason", Phrase.messageOf(e));
            new PrintWriter(System.err, true, UTF_8)
                    .println("pharos: " + TerminalLanguage.current().text(failure));
            System.exit(1);
        }
    }

    private static NodeClient.Response send(NodeClient node, JsonObject request)
            throws IOException {
        String method = request.text("method", "POST");
        String path = request.text("path", "");
        Map<String, String> form = request.textMap("form");
        if (request.has("zip")) {
            Forms.Upload upload = Forms.upload(zip(request.textMap("zip")));
            return node.change(method, path, form, upload.type(), upload.body());
        }
        Optional<JsonObject> json = request.object("json");
        return json.isPresent()
                ? node.change(
                        method, path, form, "application/json", json.get().json().getBytes(UTF_8))
                : node.change(method, path, form);
    }

    private static byte[] zip(Map<String, String> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}
