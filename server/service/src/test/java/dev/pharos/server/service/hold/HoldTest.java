package dev.pharos.server.service.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.hold.Hold;
import dev.pharos.core.hold.HoldState;
import dev.pharos.core.hold.HoldView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PendingListeners;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.config.Application;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.ListenedConfig;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.service.config.edit.EditRules;
import dev.pharos.server.service.config.edit.WriteGuard;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Which listeners a new or restored store holds, and what ends a hold. */
final class HoldTest {
    private static final Duration HOLD_TIME = Duration.ofMinutes(10);
    private static final Duration MOMENT = Duration.ofSeconds(2);
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "app");
    private static final Caller CALLER = new Caller("127.0.0.1", "", "", "");
    private static final ConfigReader READER =
            new ConfigReader("127.0.0.1", Optional.empty(), false);

    private static final Caller STRANGER = new Caller("127.0.0.1", "", "shop", "");
    private static final Application OWNER = Application.of(CALLER, READER);

    private final ManualRuntime runtime = new ManualRuntime();
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final ConfigStateMachine stateMachine =
            new ConfigStateMachine(
                    runtime, StateSettings.STANDARD, dispatcher, new InMemoryHistoryStore());
    private final StateMachines state =
            new StateMachines(
                    new NamingStateMachine(runtime, StateSettings.STANDARD, dispatcher),
                    stateMachine,
                    SubjectMachine.of(runtime, StateSettings.STANDARD, List.of(HoldState.SUBJECT)));
    private final CommandLog log = new InMemoryCommandLog(runtime, state);
    private final FindingRegistry findings = new FindingRegistry();
    private final AccessControl access = new AccessControl(() -> AccessView.EMPTY);
    private final ConfigValidator validator = new ConfigValidator(1000);
    private final HeldConfigs held = heldFor(HOLD_TIME);
    private final HoldService holds =
            new HoldService(held, new CommandWriter(log, access, new DecisionLog("config")));
    private final ConfigService configs =
            new ConfigService(
                    new ConfigEditor(
                            runtime,
                            new ConfigLog(
                                    runtime,
                                    new HoldEndingLog(log, held, access.audit()),
                                    stateMachine,
                                    new ConfigLog.Limits("", 1 << 20, 1 << 20, 1 << 20),
                                    new MemoryMonitor(findings, () -> StateMemoryLimits.NONE),
                                    access,
                                    WriteGuard.NONE),
                            new EditRules(validator, stateMachine, Layouts.NONE),
                            new LevelGate(MemberLevels.ALONE, state)),
                    dispatcher,
                    held);

    @Test
    void holdsALostConfigurationUntilItIsPublished() {
        begin();
        Listener listener = listen("last copy");
        assertThat(listener.isTold).isFalse();
        assertThatThrownBy(this::read).hasMessageContaining("it is held");
        runtime.pass(MOMENT);
        assertThat(findings.now())
                .singleElement()
                .satisfies(one -> assertThat(one.cause()).contains(KEY.toString()));

        publish("again");
        assertThat(listener.isTold).isTrue();
        assertThat(read()).contains("again");
        runtime.pass(MOMENT);
        assertThat(findings.now()).isEmpty();
        assertThat(held.recorded()).isEqualTo(HoldView.EMPTY);
    }

    @Test
    void changesNothingForAnotherApplication() {
        begin();
        listen("of another environment");

        assertThat(readAs(STRANGER)).isEmpty();
        assertThat(configs.select(CALLER, KEY, ConfigReader.at("10.2.2.2"))).isEmpty();
        assertThat(readAs(new Caller("127.0.0.1", "curl/8.5", "", ""))).isEmpty();
    }

    @Test
    void aDeletionEndsTheHoldOfALostConfiguration() {
        begin();
        Listener listener = listen("last copy");

        remove();
        assertThat(read()).isEmpty();
        runtime.pass(MOMENT);

        assertThat(listener.isTold).isTrue();
        assertThat(findings.now()).isEmpty();
        assertThat(held.recorded().owners().isEmpty()).isTrue();
    }

    @Test
    void aGrayReleaseEndsTheHoldOnlyForTheClientsThatItSelects() {
        begin();
        listen("last copy");

        write("for others", Optional.of(new GrayRelease.AddressRule("10.2.2.2")));
        assertThat(changed(KEY, md5("last copy"))).isFalse();
        assertThatThrownBy(this::read).hasMessageContaining("it is held");

        Listener listener = listen("last copy");
        write("canary", Optional.of(new GrayRelease.AddressRule("127.0.0.1")));
        runtime.pass(MOMENT);
        assertThat(listener.isTold).isTrue();
        assertThat(changed(KEY, md5("last copy"))).isTrue();
        assertThat(read()).contains("canary");
    }

    @Test
    void aPublicationEndsAHoldAlthoughItsClockIsBehind() {
        begin();
        held.store().setBeganMillis(runtime.millis() + Duration.ofMinutes(5).toMillis());
        listen("last copy");

        publish("again");

        assertThat(read()).contains("again");
        assertThat(listen("last copy").isTold).isTrue();
    }

    @Test
    void aSnapshotDecidesForAClientThatCanShowIt() {
        begin();
        assertThat(protectsSnapshot(Optional.of(""))).as("without a snapshot").isFalse();
        assertThat(protectsSnapshot(Optional.empty())).as("without an answer").isFalse();
        assertThat(held.inForce()).isEmpty();

        assertThat(protectsSnapshot(Optional.of("last copy"))).as("before any listener").isTrue();
        assertThat(protectsSnapshot(Optional.empty())).as("an owner without an answer").isTrue();
        assertThat(protectsSnapshot(Optional.of(""))).as("an owner without a snapshot").isFalse();
    }

    private boolean protectsSnapshot(Optional<String> answer) {
        return held.protectsSnapshot(KEY, OWNER, () -> CompletableFuture.completedStage(answer))
                .toCompletableFuture()
                .join();
    }

    @Test
    void protectsAnApplicationThatRestartsBeforeItHasListenedAgain() {
        begin();
        PendingListeners pending = dispatcher.pendingListeners();
        held.setPendingListeners(() -> CompletableFuture.completedStage(pending.now()));
        Duration delay = Duration.ofMinutes(5);
        Supplier<Boolean> isProtected =
                () -> held.protectsPending(KEY, OWNER).toCompletableFuture().join();

        pending.connected(
                new Subscriber("reader", "127.0.0.1", 1, "", ""), Namespace.PUBLIC, delay);
        pending.read("reader");
        assertThat(isProtected.get()).as("a new application").isFalse();
        pending.disconnected("reader");
        assertThat(isProtected.get()).as("after a client that only reads").isFalse();

        pending.connected(new Subscriber("idle", "127.0.0.1", 2, "", ""), Namespace.PUBLIC, delay);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(pending.findings())
                .extracting(Finding::name)
                .containsExactly("listeners-pending");
        assertThat(holds.pendingClients().toCompletableFuture().join()).isOne();
        pending.disconnected("idle");
        assertThat(isProtected.get()).isTrue();

        runtime.pass(delay);
        assertThat(isProtected.get()).isFalse();
    }

    @Test
    void anIntactDatabaseHoldsNothing() {
        begin();
        held.store().setBeganMillis(StoreKnowledge.INTACT);

        assertThat(listen("deleted by SQL").isTold).isTrue();
    }

    @Test
    void holdsOnANodeThatHasNoListener() {
        HeldConfigs other = heldFor(HOLD_TIME);
        begin();
        other.store().setBeganMillis(runtime.millis());
        listen("last copy");
        listen("another version");
        assertThat(other.inForce())
                .singleElement()
                .satisfies(hold -> assertThat(hold.md5s()).hasSize(2));
        assertThat(other.protects(KEY, () -> OWNER)).isTrue();
    }

    @Test
    void holdsANewerContentOnlyForItsApplication() {
        publish("first");
        publish("of the backup");
        begin();
        Listener newer = listen("newer");
        assertThat(newer.isTold).isFalse();
        assertThatThrownBy(this::read)
                .as("a refresh of Spring Cloud")
                .hasMessageContaining("it is held");
        assertThat(readAs(STRANGER)).contains("of the backup");
        assertThat(changed(STRANGER, KEY, md5("first")))
                .as("a listener with a former version")
                .isTrue();

        write("gray", Optional.of(new GrayRelease.AddressRule("10.0.0.1")));
        assertThat(newer.isTold).as("after a gray release for another client").isFalse();

        publish("of the backup");
        runtime.pass(MOMENT);
        assertThat(newer.isTold).as("after a publication of the stored content").isTrue();
    }

    @Test
    void anOperatorsConsentAlsoCoversAClientThatWasAway() {
        begin();
        Listener listener = listen("last copy");
        var _ = holds.release(CALLER, List.of(KEY));
        runtime.pass(MOMENT);
        assertThat(listener.isTold).isTrue();
        assertThat(listen("another copy").isTold).isTrue();
        assertThat(read()).isEmpty();
        assertThat(findings.now()).isEmpty();
    }

    @Test
    void allHoldsEndAtTheTimeLimit() {
        begin();
        Listener listener = listen("last copy");
        runtime.pass(HOLD_TIME.minus(MOMENT));
        assertThat(listener.isTold).isFalse();
        runtime.pass(MOMENT.multipliedBy(2));
        assertThat(listener.isTold).isTrue();
        assertThat(listen("last copy").isTold).isTrue();
        assertThat(read()).isEmpty();
        assertThat(held.recorded()).isEqualTo(HoldView.EMPTY);
    }

    @Test
    void aDeletionReachesAClientThatWasAway() {
        publish("before the backup");
        remove();
        begin();
        assertThat(listen("before the backup").isTold).isTrue();
        publish("later");
        remove();
        assertThat(listen("a stale cache").isTold).isTrue();
        assertThat(read()).isEmpty();
    }

    /** A client that is told of a change and then refused would ask again without a pause. */
    @Test
    void tellsNoListenerToFetchALostConfiguration() {
        publish("deleted before the backup");
        remove();
        begin();
        listen("created again after the backup");
        assertThat(listen("deleted before the backup").isTold).isFalse();
    }

    @Test
    void anOlderDumpReachesTheListenersOfTheReplacedContents() {
        begin();
        ConfigState.Snapshot dump = stateMachine.snapshot().toCompletableFuture().join();
        publish("after the dump");
        var _ = stateMachine.restore(dump);
        assertThat(listen("after the dump").isTold).isTrue();
    }

    @Test
    void holdsNothingWithoutALoss() {
        assertThat(listen("a stale cache").isTold).as("an established store").isTrue();
        begin();
        assertThat(changed(KEY, "")).as("a listener without a content").isFalse();
        assertThat(changed(KEY, "no md5")).isTrue();
        assertThat(read()).isEmpty();

        HeldConfigs off = heldFor(Duration.ZERO);
        off.store().setBeganMillis(runtime.millis());
        off.offer(KEY, md5("last copy"), OWNER);
        assertThat(off.protects(KEY, () -> OWNER)).isFalse();
    }

    @Test
    void limitsTheHoldsAndSaysSo() {
        begin();
        for (int i = 0; i < HoldView.HOLDS_MAX; i++) {
            held.offer(new ConfigKey(Namespace.PUBLIC, "g", "d" + i), md5("any"), OWNER);
        }
        assertThat(listen("one too many").isTold).isTrue();
        runtime.pass(MOMENT);
        assertThat(holds.holds(CALLER)).hasSize(HoldView.HOLDS_MAX);
        assertThat(findings.now().getFirst().cause()).contains("are not protected");

        var _ = holds.release(CALLER, holds.holds(CALLER).stream().map(Hold::key).toList());
        runtime.pass(MOMENT);
        assertThat(listen("after the flood").isTold).isFalse();
    }

    private HeldConfigs heldFor(Duration time) {
        return new HeldConfigs(
                new StoreKnowledge(runtime, stateMachine, time),
                state.of(HoldState.SUBJECT),
                validator);
    }

    /** Makes the present state the state of a new or restored store. */
    private void begin() {
        runtime.pass(MOMENT);
        held.store().setBeganMillis(runtime.millis());
        new HoldJob(
                        runtime,
                        held,
                        new HoldJob.Dependencies(
                                log, stateMachine, dispatcher, () -> true, findings, "setting"))
                .start();
    }

    private Listener listen(String content) {
        var listener = new Listener(md5(content));
        configs.listeners().watch(CALLER, KEY, listener);
        listener.isTold = changed(KEY, listener.md5);
        return listener;
    }

    private boolean changed(ConfigKey key, String md5) {
        return changed(CALLER, key, md5);
    }

    private boolean changed(Caller caller, ConfigKey key, String md5) {
        List<ListenedConfig> line =
                List.of(ListenedConfig.of(key.dataId(), key.group(), Optional.empty(), md5));
        return !configs.listeners()
                .findChanged(caller, line, READER)
                .toCompletableFuture()
                .join()
                .isEmpty();
    }

    private Optional<String> read() {
        return readAs(CALLER);
    }

    private Optional<String> readAs(Caller caller) {
        return configs.select(caller, KEY, READER).map(found -> found.content().text());
    }

    private void publish(String content) {
        write(content, Optional.empty());
    }

    private void write(String content, Optional<GrayRelease.Rule> gray) {
        configs.write(
                        CALLER,
                        new ConfigEdit.Replace(
                                KEY, content, "", "", ConfigMetadata.NONE, gray, Optional.empty()))
                .toCompletableFuture()
                .join();
    }

    private void remove() {
        configs.remove(CALLER, KEY).toCompletableFuture().join();
    }

    private static String md5(String content) {
        return ConfigContent.of(content, "text", "").md5();
    }

    private static final class Listener implements PushChannel {
        private final String md5;
        private boolean isTold;

        Listener(String md5) {
            this.md5 = md5;
        }

        @Override
        public boolean offer(ChangeEvent event) {
            isTold = true;
            ((ChangeEvent.ConfigChanged) event).acknowledgement().arrived();
            return true;
        }

        @Override
        public Subscriber subscriber() {
            return new Subscriber("id", "127.0.0.1", 1, "", "");
        }

        @Override
        public String md5(ConfigKey key) {
            return md5;
        }
    }
}
