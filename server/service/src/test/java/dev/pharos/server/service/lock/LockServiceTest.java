package dev.pharos.server.service.lock;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.lock.LockName;
import dev.pharos.core.lock.LockOutcome;
import dev.pharos.core.lock.LockState;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.SimulatedRuntime;
import dev.pharos.server.fixtures.VirtualTime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.cluster.LockFacts;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests the timing of locks in virtual time, with a log whose leader comes and goes. */
final class LockServiceTest {
    private static final LockName NAME = new LockName(LockName.Type.REENTRANT, "job");
    private static final Fault NO_LEADER =
            new Fault.NoLeader(Phrase.of("an election runs"), Phrase.of("wait"));

    private final VirtualTime time = new VirtualTime(1);
    private final StateMachines state;
    private final LockService locks;
    private final List<String> notified = new ArrayList<>();
    private OptionalLong term = OptionalLong.of(1);
    private Optional<Fault> trouble = Optional.empty();
    private int ticks;

    LockServiceTest() {
        var runtime = new SimulatedRuntime(time, Duration.ZERO);
        StateSettings settings = StateSettings.STANDARD;
        var pushes = new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
        state =
                new StateMachines(
                        new NamingStateMachine(runtime, settings, pushes),
                        new ConfigStateMachine(
                                runtime, settings, pushes, new InMemoryHistoryStore()),
                        SubjectMachine.of(runtime, settings, List.of(LockState.SUBJECT)));
        locks =
                new LockService(
                        runtime,
                        state.of(LockState.SUBJECT),
                        new LockService.Cluster(new TroubledLog(), this::ledTerm),
                        new LockService.Leases(ofSeconds(30), ofSeconds(60)));
        locks.start();
    }

    @Test
    void endsALeaseAfterItsDurationAndThenDoesNothing() {
        time.pass(ofSeconds(5));
        assertThat(ticks).isZero();
        var _ = locks.acquire(claim("ann"), -1, false);
        assertLasts(ofSeconds(30));
        int before = ticks;
        time.pass(ofSeconds(5));
        assertThat(ticks).isEqualTo(before);
    }

    @Test
    void knowsTheAddressOfAConnectedHolderAndAsLeaderTheRemainingTime() {
        LockService.Claim claim = claim("ann");
        var _ = locks.acquire(claim, -1, false);
        time.pass(ofSeconds(10));
        var lock = locks.view().locks().get(NAME).orElseThrow();
        LockFacts facts = locks.facts(lock);
        assertThat(List.of(facts.ip(), facts.app())).containsExactly("127.0.0.7", "orders");
        assertThat(facts.remainingMillis()).isBetween(20_000L, 20_200L);

        locks.disconnect(claim.client());
        term = OptionalLong.empty();
        time.pass(ofSeconds(1));
        assertThat(locks.facts(lock)).isEqualTo(LockFacts.UNKNOWN);
    }

    @Test
    void cutsALeaseToTheMaximumAndDoesNotExtendItForAWaiter() {
        var _ = locks.acquire(claim("ann"), Long.MAX_VALUE, false);
        time.pass(ofSeconds(20));
        var _ = locks.acquire(claim("bob"), -1, true);
        assertLasts(ofSeconds(40));
    }

    @Test
    void beginsEveryLeaseAgainInANewTerm() {
        var _ = locks.acquire(claim("ann"), -1, false);
        time.pass(ofSeconds(29));
        term = OptionalLong.of(2);
        time.pass(ofSeconds(29));
        term = OptionalLong.empty();
        time.pass(ofSeconds(100));
        term = OptionalLong.of(4);
        assertLasts(ofSeconds(30));
    }

    @Test
    void holdsARenewalThroughAnElection() {
        LockService.Claim ann = claim("ann");
        var _ = locks.acquire(ann, -1, false);
        trouble = Optional.of(NO_LEADER);
        CompletableFuture<LockOutcome> renewal = locks.renew(ann, -1).toCompletableFuture();
        time.pass(ofSeconds(5));
        trouble = Optional.of(new Fault.OutcomeUnknown(ofSeconds(1)));
        time.pass(ofSeconds(5));
        trouble = Optional.empty();
        assertLasts(ofSeconds(30));
        assertThat(renewal).isCompletedWithValueMatching(done -> done.denial().isEmpty());
    }

    @Test
    void givesUpBeforeTheClientDoes() {
        trouble = Optional.of(NO_LEADER);
        var renewal = locks.renew(claim("ann"), -1).toCompletableFuture();
        var ownerless = locks.acquire(claim(""), -1, false).toCompletableFuture();
        time.pass(ofSeconds(2));
        assertThat(ownerless).isCompletedExceptionally();
        time.pass(ofSeconds(12));
        assertThat(renewal).isCompletedExceptionally();
    }

    /** With the count 2, the client would hold the lock without renewing it. */
    @Test
    void countsFromOneAfterAnAcquisitionWithAnUnknownOutcome() {
        LockService.Claim ann = claim("ann");
        trouble = Optional.of(new Fault.OutcomeUnknown(ofSeconds(1)));
        assertThat(locks.acquire(ann, -1, false)).isCompletedExceptionally();
        trouble = Optional.empty();
        assertThat(locks.acquire(ann, -1, false))
                .isCompletedWithValueMatching(done -> done.count() == 1);
    }

    @Test
    void repeatsItsNotificationAndThenTurnsToTheNextWaiter() {
        LockService.Claim ann = claim("ann");
        var _ = locks.acquire(ann, -1, false);
        var _ = locks.acquire(claim("dead"), -1, true);
        var _ = locks.acquire(claim("bob"), -1, true);
        var _ = locks.release(ann);
        time.pass(ofSeconds(2));
        assertThat(notified).hasSizeGreaterThan(1).containsOnly("dead");
        time.pass(ofSeconds(2));
        assertThat(notified).endsWith("bob");
    }

    private void assertLasts(Duration lease) {
        time.pass(lease.minus(ofMillis(1)));
        assertThat(isHeld()).isTrue();
        time.pass(ofSeconds(1));
        assertThat(isHeld()).isFalse();
    }

    private boolean isHeld() {
        return state.of(LockState.SUBJECT).view().locks().values().stream()
                .anyMatch(lock -> lock.lease().isPresent());
    }

    private OptionalLong ledTerm() {
        ticks++;
        return term;
    }

    private LockService.Claim claim(String owner) {
        return new LockService.Claim(
                locks.connect(
                        () -> new Caller("127.0.0.7", "", "orders", ""),
                        (_, next) -> notified.add(next)),
                NAME,
                owner);
    }

    /** Applies a command unless there is no leader, and reports the trouble if there is one. */
    private final class TroubledLog implements CommandLog {
        @Override
        public <O extends Outcome> CompletionStage<O> append(
                Command<O> command, Deadline deadline) {
            if (trouble.equals(Optional.of(NO_LEADER))) {
                return OutcomeStages.refused(NO_LEADER);
            }
            CompletionStage<O> applied = state.committed(command);
            return trouble.isPresent() ? OutcomeStages.refused(trouble.get()) : applied;
        }

        @Override
        public CompletionStage<Void> barrier(Deadline deadline) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public void close() {}
    }
}
