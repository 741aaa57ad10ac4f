package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.Fault;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.ListenPorts;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.settings.DirectorySettings;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.cluster.membership.ClusterMaintenance;
import dev.pharos.server.cluster.membership.ClusterMembership;
import dev.pharos.server.cluster.membership.StandaloneCluster;
import dev.pharos.server.cluster.membership.TroubleHandler;
import dev.pharos.server.cluster.transport.PeerConnections;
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
import dev.pharos.server.spi.log.NamedRefusals;
import dev.pharos.server.spi.log.StateMemoryLimits;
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
    private final NodeState stored;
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

        stored = new NodeState(runtime, settings, components, meters, this::onClose);
        log = stored.log();
        Optional<ClusterMembership> membership = cluster.map(ClusterRuntime::membership);

        // Create the services that all client APIs share.
        var logs = new NodeServices.Logs(stored.ephemeralLog(), log, stored.encryption().keys());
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
                        stored.dispatcher(),
                        memory,
                        stored.gate(),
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
        state().refuseOutdatedReadsWhile(() -> handler.unreadyReason().isPresent());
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
        return stored.dispatcher();
    }

    StateMachines state() {
        return stored.machines();
    }

    LevelGate gate() {
        return stored.gate();
    }

    Encryption encryption() {
        return stored.encryption();
    }

    DurableLog log() {
        return log;
    }

    ServicesByAddress servicesByAddress() {
        return new ServicesByAddress(services.accounts().access(), state().naming());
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
