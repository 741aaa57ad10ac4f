package dev.pharos.server.bootstrap.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DataFolderStorage;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Metrics for Prometheus as a node serves them over HTTP. */
final class MetricsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String METRICS = "/actuator/prometheus";
    private static final Settings STANDARD = Settings.standard();

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final NodeHttp http = new NodeHttp();

    @AfterEach
    void close() {
        http.close();
        runtime.close();
    }

    @Test
    void countsRequestsServicesAndConfigurations() throws Exception {
        try (NodeAssembly node = start(STANDARD)) {
            String instance = "/nacos/v1/ns/instance?serviceName=s&port=80&ip=10.0.0.";
            call(node, "POST", instance + 1);
            call(node, "POST", instance + 2);
            call(node, "POST", "/nacos/v1/cs/configs?dataId=d&group=g&content=c");
            call(node, "GET", "/nacos/v1/cs/configs?dataId=d&group=g");
            call(node, "GET", "/nacos/v1/cs/configs?dataId=none&group=g");

            HttpResponse<String> answer = call(node, "GET", "/nacos" + METRICS);

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValue("Content-Type"))
                    .contains("text/plain;version=0.0.4;charset=utf-8");
            String ok = "{exception=\"None\",method=\"POST\",outcome=\"SUCCESS\",status=\"200\",";
            assertThat(answer.body().lines())
                    .contains(
                            "nacos_monitor{module=\"naming\",name=\"serviceCount\"} 1.0",
                            "nacos_monitor{module=\"naming\",name=\"ipCount\"} 2.0",
                            "nacos_naming_publisher{version=\"v1\"} 2.0",
                            "nacos_monitor{module=\"config\",name=\"configCount\"} 1.0",
                            "nacos_monitor{module=\"config\",name=\"publish\"} 1.0",
                            "nacos_monitor{module=\"config\",name=\"getConfig\"} 2.0",
                            "http_server_requests_seconds_count"
                                    + ok
                                    + "uri=\"/v1/ns/instance\"} 2",
                            "pharos_revision 1.0");
        }
    }

    @Test
    void countsWaitingLongPollsAndTheirNotifications() throws Exception {
        try (NodeAssembly node = start(STANDARD)) {
            // This configuration does not exist yet.
            String poll = "/nacos/v1/cs/configs/listener?Listening-Configs=d%02g%02%01";
            CompletableFuture<HttpResponse<String>> response =
                    http.sendAsync(
                            request(node, "POST", poll).header("Long-Pulling-Timeout", "300000"));
            await().untilAsserted(
                            () -> assertThat(metrics(node)).contains("name=\"longPolling\"} 1.0"));

            call(node, "POST", "/nacos/v1/cs/configs?dataId=d&group=g&content=c");

            assertThat(response.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).body())
                    .contains("d%02g");
            String[] counted = {
                "{module=\"config\",name=\"longPolling\"} 0.0",
                "count{module=\"config\",name=\"notifyRt\"} 1\n",
                "pharos_push_seconds_count{of=\"config\"} 1\n"
            };
            await().untilAsserted(() -> assertThat(metrics(node)).contains(counted));
        }
    }

    @Test
    void measuresDiskSyncsAndBatchesOfTheLog(@TempDir Path folder) throws Exception {
        RaftSettings raft = new ComponentSettings(STANDARD).raft(folder, "node");
        NodeComponents disk =
                InMemoryStorage.components(() -> DataFolderStorage.open(raft, Optional.empty()));
        try (NodeAssembly node = LocalNode.start(runtime, STANDARD, disk)) {
            call(node, "POST", "/nacos/v1/cs/configs?dataId=d&group=g&content=c");

            assertThat(metrics(node))
                    .containsPattern("\npharos_log_sync_seconds_count [1-9]")
                    .containsPattern("\npharos_log_batch_commands_count [1-9]");
        }
    }

    @Test
    void servesMetricsBelowTheContextPath() throws Exception {
        try (NodeAssembly node = start(STANDARD.with(SettingKeys.CONTEXT_PATH, "/"))) {
            call(node, "POST", "/v1/cs/configs?dataId=d&group=g&content=c");

            assertThat(call(node, "GET", METRICS).body())
                    .contains("{module=\"config\",name=\"publish\"} 1.0")
                    .contains("uri=\"/v1/cs/configs\"");
        }
    }

    @Test
    void servesMetricsOnlyWhenTheActuatorExposesThem() throws Exception {
        try (NodeAssembly node = start(STANDARD.with(SettingKeys.ACTUATOR, "health"))) {
            assertThat(call(node, "GET", "/nacos" + METRICS).statusCode()).isEqualTo(404);
            assertThat(call(node, "GET", "/nacos/actuator/health").statusCode()).isEqualTo(200);
            assertThat(call(node, "GET", "/nacos/actuator").body()).doesNotContain("prometheus");
        }
        try (NodeAssembly node = start(STANDARD.with(SettingKeys.ACTUATOR, "*"))) {
            assertThat(call(node, "GET", "/nacos" + METRICS).statusCode()).isEqualTo(200);
            assertThat(call(node, "GET", "/nacos/actuator").body())
                    .contains("\"prometheus\":{\"href\":\"http://", METRICS + "\",");
        }
    }

    private NodeAssembly start(Settings settings) throws Exception {
        return LocalNode.start(runtime, settings, InMemoryStorage.components());
    }

    private String metrics(NodeAssembly node) throws IOException, InterruptedException {
        return call(node, "GET", "/nacos" + METRICS).body();
    }

    private HttpResponse<String> call(NodeAssembly node, String method, String path)
            throws IOException, InterruptedException {
        return http.send(request(node, method, path));
    }

    private static HttpRequest.Builder request(NodeAssembly node, String method, String path) {
        return NodeHttp.request(node.httpPort(), method, path);
    }
}
