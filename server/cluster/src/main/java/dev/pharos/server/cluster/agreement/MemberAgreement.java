package dev.pharos.server.cluster.agreement;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.membership.ClusterMembership;
import dev.pharos.server.cluster.membership.MembershipObserver;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeDetails;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Compares this node with the other members. It reports different configuration stores, different
 * shared settings, and unreachable gRPC ports. Thread-safe.
 */
public final class MemberAgreement implements MembershipObserver, AutoCloseable {
    /**
     * A difference between members is reported to the operator only after it has lasted for this
     * many checks. The delay is needed because the status reports of members take a moment to
     * arrive.
     */
    private static final int LASTING_CHECKS = 3;

    private final StoreAgreement store;
    private final Findings findings;
    private final GrpcPortCheck grpcPorts;
    private final List<FindingWatch> watches = new CopyOnWriteArrayList<>();
    private volatile boolean isServing;

    /**
     * Starts to compare this node with the other members. Call this before {@code membership} is
     * started.
     */
    public MemberAgreement(
            NodeRuntime runtime,
            ClusterMembership membership,
            StoreAgreement store,
            List<SharedSetting> settings,
            Findings findings) {
        this.store = store;
        this.findings = findings;
        this.grpcPorts = new GrpcPortCheck(runtime);
        SettingsComparison comparison =
                new SettingsComparison(runtime, membership.network(), settings);
        List<Function<ClusterObservation, List<Finding>>> checks =
                List.of(store::findings, comparison::findings, grpcPorts::findings);
        BooleanSupplier isSteady = () -> membership.isSteady() && grpcPorts.areAllOpen();
        // Each check runs in its own FindingWatch, so that a check that waits for the network does
        // not delay the other checks.

        for (var check : checks) {
            Supplier<List<Finding>> current =
                    () -> check.apply(membership.currentStatus().observation());
            watches.add(FindingWatch.start(runtime, findings, LASTING_CHECKS, current, isSteady));
        }

        membership.setObserver(this);
    }

    /** Tells the other members whether this node's ports for clients are open. */
    public void setServing(boolean isOpen) {
        isServing = isOpen;
    }

    @Override
    public void close() {
        watches.forEach(FindingWatch::close);
    }

    @Override
    public void observe(ClusterObservation observation) {
        store.observe(observation);
    }

    @Override
    public Optional<NodeDetails> details() {
        return Optional.of(
                new NodeDetails(
                        store.report(),
                        isServing,
                        grpcPorts.unreached(),
                        Optional.of(findings.now())));
    }

    @Override
    public Optional<Fault> storeMismatch() {
        return store.mismatch().map(Fault.class::cast);
    }
}
