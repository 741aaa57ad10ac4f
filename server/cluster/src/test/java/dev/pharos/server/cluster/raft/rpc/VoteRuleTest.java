package dev.pharos.server.cluster.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.google.protobuf.Message;
import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.raft.InMemoryLogStorage;
import dev.pharos.server.cluster.raft.InProcessNetworks;
import dev.pharos.server.cluster.raft.ReplyAssertions;
import dev.pharos.server.cluster.raft.member.ElectionTimeout;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.member.RaftMember;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.storage.Disk;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.FileDisk;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.cluster.raft.storage.SimDisk;
import dev.pharos.server.cluster.raft.storage.VoteStorage;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.Histogram;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No member votes twice in one term, also when it is killed right after its request for votes has
 * left.
 */
final class VoteRuleTest {
    private static final List<String> MEMBERS = List.of("vote-a", "vote-b", "vote-c");

    @TempDir Path folder;

    @Test
    void doesNotVoteAgainWhenKilledAfterAskingForVotes() throws Exception {
        Snapped disk = new Snapped(folder.resolve("before"), folder.resolve("after"));
        try (RaftMember asking = start(disk.before, disk)) {
            assertThat(asking).isNotNull();
            await().until(() -> !disk.asked.isEmpty());
        }
        RequestVoteRequest request = disk.asked.getFirst();
        VoteStorage found = VoteStorage.open(files(disk.after), owner(DiskSpaceListener.NONE));
        assertThat(found.getTerm()).isEqualTo(request.getTerm());
        assertThat(found.getVotedFor()).isEqualTo(RaftMember.peer("vote-a"));

        try (RaftMember again = start(disk.after, RaftTransport.NONE)) {
            assertThat(again).isNotNull();
            RequestVoteRequest voteRequest = voteRequest(request.getTerm());
            assertThat(ask(voteRequest).getGranted()).as("a second vote in the term").isFalse();
            assertThat(ask(voteRequest(request.getTerm() + 1)).getGranted())
                    .as("the next")
                    .isTrue();
        }
    }

    /** As the leader it would apply entries at the same time as the replay. */
    @Test
    void asksForNoVotesWhileItReplaysItsLog() throws Exception {
        Snapped disk = new Snapped(folder.resolve("before"), folder.resolve("after"));
        Runnable replay =
                () ->
                        await().during(Duration.ofSeconds(1))
                                .atMost(Duration.ofSeconds(30))
                                .until(disk.asked::isEmpty);
        try (RaftMember _ = start(disk.before, files(disk.before), disk, replay)) {
            await().until(() -> !disk.asked.isEmpty());
        }
    }

    /** During the start, the same option of JRaft holds the interval of its read barrier scan. */
    @Test
    void usesTheConfiguredElectionDelayAfterTheStart() throws Exception {
        try (RaftMember _ = start(folder, RaftTransport.NONE)) {
            Node node = NodeManager.getInstance().get("pharos", RaftMember.peer("vote-a"));

            assertThat(node.getRaftOptions().getMaxElectionDelayMs()).isEqualTo(50);
        }
    }

    @Test
    void refusesALogWithoutVotes() throws Exception {
        Files.createDirectories(folder.resolve("log"));
        Files.writeString(folder.resolve("log/segment"), "x");
        assertThatThrownBy(() -> start(folder, RaftTransport.NONE))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(
                        folder.resolve("votes") + " is missing, although the Raft log exists");
    }

    @Test
    void refusesVotesWithoutALog() throws Exception {
        Snapped disk = new Snapped(folder.resolve("before"), folder.resolve("after"));
        try (RaftMember asking = start(disk.before, disk)) {
            assertThat(asking).isNotNull();
            await().until(() -> !disk.asked.isEmpty());
        }
        Path log = disk.after.resolve("log");
        Files.delete(log.resolve("elsewhere"));
        assertThatThrownBy(() -> start(disk.after, RaftTransport.NONE))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(log + " is missing or empty, but this node has voted in term")
                .hasMessageContaining("Remedy: ");
    }

    /** The library ignores that the new term could not be written, and would announce it. */
    @Test
    void announcesNoVoteThatIsNotOnTheDisk() throws Exception {
        SimDisk small = new SimDisk(1);
        VoteStorage.create(small);
        NodeId voteRequest = new NodeId("vote-b");
        try (SystemRuntime runtime = new SystemRuntime((_, _) -> {});
                InProcessNetworks hub = new InProcessNetworks()) {
            PeerRaftTransport transport =
                    new PeerRaftTransport(runtime, hub.network(new NodeId(MEMBERS.getFirst())));
            try (RaftMember voter = start(folder, small, transport)) {
                small.limit(small.usedBytes());
                byte[] request = RaftMessageCodec.encode(voteRequest(voter.term() + 5));
                for (int i = 0; i < 3; i++) {
                    assertThatThrownBy(
                                    () ->
                                            ReplyAssertions.answer(
                                                    transport.answer(voteRequest, request)))
                            .hasCauseInstanceOf(LogException.Full.class);
                }
                small.limit(Long.MAX_VALUE);
                var reply =
                        RaftMessageCodec.decode(
                                ReplyAssertions.answer(transport.answer(voteRequest, request)));
                assertThat(((RequestVoteResponse) reply).getGranted()).isTrue();
            }
        }
        VoteStorage found = VoteStorage.open(small, owner(DiskSpaceListener.NONE));
        assertThat(found.getVotedFor()).isEqualTo(RaftMember.peer("vote-b"));
    }

    @Test
    void repeatsASplitElectionLongBeforeTheTimeout() throws Exception {
        var rival = new NodeId("vote-0");
        List<byte[]> asked = new CopyOnWriteArrayList<>();
        try (SystemRuntime runtime = new SystemRuntime((_, _) -> {});
                InProcessNetworks hub = new InProcessNetworks()) {
            hub.network(new NodeId("vote-b"))
                    .handle(
                            PeerNetwork.Topic.RAFT,
                            (_, request) -> {
                                asked.add(request);
                                return new CompletableFuture<>();
                            });
            var transport = new PeerRaftTransport(runtime, hub.network(new NodeId("vote-a")));
            try (RaftMember member =
                    start(folder, files(folder), transport, () -> {}, Duration.ofHours(1))) {
                member.startElection();
                await().until(asked::size, size -> size == 1);
                long split = member.term();
                var other = voteRequest(split).toBuilder().setServerId("vote-0:0").build();
                ReplyAssertions.answer(transport.answer(rival, RaftMessageCodec.encode(other)));

                await().until(asked::size, size -> size == 2);
                var again = (RequestVoteRequest) RaftMessageCodec.decode(asked.getLast());
                assertThat(again.getPreVote()).isFalse();
                assertThat(again.getTerm()).isGreaterThan(split);
            }
        }
    }

    /**
     * A stalled leader can wake up after the pre-vote, and send entries only to the third member.
     */
    @Test
    void handsALostElectionToAMemberThatHasRefusedItsVote() throws Exception {
        List<TimeoutNowRequest> handedOver = new CopyOnWriteArrayList<>();
        try (SystemRuntime runtime = new SystemRuntime((_, _) -> {});
                InProcessNetworks hub = new InProcessNetworks()) {
            for (String voter : List.of("vote-b", "vote-c")) {
                hub.network(new NodeId(voter))
                        .handle(
                                PeerNetwork.Topic.RAFT,
                                (_, request) -> refuseVote(request, handedOver));
            }
            var transport = new PeerRaftTransport(runtime, hub.network(new NodeId("vote-a")));
            try (RaftMember member =
                    start(folder, files(folder), transport, () -> {}, Duration.ofHours(1))) {
                member.startElection();

                await().until(handedOver::size, size -> size == 1);
                assertThat(handedOver.getFirst().getTerm()).isEqualTo(member.term());
                assertThat(handedOver.getFirst().getServerId()).isEqualTo("vote-a:0");
            }
        }
    }

    private static CompletionStage<byte[]> refuseVote(
            byte[] bytes, List<TimeoutNowRequest> handedOver) {
        try {
            Message request = RaftMessageCodec.decode(bytes);
            if (request instanceof RequestVoteRequest vote) {
                var refusal =
                        RequestVoteResponse.newBuilder().setTerm(vote.getTerm()).setGranted(false);
                return CompletableFuture.completedStage(RaftMessageCodec.encode(refusal.build()));
            }
            handedOver.add((TimeoutNowRequest) request);
            return new CompletableFuture<>();
        } catch (IOException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    /**
     * Transport that grants pre-votes, and copies the votes on the disk at the moment at which a
     * request for votes leaves.
     */
    private record Snapped(Path before, Path after, List<RequestVoteRequest> asked)
            implements RaftTransport {
        Snapped(Path before, Path after) {
            this(before, after, new CopyOnWriteArrayList<>());
        }

        @Override
        public boolean reaches(String peer) {
            return true;
        }

        @Override
        public CompletionStage<Message> send(String peer, Message request, Duration patience)
                throws IOException {
            if (request instanceof PingRequest) {
                return CompletableFuture.completedStage(
                        ErrorResponse.newBuilder().setErrorCode(0).build());
            }
            if (request instanceof RequestVoteRequest vote && vote.getPreVote()) {
                return CompletableFuture.completedStage(
                        RequestVoteResponse.newBuilder()
                                .setTerm(vote.getTerm() - 1)
                                .setGranted(true)
                                .build());
            }
            if (request instanceof RequestVoteRequest vote && asked.isEmpty()) {
                Files.createDirectories(after.resolve("log"));
                Files.createFile(after.resolve("log/elsewhere"));
                Files.copy(before.resolve("votes"), after.resolve("votes"));
                asked.add(vote);
            }
            throw new IOException("killed");
        }
    }

    private static RaftMember start(Path folder, RaftTransport transport) throws IOException {
        return start(folder, files(folder), transport);
    }

    private static FileDisk files(Path folder) throws IOException {
        return FileDisk.at(folder, Histogram.ofTimes());
    }

    private static VoteStorage.Listener owner(DiskSpaceListener diskSpace) {
        return new VoteStorage.Listener(
                diskSpace,
                failure -> {
                    throw new UncheckedIOException(failure);
                },
                new WriteTimer());
    }

    private static RaftMember start(Path folder, Disk votes, RaftTransport transport)
            throws IOException {
        return start(folder, votes, transport, () -> {});
    }

    private static RaftMember start(
            Path folder, Disk votes, RaftTransport transport, Runnable replay) throws IOException {
        return start(folder, votes, transport, replay, Duration.ofMillis(100));
    }

    private static RaftMember start(
            Path folder, Disk votes, RaftTransport transport, Runnable replay, Duration timeout)
            throws IOException {
        StateMachineAdapter machine =
                new StateMachineAdapter() {
                    @Override
                    public void onApply(Iterator entries) {
                        throw new IllegalStateException("nothing is proposed");
                    }
                };
        RaftMemberSettings settings =
                new RaftMemberSettings(
                        MEMBERS.getFirst(), MEMBERS, folder, timeout, Duration.ofMillis(50));
        ManualRuntime time = new ManualRuntime();
        var tracker = new LeaderTracker(time, new NodeId(settings.self()), Optional.empty());
        return RaftMember.start(
                settings,
                new RaftMember.Dependencies(
                        machine,
                        replay,
                        new InMemoryLogStorage(),
                        votes,
                        transport,
                        owner(DiskSpaceListener.NONE),
                        new ElectionTimeout(time, tracker, settings, _ -> {})));
    }

    private static RequestVoteRequest voteRequest(long term) {
        return RequestVoteRequest.newBuilder()
                .setGroupId("pharos")
                .setServerId(RaftMember.peer("vote-b").toString())
                .setPeerId(RaftMember.peer("vote-a").toString())
                .setTerm(term)
                .setLastLogTerm(0)
                .setLastLogIndex(0)
                .setPreVote(false)
                .build();
    }

    private static RequestVoteResponse ask(RequestVoteRequest request) {
        PeerId voter = RaftMember.peer("vote-a");
        RaftServerService node = (RaftServerService) NodeManager.getInstance().get("pharos", voter);
        return (RequestVoteResponse) node.handleRequestVoteRequest(request);
    }
}
