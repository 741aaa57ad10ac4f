package dev.pharos.server.api.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.api.endpoint.EndpointCalls;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.fixtures.ScriptedView;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.RaftControl;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class RaftEndpointsTest {
    private final List<String> done = new ArrayList<>();

    private final RaftControl control =
            new RaftControl() {
                @Override
                public CompletionStage<Void> takeSnapshot() {
                    done.add("snapshot");
                    return CompletableFuture.completedStage(null);
                }

                @Override
                public CompletionStage<Void> transferLeadership(NodeId to) {
                    done.add("to " + to);
                    return CompletableFuture.completedStage(null);
                }
            };

    private void run(ClusterView view, String json) {
        HttpCall call =
                HttpCall.of(
                        "POST",
                        "/nacos/v3/admin/core/ops/raft",
                        Map.of("Content-Type", "application/json"),
                        json.replace('\'', '"').getBytes(UTF_8));
        EndpointCalls.serve(new RaftEndpoints(view, control), call).join();
    }

    @Test
    void takesASnapshotOfALoneNodeWhateverItIsCalled() {
        run(ScriptedView.alone(), "{'command':'doSnapshot','value':'127.0.0.1:7848'}");
        run(ScriptedView.alone(), "{'command':'doSnapshot','groupId':'nacos_config'}");
        assertThat(done).containsExactly("snapshot", "snapshot");
    }

    @Test
    void takesNoSnapshotOfAnotherNode() {
        run(ScriptedView.three(), "{'command':'doSnapshot','value':'127.0.0.1:8850'}");
        assertThat(done).containsExactly("snapshot");
        assertRefused("{'command':'doSnapshot','value':'127.0.0.1:8851'}", "this node");
    }

    @Test
    void transfersLeadershipOnlyFromTheLeader() {
        run(ScriptedView.three(), "{'command':'transferLeader','value':'127.0.0.1:8851'}");
        assertThat(done).as("it leads already").isEmpty();
        assertRefused(
                "{'command':'transferLeader','value':'127.0.0.1:8850'}",
                "send the request to 127.0.0.1:8851");
        assertRefused("{'command':'transferLeader','value':'127.0.0.1:1'}", "ip:port of a node");
    }

    @Test
    void refusesUnknownCommandsAndGroups() {
        assertRefused("{}", "transferLeader or doSnapshot");
        assertRefused("{'command':'removePeer'}", "transferLeader or doSnapshot");
        assertRefused("{'command':'doSnapshot','groupId':'zzz'}", "groupId: zzz");
    }

    private void assertRefused(String json, String reason) {
        assertThatThrownBy(() -> run(ScriptedView.three(), json))
                .hasCauseInstanceOf(FaultException.class)
                .hasMessageContaining(reason);
    }
}
