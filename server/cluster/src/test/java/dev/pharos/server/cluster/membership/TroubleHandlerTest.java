package dev.pharos.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.agreement.MemberAgreement;
import dev.pharos.server.cluster.agreement.StoreAgreement;
import dev.pharos.server.cluster.membership.TestCluster.TestNode;
import dev.pharos.server.cluster.report.NodeTrouble;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.cluster.RaftControl;
import dev.pharos.server.spi.log.Freshness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants trouble among nodes with real connections; the first node leads. */
final class TroubleHandlerTest {
    private static final Optional<Fault> DATABASE_DOWN = fault("the database is down");
    private static final Optional<Fault> DISK_FULL = fault("the disk is full");

    /** Longer than a node waits for others to report the same trouble. */
    private static final Duration STEADY = Duration.ofSeconds(4);

    private final TestCluster cluster;
    private final List<SickNode> nodes = new ArrayList<>();

    /** A node whose trouble the test sets. */
    private final class SickNode implements MemberHealth, RaftControl {
        private final TestNode node;
        private final TroubleHandler handler;
        private final List<NodeId> successors = new CopyOnWriteArrayList<>();
        private volatile Optional<Fault> refusal = Optional.empty();
        private volatile Optional<Fault> disk = Optional.empty();

        SickNode(TestNode node) {
            this.node = node;
            var sources = new TroubleHandler.Sources(() -> refusal, this, this);
            this.handler = TroubleHandler.start(cluster.runtime(), node.membership(), sources);
        }

        boolean isReady() {
            return handler.unreadyReason().isEmpty();
        }

        void awaitTrouble(SickNode other, NodeTrouble.Kind kind) {
            await().until(
                            () ->
                                    node.membership()
                                            .troubleOf(other.node.id())
                                            .filter(trouble -> trouble.kind() == kind),
                            seen -> seen.isPresent());
        }

        @Override
        public Optional<Fault> diskTrouble() {
            return disk;
        }

        @Override
        public Optional<Duration> slowWrite() {
            return Optional.empty();
        }

        @Override
        public Freshness freshness() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<Fault> whyLagging() {
            return Optional.empty();
        }

        @Override
        public CompletionStage<Void> takeSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Void> transferLeadership(NodeId to) {
            successors.add(to);
            return CompletableFuture.completedStage(null);
        }
    }

    TroubleHandlerTest(@TempDir Path folder) throws IOException {
        cluster = new TestCluster(folder);
        for (String id : List.of("a", "b", "c")) {
            nodes.add(new SickNode(cluster.start(nodes.size(), id, cluster.list(0, 1, 2))));
        }
        await().untilAsserted(
                        () -> assertThat(nodes).allMatch(one -> one.node.voters().size() == 3));
    }

    @AfterEach
    void stop() {
        nodes.forEach(one -> one.handler.close());
        cluster.close();
        assertThat(cluster.broken()).isEmpty();
    }

    @Test
    void staysReadyInASharedOutageUntilAnotherNodeCanServe() {
        nodes.forEach(one -> one.refusal = DATABASE_DOWN);
        await().during(STEADY).untilAsserted(() -> assertThat(nodes).allMatch(SickNode::isReady));

        nodes.get(1).refusal = Optional.empty();
        await().until(() -> !nodes.getFirst().isReady() && !nodes.getLast().isReady());

        nodes.forEach(one -> one.refusal = Optional.empty());
        await().untilAsserted(() -> assertThat(nodes).allMatch(SickNode::isReady));
    }

    @Test
    void handsOverOnlyToANodeThatCanWriteItsLog() {
        SickNode leader = nodes.getFirst();
        nodes.get(1).disk = DISK_FULL;
        nodes.get(2).disk = DISK_FULL;
        leader.awaitTrouble(nodes.get(1), NodeTrouble.Kind.LOG);
        leader.awaitTrouble(nodes.get(2), NodeTrouble.Kind.LOG);
        leader.disk = DISK_FULL;
        nodes.get(1).awaitTrouble(leader, NodeTrouble.Kind.LOG);
        assertThat(leader.successors).isEmpty();

        nodes.get(2).refusal = DATABASE_DOWN;
        nodes.get(2).disk = Optional.empty();
        await().until(() -> !leader.successors.isEmpty());
        assertThat(leader.successors).containsOnly(nodes.get(2).node.id());
    }

    @Test
    void warnsOfADrainThatLeavesNoMajorityWithoutTrouble() {
        SickNode own = nodes.getLast();
        var maintenance =
                ClusterMaintenance.open(cluster.runtime(), own.node.membership(), own.handler, own);
        await().until(() -> maintenance.majorityWarning(), seen -> seen.isEmpty());

        nodes.get(1).disk = DISK_FULL;
        own.awaitTrouble(nodes.get(1), NodeTrouble.Kind.LOG);
        assertThat(maintenance.majorityWarning().orElseThrow().english())
                .contains("1 of 3 members");
    }

    @Test
    void holdsTheMajorityOnlyForAMemberThatCannotVote() {
        SickNode own = nodes.getLast();
        var maintenance =
                ClusterMaintenance.open(cluster.runtime(), own.node.membership(), own.handler, own);
        await().ignoreExceptions().untilAsserted(nodes.get(1).handler::drain);
        own.awaitTrouble(nodes.get(1), NodeTrouble.Kind.DRAIN);
        await().until(() -> !nodes.get(1).isReady());
        assertThat(nodes.get(1).handler.outageReason()).as("of a drained node").isEmpty();
        await().until(() -> !maintenance.holdsMajority());

        nodes.get(1).disk = DISK_FULL;
        await().until(maintenance::holdsMajority);

        nodes.getFirst().refusal = DATABASE_DOWN; // no node is left that would serve clients
        await().until(() -> !maintenance.holdsMajority());
    }

    @Test
    void doesNotHoldTheMajorityOfTwoMembersThatBothRun() {
        assertThat(ClusterMaintenance.isNeededForMajority(2, List.of(NodeTrouble.NONE))).isFalse();
        assertThat(ClusterMaintenance.isNeededForMajority(3, List.of(NodeTrouble.NONE))).isTrue();
    }

    @Test
    void nodeWithoutItsDatabaseIsNotReadyButStillAnswersForServices() {
        SickNode odd = nodes.getLast();
        odd.refusal = DATABASE_DOWN;

        await().until(() -> !odd.isReady());

        assertThat(odd.handler.outageReason()).isEmpty();
    }

    @Test
    void nodeWithAnotherStoreIsNotReadyButStillAnswersForServices() {
        SickNode odd = nodes.getLast();
        var confirmed = new StoreMark(StoreMark.Standing.CONFIRMED, StoreMark.FOLDER);
        var right = new StoreAgreement(cluster.runtime(), StoreMark.FOLDER, confirmed, _ -> {});
        var wrong = new StoreAgreement(cluster.runtime(), "db", StoreMark.NONE, _ -> {});
        try (MemberAgreement _ = compare(nodes.getFirst(), right);
                MemberAgreement _ = compare(odd, wrong)) {
            await().until(
                            () -> {
                                wrong.compare(_ -> false);
                                return wrong.mismatch().isPresent();
                            });
            odd.refusal = wrong.mismatch().map(Fault.class::cast);
            await().during(STEADY)
                    .untilAsserted(
                            () -> {
                                assertThat(odd.isReady()).isFalse();
                                assertThat(odd.handler.outageReason()).isEmpty();
                            });

            odd.disk = DISK_FULL;
            assertThat(odd.handler.outageReason()).isPresent();
        }
    }

    private MemberAgreement compare(SickNode one, StoreAgreement store) {
        return new MemberAgreement(
                cluster.runtime(), one.node.membership(), store, List.of(), new FindingRegistry());
    }

    private static Optional<Fault> fault(String cause) {
        return Optional.of(new Fault.Unavailable(Phrase.of(cause), Phrase.of("repair it")));
    }
}
