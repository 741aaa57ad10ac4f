package dev.pharos.server.bootstrap.node;

import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.AgreedStore;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.cluster.membership.ClusterMembership;
import dev.pharos.server.cluster.replication.EphemeralReplication;
import dev.pharos.server.cluster.replication.EphemeralSnapshots;
import dev.pharos.server.folder.DiskCheck;
import dev.pharos.server.metrics.Meters;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.StateMachines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Opens the storage and the command logs of a node, and restores its state machines. */
final class NodeState {
    private final NodeRuntime runtime;
    private final ComponentSettings componentSettings;
    private final NodeComponents components;
    private final Optional<ClusterRuntime> cluster;
    private final Meters meters;
    private final Consumer<Runnable> onClose;
    private final PushDispatcher dispatcher;
    private final StateMachines state;
    private final LevelGate gate;
    private final Encryption encryption;
    private final DurableLog log;
    private final EphemeralCommandLog ephemeralLog;

    /**
     * Blocks until the stored data is restored.
     *
     * @param onClose registers an action for the shutdown. Later actions must run first.
     */
    NodeState(
            NodeRuntime runtime,
            Settings settings,
            NodeComponents components,
            Meters meters,
            Consumer<Runnable> onClose)
            throws IOException, SettingException {
        this.runtime = runtime;
        this.componentSettings = new ComponentSettings(settings);
        this.components = components;
        this.cluster = components.cluster();
        this.meters = meters;
        this.onClose = onClose;

        // The storage is closed after the command log, because applying commands writes to it.
        DurableStorage storage = components.storageFactory().open();
        onClose.accept(storage.historyStore()::close);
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
        ephemeralLog = openEphemeralLog();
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
        onClose.accept(guarded.commands()::close);
        if (components.ephemeralSnapshot().isPresent()) {
            Path file = components.ephemeralSnapshot().get();
            onClose.accept(
                    EphemeralSnapshots.start(runtime, file, state.naming().replica())::close);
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
        onClose.accept(check.watch(runtime, components.findings())::close);
    }

    /**
     * Returns the command log that receives the changes of ephemeral instances. In a cluster, this
     * method first fetches the ephemeral instances from all reachable peers.
     */
    private EphemeralCommandLog openEphemeralLog() {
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
        onClose.accept(replication::close);
        return replication.log();
    }

    PushDispatcher dispatcher() {
        return dispatcher;
    }

    StateMachines machines() {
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

    EphemeralCommandLog ephemeralLog() {
        return ephemeralLog;
    }
}
