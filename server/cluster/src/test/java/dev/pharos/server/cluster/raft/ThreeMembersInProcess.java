package dev.pharos.server.cluster.raft;

import static dev.pharos.server.cluster.raft.ReplyAssertions.insist;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.storage.LogStorage;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.cluster.membership.ConsensusGroup;
import dev.pharos.server.cluster.membership.MembershipChange;
import dev.pharos.server.cluster.raft.member.ClusterAccess;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.raft.storage.DiskSpaceListener;
import dev.pharos.server.cluster.raft.storage.SegmentLogSettings;
import dev.pharos.server.cluster.raft.storage.SegmentLogStorage;
import dev.pharos.server.cluster.raft.storage.SimDisk;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.RaftRole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Three members in one process, each with its own folder, clock and state. */
public final class ThreeMembersInProcess implements AutoCloseable {
    public static final RaftSettings.SnapshotPolicy NO_SNAPSHOTS =
            new RaftSettings.SnapshotPolicy(Long.MAX_VALUE, Long.MAX_VALUE, Duration.ofDays(1));

    static final Fault NOBODY =
            new Fault.NoLeader(Phrase.of("two of three are missing"), Phrase.of("start them"));

    /** Election timeout with which a leader outlasts a pause of the test's JVM. */
    static final Duration STEADY = Duration.ofSeconds(5);

    private static final SegmentLogSettings SEGMENTS = new SegmentLogSettings(1 << 20);

    private final Path folder;
    private final RaftSettings.SnapshotPolicy due;
    private final Duration silence;
    private final Map<Integer, SimDisk> disks = new HashMap<>();
    private final InProcessNetworks hub = new InProcessNetworks();
    private final List<Throwable> broken = new CopyOnWriteArrayList<>();
    private final List<NodeId> ids = new ArrayList<>();
    private final List<Optional<RunningMember>> members = new ArrayList<>();

    /** Running member. */
    public record RunningMember(
            NodeId id, SystemRuntime runtime, RecordingState recordingState, RaftLog log) {
        ClusterView.RaftStatus status() {
            return log.group().status().orElseThrow();
        }

        public Optional<NodeId> leader() {
            return log.group().status().flatMap(ClusterView.RaftStatus::leader);
        }

        public long term() {
            return status().term();
        }
    }

    ThreeMembersInProcess(Path folder, RaftSettings.SnapshotPolicy due) {
        this(folder, due, RaftMemberSettings.STANDARD_ELECTION_TIMEOUT);
    }

    /** {@code silence} is the election timeout. */
    public ThreeMembersInProcess(Path folder, RaftSettings.SnapshotPolicy due, Duration silence) {
        this.folder = folder;
        this.due = due;
        this.silence = silence;
        for (int i = 0; i < 3; i++) {
            ids.add(new NodeId(UUID.randomUUID().toString()));
            members.add(Optional.empty());
        }
    }

    static ThreeMembersInProcess started(Path folder, RaftSettings.SnapshotPolicy due) {
        return started(new ThreeMembersInProcess(folder, due));
    }

    static ThreeMembersInProcess started(ThreeMembersInProcess group) {
        for (int i = 0; i < 3; i++) {
            group.start(i, group.ids);
            group.found(i);
        }
        return group;
    }

    /** Returns a group whose first member stays the leader. */
    static ThreeMembersInProcess steady(Path folder, RaftSettings.SnapshotPolicy due) {
        ThreeMembersInProcess group = new ThreeMembersInProcess(folder, due, STEADY);
        group.addMembers();
        await().until(() -> group.leader(), seen -> seen == 0);
        return group;
    }

    /** Founds a group of one, which leads, and adds the other two. */
    public void addMembers() {
        start(0, List.of(id(0)));
        found(0);
        RunningMember first = member(0);
        await().until(() -> first.leader(), seen -> seen.isPresent());
        for (int i = 1; i < 3; i++) {
            start(i);
            NodeId next = id(i);
            change(raft -> raft.change(new MembershipChange.Add(next)));
        }
    }

    public InProcessNetworks hub() {
        return hub;
    }

    NodeId id(int place) {
        return ids.get(place);
    }

    public List<Throwable> broken() {
        return broken;
    }

    public RunningMember member(int place) {
        return members.get(place).orElseThrow();
    }

    List<RunningMember> running() {
        return members.stream().flatMap(Optional::stream).toList();
    }

    /** Starts a member with what it had, or lets it wait to be added. */
    public void start(int place) {
        start(place, List.of());
        try {
            member(place).log.group().join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void found(int place) {
        try {
            member(place).log.group().bootstrap();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts a member that does not take part yet. */
    void start(int place, List<NodeId> founders) {
        SystemRuntime runtime = new SystemRuntime((_, failure) -> broken.add(failure));
        RecordingState recordingState = new RecordingState();
        NodeId id = ids.get(place);
        RaftMemberSettings member =
                new RaftMemberSettings(
                        id.value(),
                        founders.stream().map(NodeId::value).toList(),
                        folder.resolve("node" + place),
                        silence,
                        RaftMemberSettings.STANDARD_ELECTION_DELAY_MAX);
        RaftSettings settings =
                new RaftSettings(
                        member,
                        new RaftSettings.QueueLimits(1024, 1 << 20),
                        Duration.ofMinutes(3),
                        due);
        RaftLog.Dependencies dependencies =
                new RaftLog.Dependencies(
                        recordingState,
                        Optional.of(recordingState),
                        (log, diskSpace) -> storage(place, log, diskSpace),
                        Optional.of(new ClusterAccess(hub.network(id), () -> NOBODY)),
                        LogMeter.fresh(),
                        Subjects.STANDARD);
        try {
            RaftLog log = RaftLog.start(runtime, settings, dependencies);
            members.set(place, Optional.of(new RunningMember(id, runtime, recordingState, log)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private LogStorage storage(int place, Path log, DiskSpaceListener diskSpace) {
        SimDisk disk = disks.get(place);
        return disk == null
                ? new SegmentLogStorage(log, SEGMENTS, LogMeter.fresh(), diskSpace)
                : new SegmentLogStorage(
                        each -> disk.log(SEGMENTS, each), diskSpace, new WriteTimer());
    }

    /** Ends a member so that the others see it vanish at once. */
    public void kill(int place) {
        hub.drop(ids.get(place));
        stop(place);
    }

    /** Ends a member as a node ends. */
    void stop(int place) {
        RunningMember member = member(place);
        members.set(place, Optional.empty());
        member.log.close();
        hub.drop(ids.get(place));
        member.runtime.close();
    }

    /** Puts the log of a member on this disk from its next start on. */
    void put(int place, SimDisk disk) {
        disks.put(place, disk);
    }

    /** Repeats a change on the present leader until it succeeds. */
    void change(Function<ConsensusGroup, CompletionStage<Void>> change) {
        insist(() -> change.apply(leading().log().group()));
    }

    private RunningMember leading() {
        return running().stream()
                .filter(member -> member.status().role() == RaftRole.LEADER)
                .findFirst()
                .orElseGet(() -> running().getFirst());
    }

    /** Returns the place of the leader that all running members follow. */
    public int leader() {
        return await().until(this::commonLeader, place -> place >= 0);
    }

    private int commonLeader() {
        List<Optional<NodeId>> leaders =
                running().stream().map(RunningMember::leader).distinct().toList();
        if (leaders.size() != 1 || leaders.getFirst().isEmpty()) {
            return -1;
        }
        int place = ids.indexOf(leaders.getFirst().get());
        return members.get(place).isPresent() ? place : -1;
    }

    public int follower() {
        int leader = leader();
        return members.get((leader + 1) % 3).isPresent() ? (leader + 1) % 3 : (leader + 2) % 3;
    }

    @Override
    public void close() {
        for (int i = 0; i < 3; i++) {
            if (members.get(i).isPresent()) {
                kill(i);
            }
        }
        hub.close();
    }
}
