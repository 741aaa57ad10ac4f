package dev.pharos.server.cli;

import static java.net.HttpURLConnection.HTTP_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.process.TerminalLanguage;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/** Fills the cluster of {@code bin/demo.sh} with sample services and configurations. */
final class DemoMain {
    private static final Duration READY_MAX = Duration.ofSeconds(60);
    private static final Duration RETRY = Duration.ofMillis(100);
    private static final int GRPC_OFFSET = 1000;
    private static final String ORDERS =
            """
            orders:
              timeout: %ds
              retries: 2
            logging:
              level: info
            """;
    private static final String PAYMENTS = "payments.currency=CNY\npayments.limit=5000\n";
    private static final String FEATURES =
            "{\n  \"new-checkout\": true,\n  \"coupons\": false\n}\n";

    private final NodeClient node;

    private DemoMain(NodeClient node) {
        this.node = node;
    }

    /**
     * Stores the samples. The first argument is the data folder of one node. The remaining
     * arguments are the HTTP ports of all nodes.
     */
    public static void main(String[] arguments) {
        try {
            DemoMain demo = new DemoMain(NodeCommand.localClient(Path.of(arguments[0])));

            demo.addConfigurations();
            for (int i = 1; i < arguments.length; i++) {
                demo.addInstances(Integer.parseInt(arguments[i]), "zone-" + i);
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

    private void addConfigurations() throws IOException {
        publish("orders.yaml", "yaml", ORDERS.formatted(3));
        // Publishes a second version, so that the history of this configuration shows a difference.
        publish("orders.yaml", "yaml", ORDERS.formatted(5));
        publish("payments.properties", "properties", PAYMENTS);
        publish("features.json", "json", FEATURES);
    }

    private void publish(String dataId, String type, String content) throws IOException {
        var form =
                Map.of(
                        "dataId",
                        dataId,
                        "group",
                        "DEFAULT_GROUP",
                        "type",
                        type,
                        "content",
                        content);
        send(StoredConfigs.CONFIGS, form);
    }

    /**
     * Registers two sample instances that point to the HTTP and gRPC ports of a demo node. When the
     * user kills that node, both instances become unhealthy.
     */
    private void addInstances(int port, String zone) throws IOException {
        register("orders", port, zone);
        register("payments", port + GRPC_OFFSET, zone);
    }

    private void register(String service, int port, String zone) throws IOException {
        Map<String, String> form = new TreeMap<>(Map.of("serviceName", service));
        form.putAll(Map.of("ip", "127.0.0.1", "port", String.valueOf(port)));
        form.putAll(Map.of("ephemeral", "false", "metadata", "zone=" + zone));
        send("/v1/ns/instance", form);
    }

    /** Sends a write, and retries it until the new cluster is ready. */
    private void send(String path, Map<String, String> form) throws IOException {
        long end = System.nanoTime() + READY_MAX.toNanos();
        NodeClient.Response response = node.post(path, form);
        while (response.status() == HTTP_UNAVAILABLE && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(RETRY.toNanos());
            response = node.post(path, form);
        }
        node.requireSuccess(response);
    }
}
