package dev.pharos.testkit.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Tools;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A Prometheus server with the shipped settings and rules, for other nodes and shorter intervals.
 */
final class Prometheus implements AutoCloseable {
    static final Path SHIPPED = Repository.top().resolve("deploy/monitoring");

    private final String address = "127.0.0.1:" + FreePorts.forNode();
    private final TestHttp http = new TestHttp();
    private final Process process;

    Prometheus(Path folder, List<String> nodes) throws IOException {
        Tools.require("prometheus");
        Files.copy(SHIPPED.resolve("alerts.yml"), folder.resolve("alerts.yml"));
        Files.writeString(
                folder.resolve("prometheus.yml"),
                Files.readString(SHIPPED.resolve("prometheus.yml"))
                        .replace("15s", "3s")
                        .replaceFirst("targets: .*", "targets: " + nodes));
        this.process =
                new ProcessBuilder(
                                "prometheus",
                                "--config.file=prometheus.yml",
                                "--storage.tsdb.path=series",
                                "--web.listen-address=" + address)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("prometheus.log").toFile())
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        await("Prometheus")
                .failFast(() -> !process.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> get("/-/ready").statusCode(), seen -> seen == 200);
    }

    /** Returns the condition of each alert, by its name. */
    static Map<String, String> alerts() throws IOException {
        return Document.read(SHIPPED.resolve("alerts.yml")).items("groups").stream()
                .flatMap(group -> group.items("rules").stream())
                .collect(Collectors.toMap(rule -> rule.text("alert"), rule -> rule.text("expr")));
    }

    /** Returns whether a query has a number as its result. Fails: when it is invalid. */
    boolean hasData(String query) throws IOException, InterruptedException {
        HttpResponse<String> response =
                get("/api/v1/query?query=" + URLEncoder.encode(query, UTF_8));
        assertThat(response.statusCode()).as("%s: %s", query, response.body()).isEqualTo(200);
        return Document.of(response.body()).items("data", "result").stream()
                .anyMatch(series -> !series.texts("value").getLast().equals("NaN"));
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return http.send(HttpRequest.newBuilder(URI.create("http://" + address + path)));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        http.close();
    }
}
