package dev.pharos.server.service.effect;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.command.Command;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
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
import dev.pharos.server.service.config.listen.ListenLog;
import dev.pharos.server.service.config.listen.ListenSession;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.client.ListenPeriod;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.PeerLiveness;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.CommitHandler;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** Three nodes on a virtual clock, and applications that read one configuration from them. */
final class Fleet {
    static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "app.yaml");
    static final Caller CALLER = new Caller("10.9.9.9", "", "", "");

    final ManualRuntime runtime = new ManualRuntime();

    /** The nodes that do not answer. */
    final Set<Integer> silent = new HashSet<>();

    final AtomicReference<AccessView> access = new AtomicReference<>(AccessView.EMPTY);
    final AtomicInteger questions = new AtomicInteger();
    private final List<FindingRegistry> findingsOfNodes = new ArrayList<>();
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final ConfigStateMachine state =
            new ConfigStateMachine(
                    runtime, StateSettings.STANDARD, dispatcher, new InMemoryHistoryStore());
    private final List<ConfigService> nodes = new ArrayList<>(List.of(node(), node(), node()));
    final EffectService effects =
            new EffectService(runtime, nodes.getFirst(), Fleet::cluster, this::ask);
    private final List<App> apps = new ArrayList<>();

    Fleet() {
        runtime.pass(Duration.ofDays(1));
        for (ConfigService node : nodes) {
            var findings = new FindingRegistry();
            findingsOfNodes.add(findings);
            var own = new EffectService(runtime, node, Fleet::cluster, this::ask);
            new LostReceiversCheck(own, findings).start();
        }
        publish("good");
        runtime.pass(Duration.ofHours(1));
    }

    private ConfigService node() {
        var log =
                new ConfigLog(
                        runtime,
                        new InMemoryCommandLog(runtime, new Commits(state)),
                        state,
                        new ConfigLog.Limits("", 1 << 20, 1 << 20, 1 << 20),
                        new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                        new AccessControl(access::get),
                        WriteGuard.NONE);
        var gate =
                new LevelGate(
                        MemberLevels.ALONE,
                        new StateMachines(
                                new NamingStateMachine(runtime, StateSettings.STANDARD, dispatcher),
                                state,
                                List.of()));
        return new ConfigService(
                new ConfigEditor(
                        runtime,
                        log,
                        new EditRules(new ConfigValidator(1_000), state, Layouts.NONE),
                        gate),
                dispatcher,
                Holds.NONE);
    }

    private record Commits(ConfigStateMachine state) implements CommitHandler {
        @Override
        public <O extends Outcome> CompletionStage<O> committed(Command<O> command) {
            return CommitHandler.typed(state.committed((ConfigCommand) command));
        }
    }

    private static ClusterView.Cluster cluster() {
        List<ClusterView.Node> all =
                IntStream.range(0, 3)
                        .mapToObj(
                                i ->
                                        new ClusterView.Node(
                                                new NodeAddress("127.0.0.1", 8000 + i),
                                                Optional.of(new NodeId("n" + i)),
                                                0,
                                                0,
                                                PeerLiveness.UP,
                                                Duration.ZERO,
                                                Phrase.EMPTY,
                                                Optional.empty()))
                        .toList();
        return new ClusterView.Cluster(
                new NodeId("n0"), false, Optional.empty(), all, Optional.empty());
    }

    /** Answers with the times of a clock that differs on each node. */
    private CompletionStage<ListenPeriod.Report> ask(NodeId id, ListenPeriod.Filter filter) {
        int node = Integer.parseInt(id.value().substring(1));
        questions.incrementAndGet();
        if (silent.contains(node)) {
            return CompletableFuture.failedStage(new TimeoutException());
        }
        ListenPeriod.Report own = periods(node).report(filter);
        long ahead = node * 7_000_000L;
        return CompletableFuture.completedStage(
                new ListenPeriod.Report(
                        own.nowMillis() + ahead,
                        own.sinceMillis() + ahead,
                        own.graySinceMillis() + ahead,
                        own.periods().stream().map(one -> one.shifted(ahead)).toList(),
                        own.workingRoutes()));
    }

    ListenLog periods(int node) {
        return nodes.get(node).periods();
    }

    void restart(int node) {
        nodes.set(node, node());
    }

    void publish(String text) {
        write(
                new ConfigEdit.Replace(
                        KEY,
                        ConfigContent.of(text, "", ""),
                        ConfigMetadata.NONE,
                        Optional.empty()));
    }

    void publishGray(String text, String ips) {
        write(
                new ConfigEdit.Replace(
                        KEY,
                        text,
                        "",
                        "",
                        ConfigMetadata.NONE,
                        Optional.of(new GrayRelease.AddressRule(ips)),
                        Optional.empty()));
    }

    void write(ConfigEdit edit) {
        nodes.getFirst().write(CALLER, edit).toCompletableFuture().join();
        apps.stream().filter(app -> app.isRunning).forEach(App::notifyOfChange);
    }

    void pass(int seconds) {
        runtime.pass(Duration.ofSeconds(seconds));
    }

    /** Lets time pass, and returns the findings that have appeared at any moment of it. */
    List<Finding> findingsWithin(int seconds) {
        List<Finding> all = new ArrayList<>();
        for (int i = 0; i < seconds; i++) {
            pass(1);
            all.addAll(findings());
        }
        return all;
    }

    /** Returns one finding of each kind that any node reports. */
    List<Finding> findings() {
        Map<FindingKind, Finding> byKind = new LinkedHashMap<>();
        findingsOfNodes.stream()
                .flatMap(findings -> findings.now().stream())
                .forEach(one -> byKind.putIfAbsent(one.kind(), one));
        return List.copyOf(byKind.values());
    }

    EffectService.Effect newest() {
        return effects.of(CALLER, KEY).versions().getFirst().effect();
    }

    EffectService.Effect gray() {
        return effects.survey(List.of(KEY))
                .of(KEY, state.view(KEY).orElseThrow().grays().getFirst());
    }

    /** Starts applications at the addresses 10.0.0.1 and following, spread over the nodes. */
    List<App> start(int count, boolean polls) {
        return IntStream.range(0, count)
                .mapToObj(i -> new App("10.0.0." + (i + 1), polls).start(i % 3))
                .toList();
    }

    /** An application that calls the sessions as the gRPC or the long-polling protocol does. */
    final class App {
        final String ip;
        private final boolean polls;
        private String socketIp;
        private int node;
        private ListenSession session;
        private String md5 = "";
        private boolean isRunning;

        App(String ip, boolean polls) {
            this.ip = ip;
            this.socketIp = ip;
            this.polls = polls;
            apps.add(this);
        }

        App behind(String proxy) {
            socketIp = proxy;
            return this;
        }

        App start(int at) {
            open(at);
            md5 = dueMd5();
            if (polls) {
                session.polls(CALLER, KEY, md5, true);
                pollAt(at);
            } else {
                session.fetched(KEY, due(), Optional.empty());
                session.listens(CALLER, KEY, md5);
            }
            return this;
        }

        /** Starts as an SDK does whose first request looks like a reconnect. */
        void startUnmarked(int at) {
            md5 = dueMd5();
            reconnect(at);
        }

        void reconnect(int at) {
            open(at);
            if (polls) {
                session.polls(CALLER, KEY, md5, false);
            } else {
                session.listens(CALLER, KEY, md5);
            }
            if (!md5.equals(dueMd5())) {
                notifyOfChange();
            }
        }

        /** Ends the waiting poll without a change, and sends the next poll. */
        void pollAt(int at) {
            session.end(ListenSession.Ending.ANSWERED);
            reconnect(at);
        }

        void leave(ListenSession.Ending how) {
            isRunning = false;
            session.end(how);
        }

        void die() {
            leave(ListenSession.Ending.CLOSED);
        }

        private void notifyOfChange() {
            String before = md5;
            md5 = dueMd5();
            if (polls) {
                session.told(KEY, ConfigReader.at(ip), before, false);
                pollAt(node);
            } else {
                session.notified();
                session.fetched(KEY, due(), Optional.of(before));
            }
        }

        private void open(int at) {
            node = at;
            isRunning = true;
            session =
                    periods(at)
                            .open(
                                    new Subscriber(polls ? "poll-1" : "1_ip_1", ip, 1, "", "shop"),
                                    socketIp);
        }

        private Optional<ConfigView.SelectedVersion> due() {
            return state.view(KEY).flatMap(view -> view.select(ConfigReader.at(ip)));
        }

        private String dueMd5() {
            return due().map(one -> one.content().md5()).orElse("");
        }
    }
}
