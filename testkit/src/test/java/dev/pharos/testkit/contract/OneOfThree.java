package dev.pharos.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.server.cluster.replication.EphemeralReplication;
import dev.pharos.server.cluster.replication.ReplicationSettings;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.cluster.transport.PeerTarget;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Three equal nodes with real connections. Commands go to the first node, whose state the test
 * observes; the node that owns a client applies its commands.
 */
public final class OneOfThree implements EphemeralCommandLog, AutoCloseable {
    private static final List<NodeId> IDS =
            List.of(new NodeId("a"), new NodeId("b"), new NodeId("c"));

    private final SystemRuntime runtime =
            new SystemRuntime((_, failure) -> failure.printStackTrace());
    private final List<PeerConnections> links = new ArrayList<>();
    private final List<EphemeralReplication> nodes = new ArrayList<>();
    private final EphemeralCommandLog log;

    private OneOfThree(NamingStateMachine first) throws IOException {
        for (NodeId id : IDS) {
            links.add(InProcessPeers.open(runtime, id, 0));
        }
        List<PeerTarget> all = links.stream().map(InProcessPeers::target).toList();
        links.forEach(connections -> connections.setTargets(all));
        await().untilAsserted(() -> assertThat(IDS).allMatch(this::reachesAll));
        List<CompletionStage<EphemeralReplication>> starts = new ArrayList<>();
        for (int i = 0; i < IDS.size(); i++) {
            starts.add(start(i, i == 0 ? first : stateMachine()));
        }
        starts.forEach(start -> nodes.add(start.toCompletableFuture().join()));
        this.log = nodes.getFirst().log();
    }

    /** Starts the nodes, and returns when they have connected to each other. */
    public static OneOfThree of(NamingStateMachine first) throws IOException {
        return new OneOfThree(first);
    }

    private boolean reachesAll(NodeId id) {
        PeerConnections connections = links.get(IDS.indexOf(id));
        return IDS.stream().allMatch(other -> other.equals(id) || connections.reaches(other));
    }

    private NamingStateMachine stateMachine() {
        return new NamingStateMachine(
                runtime,
                StateSettings.STANDARD,
                new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh()));
    }

    private CompletionStage<EphemeralReplication> start(
            int place, NamingStateMachine stateMachine) {
        NodeId id = IDS.get(place);
        stateMachine.replica().joinCluster(NodeIncarnation.of(id, 1, place));
        stateMachine.start();
        return EphemeralReplication.start(
                runtime,
                ReplicationSettings.STANDARD,
                new EphemeralReplication.Dependencies(
                        stateMachine::submit,
                        stateMachine.replica(),
                        links.get(place),
                        () -> seenBy(id),
                        _ -> FeatureLevel.CURRENT.number()));
    }

    private static ClusterView.Cluster seenBy(NodeId id) {
        List<ClusterView.Node> nodes = new ArrayList<>();
        for (NodeId node : IDS) {
            nodes.add(
                    new ClusterView.Node(
                            new NodeAddress("127.0.0.1", IDS.indexOf(node) + 1),
                            Optional.of(node),
                            2,
                            3,
                            PeerLiveness.UP,
                            Duration.ZERO,
                            Phrase.EMPTY,
                            Optional.empty()));
        }
        return new ClusterView.Cluster(id, false, Optional.of("test"), nodes, Optional.empty());
    }

    @Override
    public CompletionStage<Outcome> append(EphemeralCommand command) {
        return log.append(command);
    }

    @Override
    public void close() {
        nodes.forEach(EphemeralReplication::close);
        links.forEach(PeerConnections::close);
        runtime.close();
    }
}
