package dev.pharos.server.storage.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.store.ClusterStore.Position;
import dev.pharos.server.storage.PeerAnswers;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.ServerUse;
import dev.pharos.server.storage.connection.Server;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The promise to leave the old primary, and the lease of a node that is cut off. */
final class PeerAgreementTest {
    private static final Primary OLD = new Primary(7, 0, 1, 1, false);
    private static final Primary NEW = new Primary(7, 0, 2, 2, false);
    private static final OptionalLong NONE = OptionalLong.empty();
    private static final PeerAnswers BOTH_SILENT = new PeerAnswers(Map.of(), 2, 3);
    private static final PeerAnswers BOTH_STOPPED = new PeerAnswers(Map.of(), 0, 3);

    private final ManualRuntime runtime = new ManualRuntime();
    private boolean hasFailed;
    private PeerAnswers answers = PeerAnswers.STANDALONE;
    private final PeerAgreement agreement =
            new PeerAgreement(
                    runtime, () -> hasFailed, () -> OLD, () -> Position.start(7), _ -> answers);

    private static ServerState server(Primary primary) {
        var process = new Server("s" + primary.server(), true);
        return new ServerState(
                0, process, Role.PRIMARY, primary.server(), OLD, ServerState.Data.COMPLETE, 0, 0);
    }

    private static PeerAnswers oneSilent(Primary knownToOther, OptionalLong process) {
        var use = new ServerUse(knownToOther, Position.start(7), process, NONE);
        return new PeerAnswers(Map.of("b", use), 1, 3);
    }

    private boolean mayFailOver(int addresses) {
        var rule = new FailoverRule(addresses, List.of(server(NEW)), 7, OLD);
        return agreement
                .objection(rule, new Verdict.FailOver(server(NEW)), agreement.ask(NONE))
                .isEmpty();
    }

    @Test
    void promisesOnlyWhileItCannotWrite() throws Exception {
        OptionalLong next = OptionalLong.of(NEW.server());
        agreement.grant(server(OLD));
        assertThat(agreement.answer(next).promised()).isEmpty();

        hasFailed = true;
        assertThat(agreement.answer(next).promised()).isEqualTo(next);
        assertThat(agreement.isGranted()).isFalse();
    }

    @Test
    void promiseExcludesOtherServersUntilASurveyAfterItsEnd() throws Exception {
        agreement.obtainPromises(NEW.server());
        runtime.pass(Duration.ofSeconds(4));
        agreement.beginSurvey();
        assertThatThrownBy(() -> agreement.obtainPromises(3)).hasMessageContaining("another node");

        runtime.pass(Duration.ofSeconds(1));
        assertThatThrownBy(() -> agreement.grant(server(OLD))).hasMessageContaining("another node");
        agreement.beginSurvey();
        agreement.grant(server(OLD));
        assertThat(agreement.isGranted()).isTrue();
    }

    @Test
    void leaseEndsOnlyWhileTheMajorityIsSilent() {
        for (PeerAnswers harmless : List.of(BOTH_STOPPED, oneSilent(OLD, NONE))) {
            runtime.pass(Duration.ofMinutes(1));
            assertThat(agreement.whyCutOff()).as("a pause is no silence").isEmpty();
            answers = harmless;
            agreement.ask(NONE);
            assertThat(agreement.hasLease()).isTrue();
        }
        answers = BOTH_SILENT;
        runtime.pass(PeerAgreement.LEASE.minusMillis(1));
        agreement.ask(NONE);
        assertThat(agreement.whyCutOff()).isEmpty();

        runtime.pass(Duration.ofMillis(1));
        assertThat(agreement.whyCutOff()).isPresent();
    }

    @Test
    void losesThePermitWhenAnotherNodeKnowsOfAFailover() throws Exception {
        agreement.grant(server(OLD));
        answers = oneSilent(NEW, NONE);
        agreement.ask(NONE);

        assertThat(agreement.isGranted()).isFalse();
    }

    @Test
    void majorityFailsOverAfterTheLeaseOfASilentNode() {
        answers = oneSilent(OLD, NONE);
        assertThat(mayFailOver(1)).isFalse();
        runtime.pass(PeerAgreement.LEASE);
        assertThat(mayFailOver(2)).isTrue();

        answers = oneSilent(OLD, OptionalLong.of(server(OLD).process()));
        assertThat(mayFailOver(2)).as("while a node still writes").isFalse();
    }

    @Test
    void minorityFollowsOnlyTheOnlyAddressAndOnlyIfTheOthersHaveStopped() {
        answers = BOTH_SILENT;
        assertThat(mayFailOver(1)).isFalse();
        runtime.pass(PeerAgreement.LEASE);
        assertThat(mayFailOver(1)).isFalse();

        answers = BOTH_STOPPED;
        assertThat(mayFailOver(1)).isTrue();
        assertThat(mayFailOver(2)).isFalse();
    }
}
