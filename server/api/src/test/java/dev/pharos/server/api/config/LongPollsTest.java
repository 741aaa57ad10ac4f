package dev.pharos.server.api.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.EndpointCalls;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.DelayedBarrierLog;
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
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.ListenPeriod;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LongPollsTest {
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "app.yaml");
    private static final String NEW = "Probe-Modify-Response-New";
    private static final String NEWER = "newer";
    private static final String NEWER_MD5 = ConfigContent.of(NEWER, "text", "").md5();
    private static final Caller CALLER = new Caller("10.0.0.1", "", "", "");

    private final ManualRuntime runtime = new ManualRuntime();
    private final PushDispatcher dispatcher =
            new PushDispatcher(
                    runtime, withMemory(PushSettings.STANDARD, 64L << 20), PushMeter.fresh());
    private final ConfigStateMachine stateMachine =
            new ConfigStateMachine(
                    runtime, StateSettings.STANDARD, dispatcher, new InMemoryHistoryStore());
    private CompletableFuture<Void> caughtUp = CompletableFuture.completedFuture(null);
    private final CommandLog log =
            new DelayedBarrierLog(
                    new InMemoryCommandLog(runtime, new OfConfig(stateMachine)), () -> caughtUp);
    private final ConfigService configs =
            new ConfigService(
                    new ConfigEditor(
                            runtime,
                            new ConfigLog(
                                    runtime,
                                    log,
                                    stateMachine,
                                    new ConfigLog.Limits("", 1 << 20, 1 << 20, 1 << 20),
                                    new MemoryMonitor(
                                            new FindingRegistry(), () -> StateMemoryLimits.NONE),
                                    new AccessControl(() -> AccessView.EMPTY),
                                    WriteGuard.NONE),
                            new EditRules(new ConfigValidator(1_000), stateMachine, Layouts.NONE),
                            new LevelGate(
                                    MemberLevels.ALONE,
                                    new StateMachines(
                                            new NamingStateMachine(
                                                    runtime, StateSettings.STANDARD, dispatcher),
                                            stateMachine,
                                            List.of()))),
                    dispatcher,
                    Holds.NONE);
    private Optional<Fault> unreadyReason = Optional.empty();
    private final LongPolls polls = new LongPolls(runtime, configs, () -> unreadyReason);

    @Test
    void reportsChangesButParksNoPollWhileTheNodeIsNotReady() {
        unreadyReason =
                Optional.of(
                        new Fault.Unavailable(Phrase.of("drained"), Phrase.of("use another node")));
        assertThat(listen("30000")).isCompletedExceptionally();
        assertThat(watchers()).isEmpty();
        publish("a");
        assertThat(body(listen("30000"))).contains("app.yaml");
    }

    @Test
    void answersAtOnceOnAChange() {
        CompletableFuture<HttpResponse> response = listen("30000");
        assertThat(response).isNotDone();
        publish("a");
        assertThat(body(response)).contains("app.yaml");
        assertThat(watchers()).isEmpty();
    }

    @Test
    void recordsAClientThatDoesNotPollAgainAfterAChange() {
        runtime.pass(Duration.ofSeconds(1));
        var _ = listen("30000");
        publish(NEWER);
        runtime.pass(Duration.ofSeconds(10));
        ListenPeriod.Filter filter = new ListenPeriod.Filter(List.of(KEY), List.of());
        ListenPeriod left = configs.periods().report(filter).periods().getLast();
        assertThat(left.start()).isEqualTo(ListenPeriod.Start.CHANGED);
        assertThat(left.hasLeft()).isTrue();

        var _ = listen("30000", NEWER_MD5);
        assertThat(configs.periods().report(filter).periods())
                .extracting(ListenPeriod::end)
                .endsWith(ListenPeriod.End.OPEN);
    }

    @Test
    void answersBeforeTheClientsTimeoutWithoutAChange() {
        CompletableFuture<HttpResponse> response = listen("30000");
        runtime.pass(Duration.ofMillis(29_499));
        assertThat(response).isNotDone();
        runtime.pass(Duration.ofMillis(1));
        assertThat(body(response)).isEmpty();
        assertThat(watchers()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "9223372036854775807", "-9223372036854775808"})
    void limitsTheWaitWhateverTimeoutTheClientSends(String millis) {
        CompletableFuture<HttpResponse> response = listen(millis);
        assertThat(watchers()).hasSize(1);
        runtime.pass(Duration.ofMinutes(10));
        assertThat(body(response)).isEmpty();
        assertThat(watchers()).isEmpty();
    }

    @Test
    void answersAClientWithoutATimeoutInBothHeaders() {
        HttpResponse same = listen(Map.of(), "").join();
        assertThat(probed(same)).containsExactly("Probe-Modify-Response=", NEW + "=");
        publish("a");
        assertThat(probed(listen(Map.of(), "").join()))
                .containsExactly("Probe-Modify-Response=app.yaml:g;", NEW + "=app.yaml%02g%01");
    }

    private static List<String> probed(HttpResponse response) {
        return response.headers().stream()
                .filter(header -> header.name().startsWith("Probe-"))
                .map(header -> header.name() + "=" + header.value())
                .toList();
    }

    @Test
    void waitsToCatchUpWhenTheClientsContentIsUnknown() {
        publish("old");
        caughtUp = new CompletableFuture<>();
        CompletableFuture<HttpResponse> response = listen("30000", NEWER_MD5);
        assertThat(response).isNotDone();

        publish("between");
        assertThat(response).isNotDone();
        publish(NEWER);
        caughtUp.complete(null);
        assertThat(response).isNotDone();
        assertThat(watchers()).hasSize(1);

        publish("newest");
        assertThat(body(response)).contains("app.yaml");
    }

    @Test
    void answersAtOnceWhenTheClientsContentIsOutdated() {
        publish(NEWER);
        publish("newest");
        caughtUp = new CompletableFuture<>();
        assertThat(body(listen("30000", NEWER_MD5))).contains("app.yaml");
    }

    @Test
    void refusesWhenItCannotCatchUpUnlessTheClientHasNoContent() {
        publish("old");
        caughtUp =
                CompletableFuture.failedFuture(
                        new FaultException(new Fault.Busy(Phrase.of("log"), 1)));
        assertThat(listen("30000", NEWER_MD5)).isCompletedExceptionally();
        assertThat(body(listen("30000"))).contains("app.yaml");
    }

    @Test
    void removesTheSubscriptionsOfARefusedPoll() {
        CompletableFuture<HttpResponse> last = listen("30000");
        for (int i = 0; i < 20 && !last.isCompletedExceptionally(); i++) {
            StringBuilder lines = new StringBuilder("app.yaml%02g%02%01");
            for (int k = 0; k < 9_000; k++) {
                lines.append(i).append('-').append(k).append("%02g%02%01");
            }
            int before = watchers().size();
            last = listenTo(lines.toString(), Map.of("Long-Pulling-Timeout", "30000"));
            assertThat(watchers()).hasSize(last.isDone() ? before : before + 1);
        }
        assertThat(last).isCompletedExceptionally();
    }

    private CompletableFuture<HttpResponse> listen(String timeoutMillis) {
        return listen(timeoutMillis, "");
    }

    private CompletableFuture<HttpResponse> listen(String timeoutMillis, String md5) {
        return listen(Map.of("Long-Pulling-Timeout", timeoutMillis), md5);
    }

    private CompletableFuture<HttpResponse> listen(Map<String, String> headers, String md5) {
        return listenTo("app.yaml%02g%02" + md5 + "%01", headers);
    }

    private CompletableFuture<HttpResponse> listenTo(String lines, Map<String, String> headers) {
        HttpCall call =
                HttpCall.of(
                        "POST",
                        "/nacos/v1/cs/configs/listener?Listening-Configs=" + lines,
                        headers,
                        new byte[0]);
        return EndpointCalls.serve(polls, call);
    }

    private List<PushChannel> watchers() {
        return dispatcher.watchers(KEY).toCompletableFuture().join();
    }

    private static String body(CompletableFuture<HttpResponse> response) {
        return new String(response.getNow(HttpResponse.text(500, "none yet")).body(), UTF_8);
    }

    /** Fails on services, which this test does not use. */
    private record OfConfig(ConfigStateMachine stateMachine) implements CommitHandler {
        @Override
        public <O extends Outcome> CompletionStage<O> committed(Command<O> command) {
            return CommitHandler.typed(stateMachine.committed((ConfigCommand) command));
        }
    }

    private void publish(String text) {
        ConfigContent content = ConfigContent.of(text, "", "");
        configs.write(
                CALLER,
                new ConfigEdit.Replace(KEY, content, ConfigMetadata.NONE, Optional.empty()));
    }

    private static PushSettings withMemory(PushSettings push, long bytes) {
        return new PushSettings(
                push.windowMin(),
                push.windowMax(),
                push.retryMin(),
                push.retryMax(),
                push.queueCapacity(),
                new PushSettings.Memory(push.memory().key(), bytes));
    }
}
