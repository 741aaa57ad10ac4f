package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.remedy.PrintedRemedy;
import dev.pharos.testkit.remedy.RunsRemedy;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the exit of a node whose state machine fails, or that cannot close one of its parts. No
 * request can cause that, since it would be a defect to fix; so a debugger does.
 */
@Tag("all")
final class BrokenNodeFaultIT {
    private static final String AGENT =
            "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";
    private static final Pattern AGENT_PORT =
            Pattern.compile("Listening for transport dt_socket at address: (\\d+)");

    @Test
    void exitsWithSeventyWhenAStateMachineFails() throws Exception {
        Path folder = Path.of("target", "fault", "broken");
        try (NodeProcess node = NodeProcess.startWith(List.of(AGENT), folder);
                NodeDebugger debugger = new NodeDebugger(agentPort(node));
                TestHttp http = new TestHttp()) {
            debugger.breakAt("dev.pharos.core.naming.state.EphemeralServices", "register");
            var answer = http.sendAsync(register(node), BodyHandlers.ofString());

            debugger.throwThere("java.lang.InternalError");

            assertThat(node.exit().get(1, TimeUnit.MINUTES)).isEqualTo(70);
            assertThat(answer.handle((reply, _) -> reply == null ? 0 : reply.statusCode()).get())
                    .as("a command that was not applied is not acknowledged")
                    .isNotEqualTo(200);
            assertThat(Files.readString(folder.resolve("data/logs/nacos.log")))
                    .contains("internal error, stopping this node: loop=naming")
                    .contains("java.lang.InternalError");
        }
    }

    /** Supervisors kill a process that has not ended ten seconds after their signal. */
    @Test
    void exitsAfterNineSecondsWhenClosingHangs() throws Exception {
        Path folder = Path.of("target", "fault", "hanging");
        try (NodeProcess node = NodeProcess.startWith(List.of(AGENT), folder);
                NodeDebugger debugger = new NodeDebugger(agentPort(node))) {
            debugger.holdAt("dev.pharos.server.bootstrap.NodeRunner", "close");

            assertThat(node.terminate().get(120, TimeUnit.SECONDS)).isZero();
            assertThat(node.output()).endsWith("pharos: the shutdown did not finish within 9 s\n");
        }
    }

    private static HttpRequest.Builder register(NodeProcess node) {
        String query = "serviceName=s&ip=10.0.0.1&port=80";
        URI uri = URI.create("http://" + node.address() + "/nacos/v1/ns/instance?" + query);
        return TestHttp.request("POST", uri);
    }

    /** A node whose state machine hangs has no finding of its own that explains its refusals. */
    @Test
    @Tag("all")
    @RunsRemedy({FindingKind.NODE_IN_TROUBLE, FindingKind.NODE_DEGRADED})
    void doctorShowsAStuckNodeUntilItContinues() throws Exception {
        Path folder = Path.of("target", "fault", "stuck");
        try (NodeCluster cluster =
                NodeCluster.startWith(Collections.nCopies(3, List.of(AGENT)), folder)) {
            NodeProcess leader = cluster.awaitLeader();
            NodeProcess stuck = cluster.otherThan(leader);
            PrintedRemedy trouble;
            PrintedRemedy degraded;
            try (NodeDebugger debugger = new NodeDebugger(agentPort(stuck))) {
                debugger.holdAt("dev.pharos.core.config.ConfigState", "apply");
                leader.curl().publish("g", "a", "content");
                trouble = PrintedRemedy.await(FindingKind.NODE_IN_TROUBLE, leader);
                assertThat(trouble.attemptAt(stuck.folder().resolve("data"), "doctor").text())
                        .contains(stuck.address());
                degraded = PrintedRemedy.await(FindingKind.NODE_DEGRADED, stuck);
            }
            trouble.awaitEnd();
            degraded.awaitEnd();
            assertThat(degraded.attempt("doctor").text()).doesNotContain("node-degraded");
        }
    }

    private static int agentPort(NodeProcess node) {
        Matcher port = AGENT_PORT.matcher(node.output());
        assertThat(port.find()).as(node.output()).isTrue();
        return Integer.parseInt(port.group(1));
    }
}
