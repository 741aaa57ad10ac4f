package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.cluster.RaftControl;
import dev.pharos.server.spi.cluster.RaftRole;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a problem on this node from harming the cluster and its clients.
 *
 * <p>This class reports the problem ("trouble") to all nodes, and transfers the leadership if the
 * disk is unhealthy. It also marks this node as not ready, but only while another node can serve
 * the clients. If all nodes have the same problem, such as a database outage, no node can take
 * over, and they all stay ready. A drain and a removal from the cluster are handled like problems.
 *
 * <p>Thread-safe. The periodic checks run as background tasks, one at a time.
 */
public final class TroubleHandler implements Readiness, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /**
     * The number of checks after which a problem counts as affecting only this node. The delay
     * gives other nodes time to report that they have the problem too.
     */
    private static final int SHARED_CHECKS = 12;

    /**
     * The pause between two attempts to transfer the leadership. Each attempt briefly delays
     * writes.
     */
    private static final long HANDOVER_PAUSE_MILLIS = 2_000;

    private final NodeRuntime runtime;
    private final ClusterView view;
    private final ClusterMembership membership;
    private final Sources sources;
    private int troubledChecks;

    private int irreplaceableChecks;
    private volatile Optional<Fault> drain = Optional.empty();
    private long nextHandoverMillis = Long.MIN_VALUE;
    private volatile Optional<Fault> unreadyReason = Optional.empty();
    private final RepeatingTimer timer = new RepeatingTimer();

    /**
     * The components of the node that can have problems.
     *
     * @param refusal supplies the error while the Raft log or the database refuses writes on this
     *     node
     */
    public record Sources(
            Supplier<Optional<Fault>> refusal, MemberHealth member, RaftControl raft) {}

    private TroubleHandler(NodeRuntime runtime, ClusterMembership membership, Sources sources) {
        this.runtime = runtime;
        this.view = membership.view();
        this.membership = membership;
        this.sources = sources;
    }

    /** Starts the checks. */
    public static TroubleHandler start(
            NodeRuntime runtime, ClusterMembership membership, Sources sources) {
        var handler = new TroubleHandler(runtime, membership, sources);
        handler.timer.startNow(runtime, INTERVAL, handler::check);
        return handler;
    }

    @Override
    public Optional<Fault> unreadyReason() {
        return removedReason().or(membership::storeMismatch).or(() -> unreadyReason);
    }

    @Override
    public Optional<Fault> outageReason() {
        if (!isLogUnfit(sources.member.diskTrouble())) {
            return Optional.empty();
        }
        return unreadyReason().filter(reason -> !drain.equals(Optional.of(reason)));
    }

    @Override
    public Optional<Fault> removedReason() {
        return membership.removedReason();
    }

    @Override
    public boolean isCutOff() {
        return membership.isCutOff();
    }

    /** Starts to drain this node, as described at {@link Maintenance#drain}. */
    void drain() {
        if (drain.isPresent()) {
            return;
        }
        ClusterView.Cluster cluster = view.now();
        if (cluster.findAnswering().isEmpty() && removedReason().isEmpty()) {
            Phrase others = Phrase.EMPTY;
            for (ClusterView.Node node : cluster.nodes()) {
                if (!node.equals(cluster.ownNode())) {
                    others = others.plus(describe(node));
                }
            }
            throw FaultException.unavailable(
                    new Phrase(
                                    "this node was not drained, because no other node can serve the"
                                            + " clients{others}")
                            .with("others", others),
                    new Phrase("first start another node or fix its problem, then try again"));
        }
        LOG.info("draining");
        Findings.Finding finding = FindingKind.NODE_DRAINING.at(cluster.ownNode().address());
        drain = Optional.of(new Fault.Unavailable(finding.causeText(), finding.remedyText()));
    }

    private static Phrase describe(ClusterView.Node node) {
        Phrase problem =
                node.problem().isEmpty() ? new Phrase("that node sees no leader") : node.problem();
        return new Phrase("; {node}: {problem}")
                .with("node", node.address())
                .with("problem", problem);
    }

    void undoDrain() {
        drain = Optional.empty();
    }

    private void check() {

        Optional<Fault> disk = sources.member.diskTrouble();
        Optional<Fault> outage = sources.refusal.get().or(sources.member::whyLagging);
        Optional<Fault> drained = drain;
        membership.reportTrouble(trouble(outage, disk, drained));
        // Give up the leadership if the disk is unhealthy, the node is drained, or it uses the
        // wrong configuration store. The leader needs the right store to publish change requests
        // and to send webhooks.
        disk.or(membership::storeMismatch)
                .or(() -> drained)
                .ifPresent(fault -> handOver(fault, disk.isPresent()));
        boolean isReplaceable = (outage.isPresent() || drained.isPresent()) && isReplaceable();
        // Count the consecutive checks in which this node has an outage while another node is
        // healthy. At SHARED_CHECKS, this node becomes not ready. The delay lets this node recover
        // too, when an outage of the whole cluster ends.
        troubledChecks =
                outage.isPresent() && isReplaceable && isOutageKnownToBeOwn()
                        ? troubledChecks + 1
                        : 0;
        // A drained node becomes ready again when no other node could serve clients for
        // SHARED_CHECKS checks in a row. The delay is needed because all nodes look unavailable for
        // a moment during an election.
        irreplaceableChecks = drained.isPresent() && !isReplaceable ? irreplaceableChecks + 1 : 0;
        setUnreadyReason(
                outage.filter(_ -> troubledChecks >= SHARED_CHECKS)
                        .or(() -> drained.filter(_ -> irreplaceableChecks < SHARED_CHECKS)));
    }

    private NodeTrouble trouble(
            Optional<Fault> outage, Optional<Fault> disk, Optional<Fault> drained) {
        Optional<Fault> reason = removedReason().or(() -> outage).or(() -> disk);
        if (reason.isEmpty()) {
            return drained.map(fault -> new NodeTrouble(NodeTrouble.Kind.DRAIN, causeOf(fault)))
                    .orElse(NodeTrouble.NONE);
        }
        return new NodeTrouble(
                isLogUnfit(disk) ? NodeTrouble.Kind.LOG : NodeTrouble.Kind.STORE,
                causeOf(reason.get()));
    }

    /**
     * Leaves out the advice for clients, such as to use another node, which does not help an
     * operator.
     */
    private static Phrase causeOf(Fault fault) {
        return fault instanceof Fault.Unavailable unavailable
                ? unavailable.cause()
                : fault.phrase();
    }

    private boolean isLogUnfit(Optional<Fault> disk) {
        return disk.or(this::removedReason).or(sources.member::whyLagging).isPresent();
    }

    /**
     * Returns whether another node can serve this node's clients. Only then may this node be marked
     * as not ready.
     *
     * <p>A node that is waiting to join the cluster must stay ready, unless it is drained. The
     * members may discover it through a DNS name that lists only ready nodes.
     */
    private boolean isReplaceable() {
        ClusterView.Cluster cluster = view.now();
        RaftRole role = cluster.ownNode().role();
        return (role != RaftRole.NONE || drain.isPresent()) && cluster.findAnswering().isPresent();
    }

    /**
     * Returns whether another node has reported that it can serve clients, which shows that the
     * outage does not affect all nodes.
     */
    private boolean isOutageKnownToBeOwn() {
        return view.now()
                .findAnswering()
                .flatMap(ClusterView.Node::id)
                .flatMap(membership::troubleOf)
                .isPresent();
    }

    private void setUnreadyReason(Optional<Fault> now) {
        if (now.isPresent() && unreadyReason.isEmpty()) {
            LOG.warn(
                    "{}",
                    Phrase.inContext(
                                    "warning",
                                    "this node is not ready, so clients are sent to other nodes:"
                                            + " {cause}")
                            .with("cause", now.get().phrase()));
        } else if (now.isEmpty() && unreadyReason.isPresent()) {
            LOG.info("this node is ready again");
        }
        unreadyReason = now;
    }

    private void handOver(Fault trouble, boolean isDiskUnfit) {
        ClusterView.Cluster cluster = view.now();
        if (!cluster.isLeading() || runtime.steadyMillis() < nextHandoverMillis) {
            return;
        }
        Optional<ClusterView.Node> successor =
                cluster.findSuccessor().or(() -> findWorkingLog(cluster).filter(_ -> isDiskUnfit));
        if (successor.isEmpty()) {
            return;
        }
        nextHandoverMillis = runtime.steadyMillis() + HANDOVER_PAUSE_MILLIS;
        LOG.warn(
                "transferring the leadership to node={}: {}",
                successor.get().address(),
                trouble.message());
        var _ = sources.raft.transferLeadership(successor.get().id().orElseThrow());
    }

    /**
     * Finds a follower that can write its Raft log. Other problems of the follower, such as a
     * database outage or a drain, are ignored.
     */
    private Optional<ClusterView.Node> findWorkingLog(ClusterView.Cluster cluster) {
        return cluster.nodes().stream().filter(this::canWriteLog).findFirst();
    }

    private boolean canWriteLog(ClusterView.Node node) {
        Optional<NodeTrouble> trouble = node.id().flatMap(membership::troubleOf);
        return node.role() == RaftRole.FOLLOWER
                && trouble.filter(its -> its.kind() != NodeTrouble.Kind.LOG).isPresent();
    }

    @Override
    public void close() {
        timer.close();
    }
}
