package dev.pharos.server.service.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.Holds;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.service.config.edit.EditRules;
import dev.pharos.server.service.config.edit.WriteGuard;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingWriter;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Automatic removal of old history and unused instance overrides. */
final class RetentionJobTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "d");
    private static final Caller CALLER = new Caller("127.0.0.1", "", "", "");
    private static final ServiceName ORDERS =
            new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, "orders");
    private static final Instance ONE = Instance.at(ORDERS, "10.0.0.1", 80);
    private static final ConfigKey OTHER = new ConfigKey(Namespace.PUBLIC, "g", "other");

    private final ManualRuntime runtime = new ManualRuntime();
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final ConfigStateMachine stateMachine =
            new ConfigStateMachine(
                    runtime, StateSettings.STANDARD, dispatcher, new InMemoryHistoryStore());
    private final NamingStateMachine naming =
            new NamingStateMachine(runtime, StateSettings.STANDARD, dispatcher);
    private final CommandLog log =
            new InMemoryCommandLog(runtime, new StateMachines(naming, stateMachine, List.of()));
    private final ConfigLog configWriter =
            new ConfigLog(
                    runtime,
                    log,
                    stateMachine,
                    new ConfigLog.Limits("", 1 << 20, 1 << 20, 1 << 20),
                    new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                    new AccessControl(() -> AccessView.EMPTY),
                    WriteGuard.NONE);
    private final ConfigService configs =
            new ConfigService(
                    new ConfigEditor(
                            runtime,
                            configWriter,
                            new EditRules(new ConfigValidator(1000), stateMachine, Layouts.NONE),
                            new LevelGate(
                                    MemberLevels.ALONE,
                                    new StateMachines(naming, stateMachine, List.of()))),
                    dispatcher,
                    Holds.NONE);
    private final FindingRegistry findings = new FindingRegistry();
    private boolean leads = true;
    private final NamingValidator validator = new NamingValidator(1000);
    private final NamingWriter writer =
            new NamingWriter(
                    naming::submit,
                    log,
                    naming,
                    new NamingWriter.Limits("", 1 << 20, new NamingWriter.Share("", 100)),
                    new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                    new AccessControl(() -> AccessView.EMPTY));
    private final InstanceService registering =
            new InstanceService(runtime, validator, writer, naming);

    @Test
    void removesHistoryOlderThanTheRetention() {
        start(new RetentionJob.Retention(Duration.ofDays(30), 100));
        publish(KEY, "first");
        runtime.pass(Duration.ofDays(20));
        publish(KEY, "second");
        runtime.pass(HOUR);
        publish(OTHER, "third");
        runtime.pass(Duration.ofDays(30).minus(HOUR.multipliedBy(2)));
        assertThat(historyContents(KEY)).as("the newest expired row stays").hasSize(2);

        runtime.pass(HOUR.multipliedBy(3));
        assertThat(configs.history().recentRows(CALLER, KEY)).isEmpty();
        assertThat(historyContents(OTHER)).containsExactly("third");
        assertThat(configs.find(CALLER, KEY)).isPresent();
    }

    @Test
    void keepsTheConfiguredNumberOfVersions() {
        start(new RetentionJob.Retention(Duration.ofDays(30), 3));
        for (int i = 0; i < 10; i++) {
            publish(KEY, "v" + i);
        }
        publish(OTHER, "alone");
        runtime.pass(HOUR);
        assertThat(historyContents(KEY)).containsExactly("v8", "v7", "v6");
        assertThat(historyContents(OTHER)).containsExactly("alone");
    }

    @Test
    void removesHistoryOnlyOnTheLeader() {
        leads = false;
        start(new RetentionJob.Retention(Duration.ofDays(30), 1));
        publish(KEY, "first");
        publish(KEY, "second");
        runtime.pass(HOUR);
        assertThat(configs.history().recentRows(CALLER, KEY)).hasSize(2);

        leads = true;
        runtime.pass(HOUR);
        assertThat(configs.history().recentRows(CALLER, KEY)).hasSize(1);
    }

    @Test
    void keepsOverridesOfAbsentInstancesForTheRetention() {
        startOverrideJob(keptFor(Duration.ofDays(2), Duration.ofDays(2)));
        register();
        disable();
        deregister();
        runtime.pass(Duration.ofDays(2).minus(HOUR));

        register();
        assertThat(enabled()).isFalse();
        deregister();
        runtime.pass(Duration.ofDays(2).plus(HOUR));

        register();
        assertThat(enabled()).isTrue();
    }

    @Test
    void forgetsAfterAMinuteThatAScriptHasDisabledAnAddress() {
        startOverrideJob(InstanceOverride.Retention.STANDARD);
        register();
        disable();
        runtime.pass(HOUR);
        replaceAfter(Duration.ofSeconds(55));
        assertThat(enabled()).isFalse();
        replaceAfter(Duration.ofSeconds(75));
        assertThat(enabled()).isTrue();
    }

    @Test
    void followsTheExpiryOfNacosAlsoForARemovedService() {
        startOverrideJob(keptFor(Duration.ofDays(30), HOUR));
        register();
        disable();
        replaceAfter(HOUR.minusMinutes(1));
        assertThat(enabled()).isFalse();
        deregister();
        log.append(new PersistentCommand.RemoveService(ORDERS)).toCompletableFuture().join();
        replaceAfter(HOUR.plusMinutes(1));
        assertThat(enabled()).isTrue();
    }

    @Test
    void keepsWhatAPersonHasDisabledAndNamesTheNewInstance() {
        startOverrideJob(InstanceOverride.Retention.STANDARD);
        register();
        disable();
        disableInConsole();
        disable();
        runtime.pass(HOUR);
        assertThat(findings.now()).isEmpty();

        replaceAfter(HOUR);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(enabled()).isFalse();
        var finding = findings.now().getFirst();
        assertThat(finding.remedy()).contains("pharos service enable orders 10.0.0.1:80");
        var anonymous = finding.shownTo(_ -> false);
        assertThat(anonymous.cause() + anonymous.remedy()).doesNotContain("orders", ONE.ip());

        disableInConsole();
        runtime.pass(Duration.ofSeconds(10));
        assertThat(findings.now()).isEmpty();
    }

    @Test
    void namesAnInstanceThatARolloutHasLeftDisabled() {
        startOverrideJob(InstanceOverride.Retention.STANDARD);
        register();
        disable();
        replaceAfter(Duration.ofSeconds(1));
        runtime.pass(Duration.ofMinutes(4));
        assertThat(findings.now()).isEmpty();
        runtime.pass(Duration.ofMinutes(2));
        assertThat(findings.now()).hasSize(1);
        deregister();
        runtime.pass(Duration.ofSeconds(10));
        assertThat(findings.now()).isEmpty();
    }

    /** Another instance may have the address by then. */
    @Test
    void keepsOverridesThatDisableNothingForMinutesOnly() {
        startOverrideJob(InstanceOverride.Retention.STANDARD);
        register();
        registering.update(CALLER, ORDERS, ONE.withWeight(3), true).toCompletableFuture().join();
        deregister();
        runtime.pass(Duration.ofMinutes(10));
        register();
        assertThat(registered().weight()).isEqualTo(3);

        deregister();
        runtime.pass(HOUR);
        register();
        assertThat(registered().weight()).isEqualTo(ONE.weight());
    }

    /** Each service stands for another node, or for the same one after a restart. */
    @Test
    void removesNamespacesThatHaveBecomeEmpty() {
        start(RetentionJob.Retention.STANDARD);
        Namespace dev = new Namespace("dev");
        ConfigKey key = new ConfigKey(dev, "g", "d");
        namespaces().create(CALLER, "dev", "development", "").toCompletableFuture().join();
        publish(key, "content");
        namespaces().remove(CALLER, dev).toCompletableFuture().join();
        runtime.pass(HOUR);
        assertThat(namespaces().namespaces()).extracting(one -> one.name()).contains("development");

        configs.remove(CALLER, key).toCompletableFuture().join();
        assertThat(namespaces().namespaces()).isEmpty();
        runtime.pass(HOUR);
        assertThat(stateMachine.namespaces()).isEmpty();
    }

    private NamespaceService namespaces() {
        return new NamespaceService(runtime, configWriter, stateMachine, naming);
    }

    private void register() {
        registering.register(CALLER, ORDERS, ONE).toCompletableFuture().join();
    }

    private void disable() {
        registering
                .update(CALLER, ORDERS, ONE.withEnabled(false), true)
                .toCompletableFuture()
                .join();
    }

    private void disableInConsole() {
        var command =
                new PersistentCommand.AdjustOverride(
                        ORDERS,
                        ONE.address(),
                        Optional.of(false),
                        Optional.empty(),
                        Optional.empty());
        registering.adjust(CALLER, command).toCompletableFuture().join();
    }

    private void deregister() {
        registering.deregister(CALLER, ORDERS, ONE.ip(), ONE.port(), true);
    }

    private void replaceAfter(Duration absence) {
        deregister();
        runtime.pass(absence);
        register();
    }

    private void startOverrideJob(InstanceOverride.Retention retention) {
        new OverrideJob(runtime, naming, log, retention, findings, () -> leads).start();
    }

    private static InstanceOverride.Retention keptFor(Duration idle, Duration shortLived) {
        var standard = InstanceOverride.Retention.STANDARD;
        return new InstanceOverride.Retention(
                idle.toMillis(), standard.graceMillis(), standard.idleMax(), shortLived.toMillis());
    }

    private boolean enabled() {
        return registered().enabled();
    }

    private Instance registered() {
        return registering.view(CALLER, ORDERS).value().instances().getFirst();
    }

    private void start(RetentionJob.Retention retention) {
        new RetentionJob(runtime, configs, namespaces(), retention, () -> leads).start();
    }

    /** Returns the history contents; an update records the content before it. */
    private List<String> historyContents(ConfigKey key) {
        return configs.history().recentRows(CALLER, key).stream()
                .map(
                        row ->
                                configs.history()
                                        .row(CALLER, row.number())
                                        .orElseThrow()
                                        .body()
                                        .content()
                                        .text())
                .toList();
    }

    private void publish(ConfigKey key, String text) {
        ConfigContent content = ConfigContent.of(text, "", "");
        var edit = new ConfigEdit.Replace(key, content, ConfigMetadata.NONE, Optional.empty());
        configs.write(CALLER, edit).toCompletableFuture().join();
    }
}
