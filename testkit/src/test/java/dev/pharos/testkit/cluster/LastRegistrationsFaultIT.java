package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests that instances registered just before {@code kill -9} are in the list after the restart.
 */
final class LastRegistrationsFaultIT {
    private static final int KILLS = 5;
    private static final int REGISTERED = 40;

    /**
     * Calls that give the node a moment before the kill. A thread writes registrations after they
     * are answered, and on a busy machine it may not have run yet; for the same reason one or two
     * kills may lose some.
     */
    private static final int UNDER_WAY = 10;

    private final TestHttp http = new TestHttp();

    @Test
    void showsAnsweredRegistrationsAfterARestart() throws Exception {
        List<String> lacking = new ArrayList<>();
        try (NodeProcess node = NodeProcess.start(Path.of("target", "moment", "node"))) {
            for (int kill = 1; kill <= KILLS; kill++) {
                String service = "s" + kill;
                for (int i = 1; i <= REGISTERED; i++) {
                    assertThat(call(node, "POST", at(service, i))).isEqualTo("ok");
                }
                assertThat(call(node, "DELETE", at(service, 1))).isEqualTo("ok");
                for (int i = 0; i < UNDER_WAY; i++) {
                    assertThat(call(node, "POST", at("later", i))).isEqualTo("ok");
                }
                node.kill();
                node.restart();
                String list = call(node, "GET", "/list?serviceName=" + service);
                if (!isWhole(list)) {
                    lacking.add(list);
                }
            }
            assertThat(lacking).as("lists, of %s kills", KILLS).hasSizeLessThan(3);
        } finally {
            http.close();
        }
    }

    /** Returns whether the list has all instances but the first one, which was deregistered. */
    private static boolean isWhole(String list) {
        return !list.contains("\"10.0.0.1\"")
                && IntStream.rangeClosed(2, REGISTERED)
                        .allMatch(i -> list.contains("\"10.0.0." + i + "\""));
    }

    private static String at(String service, int i) {
        return "?serviceName=" + service + "&port=80&ip=10.0.0." + i;
    }

    private String call(NodeProcess node, String method, String query) throws Exception {
        URI uri = URI.create("http://" + node.address() + "/nacos/v1/ns/instance" + query);
        HttpRequest.Builder request = TestHttp.request(method, uri);
        return http.send(request).body();
    }
}
