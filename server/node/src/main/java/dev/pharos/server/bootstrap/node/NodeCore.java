package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.Fault;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.ListenPorts;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.settings.DirectorySettings;
import dev.pharos.server.bootstrap.storage.AgreedStore;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.cluster.membership.ClusterMaintenance;
import dev.pharos.server.cluster.membership.ClusterMembership;
import dev.pharos.server.cluster.membership.StandaloneCluster;
import dev.pharos.server.cluster.membership.TroubleHandler;
import dev.pharos.server.cluster.replication.EphemeralReplication;
import dev.pharos.server.cluster.replication.EphemeralSnapshots;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.folder.DiskCheck;
import dev.pharos.server.folder.LastBackup;
import dev.pharos.server.metrics.Meters;
import dev.pharos.server.metrics.PeerMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.ServicesByAddress;
import dev.pharos.server.service.account.AccountSync;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.Readiness;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.FormationControl;
import dev.pharos.server.spi.cluster.Maintenance;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.NamedRefusals;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.StateMachines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The parts of a node that its APIs and features share: the state machines, the command logs, the
 * application services, and the view of the cluster.
 */
final class NodeCore {
    private final NodeRuntime runtime;
    private final Settings settings;
    private final ComponentSettings componentSettings;
    private final NodeComponents components;
    private final Findings findings;
    private final LastBackup lastBackup;
    private final Optional<ClusterRuntime> cluster;
    private final ListenPorts ports;
    private final AdvertisedEndpoints endpoints;
    private final Meters meters;
    private final NodeBuffers buffers = new NodeBuffers();
    private final PushDispatcher dispatcher;
    private final StateMachines state;
    private final LevelGate gate;
    private final Encryption encryption;
    private final DurableLog log;
    private final NodeServices services;
    private final ClusterView view;
    private final FormationControl formation;
    private final Readiness readiness;
    private final Optional<Maintenance> maintenance;

    private final Deque<Runnable> closing = new ArrayDeque<>();

    /**
     * Opens the storage, restores the stored data into the state machines, and creates the
     * application services.
     */
    NodeCore(NodeRuntime runtime, Settings settings, NodeComponents components)
            throws IOException, SettingException {
        this.runtime = runtime;
        this.settings = settings;
        this.components = components;
        componentSettings = new ComponentSettings(settings);
        findings = components.findings();
        lastBackup = new LastBackup(components.ephemeralSnapshot().map(Path::getParent));
        cluster = components.cluster();
        ports = ListenPorts.of(settings);
        endpoints = AdvertisedEndpoints.of(settings, ports);
        Optional<PeerConnections> peers = cluster.map(ClusterRuntime::network);
        meters =
                Meters.of(
                        endpoints.context(),
                        peers.map(PeerConnections::meter).orElseGet(PeerMeter::new));
        peers.map(PeerConnections::messageBudget).ifPresent(buffers::add);

        // The storage is closed after the command log, because applying commands writes to it.
        DurableStorage storage = components.storageFactory().open();
        onClose(storage.historyStore()::close);
        dispatcher = new PushDispatcher(runtime, componentSettings.push(), meters.push());
        state = storage.stateMachines(runtime, componentSettings.state(), dispatcher);

        // Open the command logs, which put commands in order and deliver them to the state
        // machines.
        Optional<ClusterMembership> membership = cluster.map(ClusterRuntime::membership);
        gate =
                new LevelGate(
                        membership.map(ClusterMembership::levels).orElse(MemberLevels.ALONE),
                        state);
        membership.ifPresent(members -> members.requireLevel(state.level()::get));
        membership.ifPresent(members -> state.configs().clock().setPeers(members::peerClocks));
        encryption = new Encryption(settings, state);
        log = restoreState(storage).wrapped(gate::guard).wrapped(encryption::inFrontOf);
        components.ephemeralSnapshot().map(Path::getParent).ifPresent(this::watchDisk);

        // Create the services that all client APIs share.
        var logs = new NodeServices.Logs(ephemeralLog(), log, encryption.keys());
        var memory =
                new MemoryMonitor(
                        findings,
                        () ->
                                membership
                                        .map(ClusterMembership::peerMemoryLimits)
                                        .orElse(StateMemoryLimits.NONE));
        services =
                NodeServices.of(
                        runtime,
                        componentSettings,
                        logs,
                        dispatcher,
                        memory,
                        gate,
                        components.hasher());
        new DirectorySettings(settings).apply(services.accounts().logins(), findings);
        log.tables().map(DurableLog.Tables::accounts).ifPresent(this::syncAccounts);

        var alone =
                new StandaloneCluster(
                        endpoints.address(), endpoints.grpcPort(), log.member().status());
        view = membership.map(ClusterMembership::view).orElse(alone);
        formation = membership.map(FormationControl.class::cast).orElse(alone);
        Optional<TroubleHandler> trouble = log.member().health().flatMap(this::handleTrouble);
        readiness = trouble.map(Readiness.class::cast).orElse(Readiness.ALWAYS);
        maintenance =
                trouble.map(
                        one ->
                                ClusterMaintenance.open(
                                        runtime,
                                        membership.orElseThrow(),
                                        one,
                                        log.member().raft()));
    }

    /**
     * Restores the data that the node had before it last stopped. Durable data is restored first,
     * then ephemeral instances.
     */
    private DurableLog restoreState(DurableStorage storage) throws IOException {
        cluster.ifPresent(one -> state.naming().replica().joinCluster(one.incarnation()));
        state.announceChanges(false);
        DurableLog started = storage.start(runtime, state, meters.log());
        DurableLog guarded =
                cluster.map(one -> new AgreedStore(one).guard(started, state.configs()))
                        .orElse(started);
        onClose(guarded.commands()::close);
        if (components.ephemeralSnapshot().isPresent()) {
            Path file = components.ephemeralSnapshot().get();
            onClose(EphemeralSnapshots.start(runtime, file, state.naming().replica())::close);
        }
        state.announceChanges(true);
        return guarded;
    }

    private void watchDisk(Path folder) {
        var check =
                new DiskCheck(
                        folder,
                        meters.log().writes(),
                        log.member().refusal(),
                        log.member().health());
        onClose(check.watch(runtime, findings)::close);
    }

    /**
     * Returns the command log that receives the changes of ephemeral instances. In a cluster, this
     * method first fetches the ephemeral instances from all reachable peers.
     */
    private EphemeralCommandLog ephemeralLog() {
        EphemeralCommandLog local = state.naming()::submit;
        if (cluster.isEmpty()) {
            return local;
        }
        var dependencies =
                new EphemeralReplication.Dependencies(
                        local,
                        state.naming().replica(),
                        cluster.get().network(),
                        cluster.get().view(),
                        cluster.get().membership()::levelOf);
        EphemeralReplication replication =
                EphemeralReplication.start(runtime, componentSettings.replication(), dependencies)
                        .toCompletableFuture()
                        .join();
        onClose(replication::close);
        return replication.log();
    }

    private void syncAccounts(NacosAccounts tables) {
        AccountServices own = services.accounts();
        own.accounts().awaitNacosAccounts(true);
        new AccountSync(runtime, tables, own.accountLog(), own.logins(), findings)
                .start(() -> own.accounts().awaitNacosAccounts(false));
    }

    /** Starts the {@link TroubleHandler}, or returns empty on a standalone node. */
    private Optional<TroubleHandler> handleTrouble(MemberHealth health) {
        if (cluster.isEmpty()) {
            return Optional.empty();
        }
        var sources = new TroubleHandler.Sources(log.refusal(), health, log.member().raft());
        TroubleHandler handler = TroubleHandler.start(runtime, cluster.get().membership(), sources);
        onClose(handler::close);
        state.refuseOutdatedReadsWhile(() -> handler.unreadyReason().isPresent());
        return Optional.of(handler);
    }

    NodeRuntime runtime() {
        return runtime;
    }

    Settings settings() {
        return settings;
    }

    ComponentSettings componentSettings() {
        return componentSettings;
    }

    NodeComponents components() {
        return components;
    }

    Findings findings() {
        return findings;
    }

    Optional<ClusterRuntime> cluster() {
        return cluster;
    }

    ListenPorts ports() {
        return ports;
    }

    AdvertisedEndpoints endpoints() {
        return endpoints;
    }

    Meters meters() {
        return meters;
    }

    NodeBuffers buffers() {
        return buffers;
    }

    PushDispatcher dispatcher() {
        return dispatcher;
    }

    StateMachines state() {
        return state;
    }

    LevelGate gate() {
        return gate;
    }

    Encryption encryption() {
        return encryption;
    }

    DurableLog log() {
        return log;
    }

    ServicesByAddress servicesByAddress() {
        return new ServicesByAddress(services.accounts().access(), state.naming());
    }

    LastBackup lastBackup() {
        return lastBackup;
    }

    NodeServices services() {
        return services;
    }

    ClusterView view() {
        return view;
    }

    FormationControl formation() {
        return formation;
    }

    /** Says whether clients should use another node. */
    Readiness readiness() {
        return readiness;
    }

    /** Returns the cluster operations, or empty on a standalone node. */
    Optional<Maintenance> maintenance() {
        return maintenance;
    }

    /** Returns why durable writes are currently refused, or empty if they are accepted. */
    Optional<Fault> refusal() {
        return log.refusal().get().or(view::refusal);
    }

    /**
     * Returns the helper that adds this node's address to error messages. On a standalone node, the
     * helper adds nothing.
     */
    NamedRefusals refusals() {
        return settings.of(SettingKeys.STANDALONE)
                ? NamedRefusals.NONE
                : new NamedRefusals(Optional.of(address()));
    }

    /** Returns the address by which the cluster currently knows this node. */
    NodeAddress address() {
        return view.now().ownNode().address();
    }

    /** Returns a writer for the Raft log. It logs each command in the log file of {@code topic}. */
    CommandWriter writer(String topic) {
        return new CommandWriter(
                log.services(), services.accounts().access(), new DecisionLog(topic));
    }

    /** Registers an action for {@link #close}. Actions that are registered later run first. */
    void onClose(Runnable action) {
        closing.push(action);
    }

    void close() {
        while (!closing.isEmpty()) {
            closing.pop().run();
        }
    }
}
