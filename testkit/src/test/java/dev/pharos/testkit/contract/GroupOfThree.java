package dev.pharos.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.MembershipChange;
import dev.pharos.server.cluster.raft.RaftLog;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.cluster.ClusterView.RaftStatus;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A Raft group of three members with real connections. Commands go to the first member, whose state
 * machine the test observes; it is the leader or a follower, as requested.
 */
public final class GroupOfThree implements CommandLog {
    private final List<Node> nodes = new ArrayList<>();

    private record Node(
            NodeId id, SystemRuntime runtime, PeerConnections connections, RaftLog log) {
        Optional<RaftStatus> status() {
            return log.group().status();
        }
    }

    /** A state machine that accepts all commands and stores nothing. */
    static final class Quiet implements CommitHandler {
        @Override
        public <O extends Outcome> CompletionStage<O> committed(Command<O> command) {
            Outcome done =
                    command instanceof ConfigCommand ? new ConfigOutcome.Done(1) : Outcome.DONE;
            return CommitHandler.typed(CompletableFuture.completedStage(done));
        }
    }

    private GroupOfThree(CommitHandler handler, Path folder, int first) throws IOException {
        List<NodeId> ids = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            ids.add(new NodeId(UUID.randomUUID().toString()));
        }
        for (int i = 0; i < 3; i++) {
            nodes.add(node(ids.get(i), i == 0 ? handler : new Quiet(), folder.resolve("n" + i)));
        }
        for (Node node : nodes) {
            node.connections.setTargets(
                    nodes.stream().map(other -> InProcessPeers.target(other.connections)).toList());
        }
        form(nodes.get(first));
    }

    /**
     * Forms the group. The founder stays its leader, since nothing happens that would change that.
     */
    private void form(Node founder) throws IOException {
        founder.log.group().bootstrap();
        await().until(() -> founder.status().orElseThrow().role(), seen -> seen == RaftRole.LEADER);
        for (Node other : nodes) {
            if (!other.id.equals(founder.id)) {
                other.log.group().join();
                await().until(() -> founder.connections.reaches(other.id));
                await().until(() -> isAdded(founder, other.id));
            }
        }
        await().untilAsserted(() -> assertThat(nodes).allMatch(node -> follows(node, founder.id)));
    }

    /**
     * Returns whether a member was added. On a busy machine it may not catch up in time, and is
     * added again.
     */
    private static boolean isAdded(Node founder, NodeId other) {
        return founder.log
                .group()
                .change(new MembershipChange.Add(other))
                .handle((_, failure) -> failure == null)
                .toCompletableFuture()
                .join();
    }

    private static boolean follows(Node node, NodeId leader) {
        return node.status().flatMap(RaftStatus::leader).equals(Optional.of(leader));
    }

    /** Starts a group whose first member is the leader. */
    public static GroupOfThree leading(CommitHandler handler, Path folder) throws IOException {
        return new GroupOfThree(handler, folder, 0);
    }

    /** Starts a group whose first member is a follower. */
    public static GroupOfThree following(CommitHandler handler, Path folder) throws IOException {
        return new GroupOfThree(handler, folder, 1);
    }

    private static Node node(NodeId id, CommitHandler handler, Path folder) throws IOException {
        SystemRuntime runtime = new SystemRuntime((_, failure) -> failure.printStackTrace());
        PeerConnections connections = InProcessPeers.open(runtime, id, 0);
        Fault noLeader = new Fault.NoLeader(Phrase.of("no leader in this test"), Phrase.of("wait"));
        ClusterAccess cluster = new ClusterAccess(connections, () -> noLeader);
        RaftLog log = RaftLogs.member(runtime, id.value(), folder, handler, cluster);
        return new Node(id, runtime, connections, log);
    }

    @Override
    public <O extends Outcome> CompletionStage<O> append(Command<O> command, Deadline deadline) {
        return nodes.getFirst().log.append(command, deadline);
    }

    @Override
    public CompletionStage<Void> barrier(Deadline deadline) {
        return nodes.getFirst().log.barrier(deadline);
    }

    @Override
    public void close() {
        for (Node node : nodes) {
            node.log.close();
            node.connections.close();
            node.runtime.close();
        }
    }
}
