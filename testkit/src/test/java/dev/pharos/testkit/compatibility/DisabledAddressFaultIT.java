package dev.pharos.testkit.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.remedy.PrintedRemedy;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which disabled addresses expire early, across restarts and upgrades. */
final class DisabledAddressFaultIT {
    private static final Path NODES = Path.of("target", "disabled-address").toAbsolutePath();
    private static final String INSTANCE = "/v1/ns/instance";
    private static final String[] OPTIONS = {
        "--set=nacos.naming.clean.empty-service.expired-time=1000",
        "--set=nacos.naming.clean.expired-metadata.expired-time=1000"
    };

    @Test
    @RunsRemedy(FindingKind.INSTANCE_HIDDEN)
    void onlyTheFlagsOfNacosApiExpireEarly() {
        try (NodeProcess node = NodeProcess.start(NODES.resolve("alone"), OPTIONS)) {
            List<String> lasting = List.of("command", "console");
            List<String> expiring = List.of("v1", "v2", "v3");
            List<String> all = Stream.concat(lasting.stream(), expiring.stream()).toList();
            all.forEach(service -> send(node, "POST", INSTANCE, service));
            assertThat(Cli.run("service", "disable", "command", "127.0.0.1:1", data(node)).status())
                    .isZero();
            send(node, "PATCH", "/v3/console/ops/instance", "console");
            send(node, "PUT", INSTANCE, "v1");
            send(node, "PUT", "/v2/ns/instance", "v2");
            send(node, "PUT", "/v3/admin/ns/instance/partial", "v3");
            node.stop();
            node.restart();
            assertThat(all).noneMatch(service -> isListed(node, service));

            replaceInstances(node, all);

            assertThat(all).filteredOn(service -> isListed(node, service)).isEqualTo(expiring);

            PrintedRemedy hidden = PrintedRemedy.await(FindingKind.INSTANCE_HIDDEN, node);
            assertThat(hidden.text()).contains("service enable command");
            hidden.run("service enable");
            assertThat(isListed(node, "command")).isTrue();
            await().until(
                            () -> Cli.run("doctor", data(node)).text(),
                            seen -> seen.contains("service disable console"));
            PrintedRemedy.await(FindingKind.INSTANCE_HIDDEN, node).run("service disable");
            hidden.awaitEnd();
            assertThat(isListed(node, "console")).isFalse();
        }
    }

    /** Deregisters the instances, and registers them again when the last flag has expired. */
    private static void replaceInstances(NodeProcess node, List<String> services) {
        services.forEach(service -> send(node, "DELETE", INSTANCE, service));
        // A service without instances is removed when its last override has expired.
        await().until(
                        () ->
                                node.curl()
                                        .send(
                                                "GET",
                                                "/v1/ns/service",
                                                "serviceName",
                                                services.getLast())
                                        .statusCode(),
                        seen -> seen != 200);
        services.forEach(service -> send(node, "POST", INSTANCE, service));
    }

    /** Sends a request for the only instance of a service. Each update disables the instance. */
    private static void send(NodeProcess node, String method, String path, String service) {
        String query =
                "ip=127.0.0.1&port=1&ephemeral=false&serviceName=%s&enabled=%s"
                        .formatted(service, method.equals("POST"));
        assertThat(node.curl().ask(method, path, query.split("[&=]"))).contains("ok");
    }

    private static boolean isListed(NodeProcess node, String service) {
        return node.curl().instances(service).contains("127.0.0.1");
    }

    private static String data(NodeProcess node) {
        return "--data=" + node.folder().resolve("data");
    }
}
