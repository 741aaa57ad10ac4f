package dev.pharos.testkit.fault.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.fault.ports.Callers.Traffic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No route ends a node when many clients ask for a large response at once. The node has a small
 * heap and many cores, as in a container on a large machine. {@code -Dtraffic=} selects routes by a
 * part of their path.
 */
@Tag("all")
final class RouteLaws {
    @Test
    void survivesManyReadersOfEachLargeResponse() throws Exception {
        try (NodeProcess node =
                        NodeProcess.startWith(
                                List.of(
                                        "-XX:+ExitOnOutOfMemoryError",
                                        "-XX:ActiveProcessorCount=32"),
                                Path.of("target", "fault", "routes"),
                                "--set=pharos.auth.server-identity=true",
                                "--set=nacos.core.auth.server.identity.key=identity",
                                "--set=nacos.core.auth.server.identity.value=of-the-test");
                TestHttp http = new TestHttp()) {
            DeclaredRoutes routes = new DeclaredRoutes(http, node.address());
            routes.prepare();
            List<Traffic> all = routes.withLargeResponses();
            assertThat(all.stream().map(Traffic::name).toList().toString())
                    .contains(
                            "/client/ai/skills",
                            "/client/ai/prompt",
                            "/cs/history",
                            "/ops/request");
            all.removeIf(traffic -> !traffic.name().contains(System.getProperty("traffic", "")));

            List<String> fatal = new ArrayList<>();
            int port = Integer.parseInt(node.address().replaceFirst(".*:", ""));
            for (Traffic traffic : all) {

                try (Callers callers = new Callers(port, new Random(1))) {
                    traffic.sender().send(callers);
                }
                await().ignoreExceptions()
                        .until(
                                () ->
                                        !node.isRunning()
                                                || node.curl().tryRead("g", "large").statusCode()
                                                        == 200);
                if (!node.isRunning()) {
                    fatal.add(traffic.name());
                    node.restart();
                }
            }
            assertThat(fatal).as("traffic that has ended the node").isEmpty();
        }
    }
}
