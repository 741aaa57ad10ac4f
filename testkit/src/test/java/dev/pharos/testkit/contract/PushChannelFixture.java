package dev.pharos.testkit.contract;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.lock.LockState;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.config.LongPolls;
import dev.pharos.server.api.endpoint.LoginRefusals;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.grpc.GrpcLimits;
import dev.pharos.server.api.grpc.GrpcServer;
import dev.pharos.server.api.http.AccessListener;
import dev.pharos.server.api.http.AllowedOrigins;
import dev.pharos.server.api.http.Authenticator;
import dev.pharos.server.api.http.HttpLimits;
import dev.pharos.server.api.http.HttpServer;
import dev.pharos.server.api.json.ai.AgentDocuments;
import dev.pharos.server.api.json.ai.AssetDocuments;
import dev.pharos.server.api.json.ai.McpDocuments;
import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.UdpSender;
import dev.pharos.server.api.response.Routers;
import dev.pharos.server.api.rpc.RpcAuthenticator;
import dev.pharos.server.api.rpc.RpcDispatcher;
import dev.pharos.server.api.udp.UdpSubscriptions;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.settings.AuthSettings;
import dev.pharos.server.cluster.membership.StandaloneCluster;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.DirectCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.agent.AgentService;
import dev.pharos.server.service.asset.AssetService;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.Holds;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.service.config.edit.EditRules;
import dev.pharos.server.service.config.edit.WriteGuard;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.service.mcp.McpService;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.service.naming.NamingWriter;
import dev.pharos.server.service.naming.PatternSubscriptionService;
import dev.pharos.server.service.naming.ServiceCatalogService;
import dev.pharos.server.service.naming.SubscriptionService;
import dev.pharos.server.service.retention.RetentionJob;
import dev.pharos.server.service.versioned.VersionEndpoints;
import dev.pharos.server.service.versioned.VersionStore;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.PushCounter;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.NamedRefusals;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.PausableRuntime;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import org.awaitility.Awaitility;

/**
 * A node assembled from its parts, so that tests reach the push channels of its protocol engines.
 * Its own dispatcher sends nothing: clients receive only what the test offers. All sockets share
 * one event loop, which can be suspended.
 */
final class PushChannelFixture implements AutoCloseable {
    private static final long MEMORY = 64 << 20;
    static final ServiceName SERVICE = new ServiceName(Namespace.PUBLIC, "DEFAULT_GROUP", "orders");
    static final ConfigKey CONFIG = new ConfigKey(Namespace.PUBLIC, "g", "watched");

    /** Timeout of acknowledgements in all engines. */
    static final Duration ACK = Duration.ofSeconds(1);

    private static final Duration NEVER = Duration.ofHours(1);

    private final PausableRuntime runtime = new PausableRuntime();
    private final EventLoops loops = new EventLoops(1);
    private final NamingStateMachine naming;
    private final PushDispatcher dispatcher;
    private final UdpSender sender;
    private final UdpSubscriptions subscriptions;
    private final GrpcServer grpc;
    private final HttpServer http;
    private final int httpPort;
    private CountDownLatch held = new CountDownLatch(0);

    PushChannelFixture() throws IOException {
        dispatcher = new PushDispatcher(runtime, neverSendingAgain(), PushMeter.fresh());
        naming = new NamingStateMachine(runtime, StateSettings.STANDARD, dispatcher);
        ConfigStateMachine configStateMachine =
                new ConfigStateMachine(
                        runtime, StateSettings.STANDARD, dispatcher, new InMemoryHistoryStore());
        StateMachines state =
                new StateMachines(
                        naming,
                        configStateMachine,
                        SubjectMachine.of(
                                runtime,
                                StateSettings.STANDARD,
                                List.of(LockState.SUBJECT, AccessState.SUBJECT)));
        CommandLog log = new DirectCommandLog(state);
        NamingValidator validator = new NamingValidator(1024);
        NamingWriter writer =
                new NamingWriter(
                        naming::submit,
                        log,
                        naming,
                        new NamingWriter.Limits("", MEMORY, new NamingWriter.Share("", 100)),
                        new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                        new AccessControl(() -> AccessView.EMPTY));
        InstanceService registering = new InstanceService(runtime, validator, writer, naming);
        SubscriptionService watching = new SubscriptionService(validator, registering, dispatcher);
        ConfigValidator configValidator = new ConfigValidator(1 << 20);
        ConfigLog configWriter =
                new ConfigLog(
                        runtime,
                        log,
                        configStateMachine,
                        new ConfigLog.Limits("", MEMORY, MEMORY, MEMORY),
                        new MemoryMonitor(new FindingRegistry(), () -> StateMemoryLimits.NONE),
                        new AccessControl(() -> AccessView.EMPTY),
                        WriteGuard.NONE);
        ConfigService configs =
                new ConfigService(
                        new ConfigEditor(
                                runtime,
                                configWriter,
                                new EditRules(configValidator, configStateMachine, Layouts.NONE),
                                new LevelGate(MemberLevels.ALONE, state)),
                        dispatcher,
                        Holds.NONE);
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        sender =
                new UdpSender(
                        loops,
                        any,
                        new UdpSender.Limits(ACK, 1 << 16),
                        UdpSubscriptions::acknowledged);
        subscriptions =
                new UdpSubscriptions(
                        runtime, watching, sender, AllowedNetworks.parse(AllowedNetworks.LOOPBACK));
        AccessControl access = new AccessControl(() -> AccessView.EMPTY);
        PatternSubscriptionService.Limits limits = new PatternSubscriptionService.Limits(9, 9);
        ServiceCatalogService catalog = new ServiceCatalogService(validator, writer, naming);

        VersionStore versions = new VersionStore(runtime, configs);
        VersionEndpoints endpoints = new VersionEndpoints(registering, catalog);
        AccountServices accounts =
                AccountServices.of(
                        runtime,
                        log,
                        state,
                        new AuthSettings(Settings.standard()).tokens(),
                        new PasswordHasher(),
                        RetentionJob.Retention.STANDARD.history());
        RpcDispatcher.Services services =
                new RpcDispatcher.Services(
                        runtime,
                        new StandaloneCluster(
                                new NodeAddress("127.0.0.1", 8848), 9848, Optional::empty),
                        Readiness.ALWAYS,
                        NamedRefusals.NONE,
                        registering,
                        catalog,
                        watching,
                        configs,
                        PatternSubscriptionService.ofServices(access, dispatcher, naming, limits),
                        PatternSubscriptionService.ofConfigs(
                                access, dispatcher, configStateMachine, limits),
                        locks(log, state),
                        new McpService(access, versions, endpoints, new McpDocuments()),
                        new AgentService(versions, endpoints, new AgentDocuments()),
                        new AssetService(versions, new AssetDocuments()),
                        /* servesAi= */ true,
                        withoutMetrics(),
                        openLogins(accounts));
        grpc =
                new GrpcServer(
                        new GrpcServer.Sockets(any, loops, Optional.empty()),
                        limits(),
                        new RpcDispatcher(services),
                        (_, _, _) -> {},
                        runtime::millis);
        grpc.start();
        grpc.ready();
        http =
                new HttpServer(
                        loops,
                        HttpLimits.STANDARD,
                        Routers.of(
                                Operation.of(
                                                "Test",
                                                new LongPolls(runtime, configs, Readiness.ALWAYS))
                                        .stream()
                                        .map(one -> one.route("/nacos", _ -> Authenticator.NONE))
                                        .toList(),
                                "/nacos"),
                        AllowedOrigins.of("*"),
                        AccessListener.NONE);
        httpPort = http.start(any, "server.port", Optional.empty());
    }

    private static PushSettings neverSendingAgain() {
        return new PushSettings(
                NEVER, NEVER, NEVER, NEVER, 1 << 10, PushSettings.STANDARD.memory());
    }

    private LockService locks(CommandLog log, StateMachines state) {
        return new LockService(
                runtime,
                state.of(LockState.SUBJECT),
                new LockService.Cluster(log, OptionalLong::empty),
                new LockService.Leases(NEVER, NEVER));
    }

    private static PushCounter withoutMetrics() {
        return new PushCounter() {
            @Override
            public void sent() {}

            @Override
            public void arrived(long tookMillis) {}
        };
    }

    PausableRuntime runtime() {
        return runtime;
    }

    UdpSubscriptions subscriptions() {
        return subscriptions;
    }

    int grpcPort() {
        return grpc.port();
    }

    int httpPort() {
        return httpPort;
    }

    /** Suspends all protocol engines. */
    void hold() {
        CountDownLatch latch = new CountDownLatch(1);
        held = latch;
        loops.group()
                .execute(
                        () -> {
                            try {
                                latch.await();
                            } catch (InterruptedException e) {
                                throw new IllegalStateException(e);
                            }
                        });
    }

    void release() {
        held.countDown();
    }

    /** Registers one instance of the service, whose port stands for the state. */
    ChangeEvent.ServiceChanged serviceChanged(
            int state, ChangeEvent.Acknowledgement acknowledgement) {
        naming.submit(
                        new EphemeralCommand.Register(
                                SERVICE,
                                ClientId.connection("provider"),
                                List.of(Instance.at(SERVICE, "10.0.0.1", state)),
                                false,
                                0))
                .toCompletableFuture()
                .join();
        EncodedValue<ServiceView> view = naming.find(SERVICE).orElseThrow();
        return new ChangeEvent.ServiceChanged(view, "", acknowledgement);
    }

    /** Waits for the subscriber of the service, and returns its push channel. */
    PushChannel subscriber() {
        return Awaitility.await("a subscriber")
                .until(
                        () -> dispatcher.subscriptions(SERVICE).toCompletableFuture().join(),
                        found -> found.size() == 1)
                .getFirst()
                .channel();
    }

    /** Waits for the listener of the configuration, and returns its push channel. */
    PushChannel watcher() {
        return Awaitility.await("a watcher")
                .until(
                        () -> dispatcher.watchers(CONFIG).toCompletableFuture().join(),
                        found -> found.size() == 1)
                .getFirst();
    }

    /** Closes the protocol engines, as when a node stops. */
    void end() {
        release();
        http.close();
        grpc.close();
        sender.close();
        loops.close();
    }

    @Override
    public void close() {
        end();
        runtime.close();
    }

    private static GrpcLimits limits() {
        GrpcLimits standard = GrpcLimits.STANDARD;
        GrpcLimits.Timeouts patience = standard.timeouts();
        return new GrpcLimits(
                standard.inbound(),
                standard.outbound(),
                new GrpcLimits.Timeouts(
                        patience.setup(),
                        patience.quietAfterSetup(),
                        patience.idle(),
                        patience.detection(),
                        ACK,
                        patience.blocked()));
    }

    private static RpcAuthenticator openLogins(AccountServices accounts) {
        return new RpcAuthenticator(
                accounts.verifier(),
                accounts.access(),
                new LoginRefusals(accounts.logins(), _ -> {}),
                new AuthSettings(Settings.standard()).table(_ -> false));
    }
}
