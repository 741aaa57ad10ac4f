package dev.pharos.server.cluster.agreement;

import static dev.pharos.server.cluster.report.StoreMark.FOLDER;
import static dev.pharos.server.cluster.report.StoreMark.Standing.ASSUMED;
import static dev.pharos.server.cluster.report.StoreMark.Standing.CONFIRMED;
import static dev.pharos.server.cluster.report.StoreMark.Standing.MOVING;
import static dev.pharos.server.cluster.report.StoreMark.Standing.NONE;
import static dev.pharos.server.cluster.report.StoreMark.Standing.REVOKED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.agreement.StoreRule.Match;
import dev.pharos.server.cluster.agreement.StoreRule.Other;
import dev.pharos.server.cluster.agreement.StoreRule.Verdict;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.cluster.report.StoreMark.Standing;
import dev.pharos.server.cluster.report.StoreReport;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.store.ClusterStore;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The decisions of the node b in a cluster of a, b and c. */
final class StoreRuleTest {
    private static final List<NodeId> ALL = Stream.of("a", "b", "c").map(NodeId::new).toList();
    private static final NodeAddress SELF = new NodeAddress("127.0.0.1", 2);
    private static final Verdict WAIT = new Verdict.Wait();

    private static StoreMark at(Standing standing, String address) {
        return new StoreMark(standing, address);
    }

    private static Verdict decide(String address, StoreMark last, StoreMark... marks) {
        return rule(address, last, true, others(address, true, marks)).decide();
    }

    private static StoreRule rule(
            String address, StoreMark last, boolean hasCopy, List<Other> others) {
        return new StoreRule(ALL.get(1), address, last, hasCopy, ALL, others);
    }

    private static List<Other> others(String address, boolean areLive, StoreMark... marks) {
        List<Other> others = new ArrayList<>();
        for (StoreMark mark : marks) {
            Match match = mark.address().equals(address) ? Match.SAME : Match.DIFFERENT;
            var position = ClusterStore.Position.start(mark.address().hashCode());
            others.add(
                    new Other(
                            ALL.get(2 * others.size()),
                            new NodeAddress("127.0.0.1", 1 + 2 * others.size()),
                            new StoreReport(mark, false, position, areLive),
                            mark.isConfirmed() ? match : Match.UNKNOWN));
        }
        return others;
    }

    private static Verdict use(Standing standing) {
        return new Verdict.Use(standing);
    }

    private static Verdict refuse(String clusterAddress) {
        return new Verdict.Refuse(clusterAddress);
    }

    @Test
    void newNodeNeedsTheStoreOfAConfirmedMember() {
        assertThat(decide("x", StoreMark.NONE)).isEqualTo(WAIT);
        assertThat(decide("x", StoreMark.NONE, at(CONFIRMED, "x"))).isEqualTo(use(CONFIRMED));
        assertThat(decide("y", StoreMark.NONE, at(CONFIRMED, "x"))).isEqualTo(refuse("x"));
        assertThat(decide(FOLDER, StoreMark.NONE, at(CONFIRMED, "x"))).isEqualTo(refuse("x"));
        assertThat(decide("x", StoreMark.NONE, at(CONFIRMED, FOLDER))).isEqualTo(refuse(FOLDER));
    }

    @Test
    void newClusterTakesTheStoreThatMostMembersName() {
        assertThat(decide("x", StoreMark.NONE, at(NONE, "y"), at(NONE, "x")))
                .isEqualTo(use(CONFIRMED));
        assertThat(decide("y", StoreMark.NONE, at(NONE, "x"), at(NONE, "x"))).isEqualTo(WAIT);
        assertThat(decide("y", StoreMark.NONE, at(NONE, "x"))).as("a tie").isEqualTo(WAIT);
    }

    @Test
    void changedSettingsAreCheckedAgain() {
        assertThat(decide("y", at(CONFIRMED, "x"))).isEqualTo(WAIT);
        assertThat(decide("y", at(CONFIRMED, "x"), at(CONFIRMED, "x"))).isEqualTo(refuse("x"));
        assertThat(decide(FOLDER, at(CONFIRMED, "x"), at(CONFIRMED, "x"))).isEqualTo(refuse("x"));
    }

    @Test
    void confirmedNodeKeepsItsStoreUnlessAMajorityAgreesOnAnotherOne() {
        StoreMark own = at(CONFIRMED, "y");
        assertThat(decide("y", own)).isEqualTo(use(CONFIRMED));
        assertThat(decide("y", own, at(CONFIRMED, "x"))).isEqualTo(use(CONFIRMED));
        assertThat(decide("y", own, at(CONFIRMED, "x"), at(CONFIRMED, "z")))
                .isEqualTo(use(CONFIRMED));
        assertThat(decide("y", own, at(CONFIRMED, "x"), at(CONFIRMED, "x"))).isEqualTo(refuse("x"));
    }

    @Test
    void clusterMovesIntoOneDatabaseNodeByNode() {
        StoreMark folder = at(CONFIRMED, FOLDER);
        StoreMark moved = at(MOVING, "x");
        assertThat(decide("x", folder, folder, folder)).isEqualTo(use(MOVING));
        assertThat(decide("x", moved, folder, folder)).isEqualTo(use(MOVING));
        assertThat(decide("y", folder, folder, moved)).isEqualTo(refuse("x"));
        assertThat(decide(FOLDER, folder, moved, moved)).isEqualTo(use(CONFIRMED));
        assertThat(decide("x", moved, moved)).as("one is down").isEqualTo(use(MOVING));
        assertThat(decide("x", moved, moved, moved)).isEqualTo(use(CONFIRMED));
    }

    @Test
    void onlyAMemberWithACopyMayNameANewDatabaseWhenTheOldOneIsLost() {
        StoreMark old = at(CONFIRMED, "x");
        List<Other> lost = others("y", false, old, old);
        assertThat(rule("y", old, true, lost).decide()).isEqualTo(use(CONFIRMED));
        assertThat(StoreFindings.between(SELF, rule("y", old, true, lost))).isEmpty();
        assertThat(rule("y", old, false, lost).decide()).isEqualTo(refuse("x"));
        assertThat(rule("y", StoreMark.NONE, false, lost).decide()).isEqualTo(refuse("x"));
        assertThat(rule(FOLDER, old, true, lost).decide()).isEqualTo(refuse("x"));

        List<Other> oneIsLive = List.of(others("y", true, old).getFirst(), lost.getLast());
        assertThat(rule("y", old, true, oneIsLive).decide()).isEqualTo(refuse("x"));
    }

    @Test
    void refusedDataFolderIsNotImportedAndStartsNoMove() {
        StoreMark revoked = at(REVOKED, FOLDER);
        assertThat(revoked.needsImport()).isFalse();
        assertThat(decide("x", revoked, at(CONFIRMED, "x"))).isEqualTo(use(CONFIRMED));
        assertThat(decide("y", revoked)).isEqualTo(WAIT);
    }

    @Test
    void unfinishedMoveNamesAllMembersOnTheDataFolder() {
        StoreMark folder = at(CONFIRMED, FOLDER);
        List<Other> others = others(FOLDER, true, at(MOVING, "x"), folder);
        assertThat(
                        StoreFindings.between(SELF, rule(FOLDER, folder, false, others))
                                .getFirst()
                                .cause())
                .contains("127.0.0.1:2", "127.0.0.1:3")
                .doesNotContain("127.0.0.1:1");
    }

    @Test
    void anAssumedStoreOfAnOldDataFolderIsChecked() {
        assertThat(decide("y", at(ASSUMED, "y"), at(MOVING, "x"))).isEqualTo(refuse("x"));
    }
}
