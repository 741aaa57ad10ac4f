package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the limits of the judge on both sides, which a real run reaches only by chance. */
final class ListJudgeTest {
    private static final String SERVICE = "orders";
    private static final String NODE = "node";
    private static final Set<String> LIVING = Set.of("a", "b", "c", "d", "e", "f");
    private static final Set<String> WITH_DEAD = Set.of("a", "b", "c", "d", "e", "f", "dead");

    private final ListJudge judge = new ListJudge();

    @BeforeEach
    void expectProviders() {
        LIVING.forEach(address -> judge.expect(SERVICE, address, at(0)));
    }

    @ParameterizedTest
    @CsvSource({
        // reach, seconds until the repair, death, gRPC, proxy, limit in seconds
        "NONE, 2, KILLED, true, true, 3",
        "NONE, 2, FROZEN, true, false, 27",
        "NONE, 2, UNPLUGGED, true, true, 27",
        "NONE, 2, KILLED, false, true, 17",
        "NODE, 70, KILLED, true, false, 45",
        "PROXY, 70, KILLED, true, true, 90",
        "PROXY, 70, KILLED, true, false, 3",
        "PROXY, 2, FROZEN, true, true, 27",
        "ALL_NODES, 70, KILLED, true, false, 90",
        "PARTITION, 8, KILLED, true, false, 45",
        "PARTITION, 70, KILLED, true, false, 90"
    })
    void aDeadProviderMustLeaveInTime(
            Reach reach, int repair, Death death, boolean grpc, boolean proxy, int limit) {
        judge.beginFault(reach, at(0));
        judge.died(new ListJudge.Provider(SERVICE, "dead", grpc, proxy), death, at(0));
        judge.endFault(at(repair));
        judge.beginFault(Reach.PARTITION, at(0)); // a later fault changes no deadline

        assertThat(check(WITH_DEAD, limit)).isEmpty();
        assertThat(check(LIVING, limit + 1)).isEmpty();
        assertThat(check(WITH_DEAD, limit + 1)).containsExactly(Promise.DEAD_INSTANCES_GO);
    }

    @Test
    void aNodeThatHasNotAnsweredGetsTimeToCatchUp() {
        judge.beginFault(Reach.NODE, at(0));
        judge.died(new ListJudge.Provider(SERVICE, "dead", true, false), Death.KILLED, at(0));
        judge.silent(NODE, at(70));

        assertThat(check(WITH_DEAD, 90)).isEmpty();
        assertThat(check(WITH_DEAD, 91)).containsExactly(Promise.DEAD_INSTANCES_GO);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PARTITION")
    void otherFaultsMayHideNoProvider(Reach reach) {
        judge.beginFault(reach, at(0));

        assertThat(check(Set.of("a", "b", "c", "d", "e"), 1))
                .containsExactly(Promise.LIVE_INSTANCES_STAY);
    }

    @Test
    void aPartitionMayHideAllButOneProviderUntilTheNodesHaveCaughtUp() {
        judge.beginFault(Reach.PARTITION, at(0));
        assertThat(check(Set.of("a", "b"), 1)).isEmpty();
        assertThat(check(Set.of("a"), 2)).isEmpty();
        assertThat(check(Set.of(), 3)).contains(Promise.NO_EMPTY_SERVICE);

        judge.endFault(at(70));
        assertThat(check(Set.of("a", "b"), 90)).isEmpty();
        assertThat(check(Set.of("a", "b"), 91)).containsExactly(Promise.LIVE_INSTANCES_STAY);
    }

    @Test
    void aLongPauseMayHideOnlyAnHttpClientUntilTheNodesHaveCaughtUp() {
        judge.expect(new ListJudge.Provider(SERVICE, "http", false, true), at(0));
        judge.beginFault(Reach.PAUSED_NODE, at(0));
        assertThat(check(LIVING, 30)).containsExactly(Promise.LIVE_INSTANCES_STAY);
        assertThat(check(LIVING, 60)).isEmpty();
        assertThat(check(Set.of("a", "b", "c", "d", "e", "http"), 61))
                .containsExactly(Promise.LIVE_INSTANCES_STAY);

        judge.endFault(at(70));
        assertThat(check(LIVING, 90)).isEmpty();
        assertThat(check(LIVING, 91)).containsExactly(Promise.LIVE_INSTANCES_STAY);
    }

    @Test
    void anOlderListNeedNotHaveANewProvider() {
        judge.expect(SERVICE, "new", at(10));

        assertThat(check(LIVING, 9)).isEmpty();
        assertThat(check(LIVING, 10)).containsExactly(Promise.LIVE_INSTANCES_STAY);
    }

    private List<Promise> check(Set<String> listed, int second) {
        judge.checkNode(NODE, SERVICE, listed, at(second));
        return judge.drain().stream().map(Promise.Violation::promise).toList();
    }

    private static Instant at(int second) {
        return Instant.parse("2026-01-01T00:00:00Z").plusSeconds(second);
    }
}
