package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.cluster.report.ClusterLineage;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.PeerNetwork.Topic;
import dev.pharos.server.spi.cluster.RecoveryPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the remaining nodes of a cluster that has lost its majority into a working cluster, when an
 * operator asks for it. The steps are:
 *
 * <ol>
 *   <li>The asked node collects a {@link RemainingNode} from each reachable node with data.
 *   <li>It tells these nodes which of them has the newest log. That node is the <i>source</i>.
 *   <li>The source gives the cluster a new id, so that the lost members are refused if they return.
 *       It then makes the remaining members the only voters.
 *   <li>The other nodes take the new id when they see it at the source.
 * </ol>
 *
 * <p>If a node stops in between, the operator can repeat the recovery. Thread-safe.
 */
final class ClusterRecovery {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final int DESCRIBE = 1;
    private static final int DECIDE = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The time in which the nodes must have carried out a decision. */
    private static final Duration STEPS_MAX = Duration.ofSeconds(20);

    private static final Format<Decision> DECISION = Decision::fields;

    private final NodeRuntime runtime;
    private final ClusterMembership.Dependencies parts;
    private final Supplier<MembershipStatus> freshStatus;
    private final Supplier<ConsensusGroup> group;
    private final Runnable changed;
    private final AtomicReference<@Nullable Decision> decision = new AtomicReference<>();
    private volatile CompletableFuture<Void> led = new CompletableFuture<>();

    /**
     * The choice of the source.
     *
     * @param cluster the id of the cluster before the recovery
     */
    private record Decision(String cluster, NodeId source, List<NodeId> voters) {
        static Decision fields(Fields<Decision> io) {
            return new Decision(
                    io.text(Decision::cluster),
                    io.field(Decision::source, NamingFields.NODE),
                    io.list(Decision::voters, NamingFields.NODE));
        }
    }

    /**
     * Creates the instance.
     *
     * @param freshStatus returns the status after asking the absent nodes over HTTP. It may block.
     * @param changed runs when {@link #advance} has work
     */
    ClusterRecovery(
            NodeRuntime runtime,
            ClusterMembership.Dependencies parts,
            Supplier<MembershipStatus> freshStatus,
            Supplier<ConsensusGroup> group,
            Runnable changed) {
        this.runtime = runtime;
        this.parts = parts;
        this.freshStatus = freshStatus;
        this.group = group;
        this.changed = changed;
    }

    /** Starts to answer the requests of other nodes. */
    void start() {
        parts.connections().handle(Topic.RECOVERY, (_, message) -> answer(message));
    }

    /** See {@link Maintenance#recover}. */
    RecoveryPlan run(boolean isConfirmed, List<String> stopped) {
        MembershipStatus status = freshStatus.get();
        List<RemainingNode> all = remainingNodes(status);
        if (all.isEmpty()) {
            throw new FaultException(status.noLeader());
        }
        RemainingNode source = RemainingNode.newest(all);
        List<String> silent =
                source.lost().keySet().stream()
                        .filter(member -> !status.hasStopped(member))
                        .map(status::nameOf)
                        .sorted()
                        .toList();
        if (isConfirmed) {
            requireStatement(silent, stopped);
            decide(
                    new Decision(
                            status.content().cluster().orElseThrow(),
                            source.id(),
                            source.nextVoters()),
                    all,
                    status);
        }
        return new RecoveryPlan(
                status.nameOf(source.id()),
                all.stream().map(one -> status.nameOf(one.id())).sorted().toList(),
                source.lost().values().stream().sorted().toList(),
                silent,
                2 * source.lost().size() <= source.voters().size(),
                Math.max(
                        0,
                        all.stream().mapToLong(RemainingNode::lostApplied).max().orElse(0)
                                - source.end().index()));
    }

    /** No node can tell a destroyed machine from a broken network, so an operator must say it. */
    private static void requireStatement(List<String> silent, List<String> stopped) {
        List<String> unknown = silent.stream().filter(one -> !stopped.contains(one)).toList();
        if (!unknown.isEmpty()) {
            throw new RemainingNode.Objection(
                            new Phrase("these members do not answer, and may be running: {nodes}")
                                    .with("nodes", Phrase.list(unknown)),
                            RecoveryPlan.SILENT_REMEDY)
                    .refusal();
        }
        if (!silent.isEmpty()) {
            LOG.warn("an operator has stated that silent members have stopped: members={}", silent);
        }
    }

    private List<RemainingNode> remainingNodes(MembershipStatus status) {
        ClusterObservation observation = status.observation();
        Optional<String> cluster = status.content().cluster();
        List<RemainingNode> all = new ArrayList<>();
        if (cluster.isEmpty()) {
            return all;
        }
        if (!observation.own().empty()) {
            all.add(RemainingNode.of(status, group.get().logEnd()));
        }
        observation.seeds().stream()
                .filter(seed -> seed.reached() && seed.clusterOfData().equals(cluster))
                .map(seed -> seed.id().orElseThrow())
                .distinct()
                .map(node -> ask(node, ByteWriter.encode(DESCRIBE, _ -> {}), status))
                .forEach(answer -> all.add(RemainingNode.FORMAT.read(new ByteReader(answer))));
        return all;
    }

    /** Tells the source last, because it closes its connections to the nodes with the old id. */
    private void decide(Decision chosen, List<RemainingNode> all, MembershipStatus status) {
        LOG.warn(
                "recovering the cluster for an operator: cluster={} source={} members={}",
                chosen.cluster,
                chosen.source,
                chosen.voters);
        CompletableFuture<Void> done = new CompletableFuture<>();
        led = done;
        NodeId self = parts.self().id();
        byte[] message = ByteWriter.encode(DECIDE, out -> DECISION.write(out, chosen));
        all.stream()
                .map(RemainingNode::id)
                .filter(node -> !node.equals(self) && !node.equals(chosen.source))
                .forEach(node -> ask(node, message, status));
        accept(chosen);
        parts.connections().send(chosen.source, Topic.RECOVERY, message);
        StageFailures.awaitQuietly(done, STEPS_MAX);
        if (!done.isDone()) {
            throw FaultException.unavailable(
                    new Phrase("the recovery has begun, but this node has no leader yet"),
                    new Phrase(
                            "run `pharos doctor`. If the majority is still lost, repeat"
                                    + " the recovery"));
        }
    }

    private byte[] ask(NodeId node, byte[] message, MembershipStatus status) {
        try {
            return parts.connections()
                    .request(node, Topic.RECOVERY, message, TIMEOUT)
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            throw new RemainingNode.Objection(
                            new Phrase("{node} has not taken part ({reason})")
                                    .with("node", status.nameOf(node))
                                    .with("reason", Phrase.messageOf(StageFailures.cause(e))),
                            new Phrase("try again in a moment"))
                    .refusal();
        }
    }

    private CompletionStage<byte[]> answer(byte[] message) {
        return CompletableFuture.supplyAsync(
                () -> answer(new ByteReader(message)), runtime.tasks());
    }

    private byte[] answer(ByteReader in) {
        int request = in.int8();
        if (request == DECIDE) {
            accept(DECISION.read(in));
            return new byte[0];
        }
        MembershipStatus status = freshStatus.get();
        if (request != DESCRIBE || status.observation().own().status().isEmpty()) {
            throw new IllegalStateException("it is starting, or does not know the request");
        }
        return RemainingNode.FORMAT.encode(RemainingNode.of(status, group.get().logEnd()));
    }

    private void accept(Decision chosen) {
        decision.set(chosen);
        // A later recovery without this node could start from an older log, so it must not be
        // followed.
        runtime.after(STEPS_MAX, runtime.tasks(), () -> decision.compareAndSet(chosen, null));
        changed.run();
    }

    /**
     * Takes this node's step of a recovery. Only the membership rounds may call this method.
     *
     * @return whether the id of this node's cluster has changed
     */
    boolean advance(ClusterObservation observation) throws IOException {
        Decision chosen = decision.get();
        if (chosen == null) {
            return false;
        }
        if (!observation.own().cluster().equals(Optional.of(chosen.cluster))) {
            if (observation.hasLeader()) {
                decision.compareAndSet(chosen, null);
                led.complete(null);
            }
            return false;
        }
        if (chosen.source.equals(parts.self().id())) {
            if (observation.hasLeader()) { // The lost members have returned just in time.
                decision.compareAndSet(chosen, null);
                return false;
            }
            enter(ClusterLineage.next(chosen.cluster, runtime.random()));
            group.get().force(chosen.voters);
            return true;
        }
        // This node can follow the source as its leader before it sees the new id.
        Optional<String> next = observation.findSuccessor().flatMap(SeedStatus::cluster);
        if (next.isPresent()) {
            enter(next.get());
        }
        return next.isPresent();
    }

    private void enter(String cluster) throws IOException {
        ClusterStateFile.Content content = parts.stateFile().content();
        parts.stateFile().write(content.in(content.stage(), cluster));
        parts.connections().setCluster(cluster);
        LOG.warn("this node has left the lost members behind: cluster={}", cluster);
    }
}
