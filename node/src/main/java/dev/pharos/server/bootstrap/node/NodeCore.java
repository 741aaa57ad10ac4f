package dev.pharos.server.bootstrap.node;

import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.settings.DirectorySettings;
import dev.pharos.server.bootstrap.storage.AgreedStorage;
import dev.pharos.server.bootstrap.storage.DurableLog;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.cluster.replication.EphemeralReplication;
import dev.pharos.server.cluster.replication.EphemeralSnapshots;
import dev.pharos.server.folder.DiskCheck;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.account.AccountSync;
import dev.pharos.server.service.memory.MemoryMonitor;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.log.MemberLevels;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.spi.naming.EphemeralCommandLog;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.SubjectMachine;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The parts of a node that do not depend on the client APIs: the state machines, the command logs
 * and the application services.
 */
record NodeCore(
        PushDispatcher dispatcher,
        StateMachines stateMachines,
        LevelGate gate,
        Encryption encryption,
        DurableLog log,
        NodeServices services) {
    /**
     * Opens the storage, restores the stored data into the state machines, and creates the
     * application services.
     */
    static NodeCore open(NodeContext node) throws IOException, SettingException {
        NodeRuntime runtime = node.runtime();
        ComponentSettings settings = node.componentSettings();

        // Create the push dispatcher and the state machines.
        PushDispatcher dispatcher =
                new PushDispatcher(runtime, settings.push(), node.meters().push());
        NamingStateMachine naming = new NamingStateMachine(runtime, settings.state(), dispatcher);
        DurableStorage storage = openStorage(node);
        StateMachines stateMachines =
                new StateMachines(
                        naming,
                        new ConfigStateMachine(
                                runtime, settings.state(), dispatcher, storage.historyStore()),
                        SubjectMachine.of(runtime, settings.state(), storage.subjects().all()));

        // Open the command logs, which put commands in order and deliver them to the state
        // machines.
        LevelGate gate =
                new LevelGate(
                        node.cluster().map(ClusterRuntime::levels).orElse(MemberLevels.ALONE),
                        stateMachines);
        node.cluster()
                .ifPresent(
                        cluster -> cluster.membership().requireLevel(stateMachines.level()::get));
        Encryption encryption = new Encryption(runtime, node.settings(), stateMachines);
        DurableLog log =
                restoreState(node, storage, stateMachines)
                        .wrapped(gate::guard)
                        .wrapped(encryption::inFrontOf);
        node.components()
                .ephemeralSnapshot()
                .map(Path::getParent)
                .ifPresent(folder -> watchDisk(node, folder, log));
        var logs = new NodeServices.Logs(ephemeral(node, naming), log, encryption.decryption());

        // Create the services that all client APIs share.
        NodeServices services =
                NodeServices.of(
                        runtime, settings, logs, stateMachines, dispatcher, memory(node), gate);
        new DirectorySettings(node.settings()).apply(services.accounts().logins(), node.findings());
        log.accounts().ifPresent(nacosAccounts -> syncAccounts(node, nacosAccounts, services));
        return new NodeCore(dispatcher, stateMachines, gate, encryption, log, services);
    }

    private static void watchDisk(NodeContext node, Path folder, DurableLog log) {
        FindingWatch watch =
                DiskCheck.watch(
                        node.runtime(),
                        folder,
                        node.meters().log().writes(),
                        log.servicesRefusal(),
                        log.health(),
                        node.findings());
        node.onClose(watch::close);
    }

    /**
     * Restores the data that the node had before it last stopped. Durable data is restored first,
     * then ephemeral instances.
     */
    private static DurableLog restoreState(
            NodeContext node, DurableStorage storage, StateMachines stateMachines)
            throws IOException {
        if (node.cluster().isPresent()) {
            stateMachines.naming().replica().joinCluster(node.cluster().get().incarnation());
        }
        stateMachines.announceChanges(false);
        DurableLog log = storage.start(node.runtime(), stateMachines, node.meters().log());
        node.onClose(log.commands()::close);
        if (node.components().ephemeralSnapshot().isPresent()) {
            EphemeralSnapshots snapshots =
                    EphemeralSnapshots.start(
                            node.runtime(),
                            node.components().ephemeralSnapshot().get(),
                            stateMachines.naming().replica());
            node.onClose(snapshots::close);
        }
        stateMachines.announceChanges(true);
        return log;
    }

    /**
     * Returns the command log that receives the changes of ephemeral instances. In a cluster, this
     * method first fetches the ephemeral instances from all reachable peers.
     */
    private static EphemeralCommandLog ephemeral(NodeContext node, NamingStateMachine naming) {
        EphemeralCommandLog local = naming::submit;
        if (node.cluster().isEmpty()) {
            return local;
        }
        ClusterRuntime cluster = node.cluster().get();
        EphemeralReplication.Dependencies dependencies =
                new EphemeralReplication.Dependencies(
                        local, naming.replica(), cluster.network(), cluster.view());
        EphemeralReplication replication =
                EphemeralReplication.start(
                                node.runtime(),
                                node.componentSettings().replication(),
                                dependencies)
                        .toCompletableFuture()
                        .join();
        node.onClose(replication::close);
        return replication.log();
    }

    /**
     * Opens the durable storage. At shutdown, the storage is closed after the command log, because
     * applying commands writes to the storage.
     */
    private static DurableStorage openStorage(NodeContext node) throws IOException {
        DurableStorage opened = node.components().storageFactory().open();
        DurableStorage storage =
                node.cluster()
                        .<DurableStorage>map(cluster -> new AgreedStorage(opened, cluster))
                        .orElse(opened);
        node.onClose(storage.historyStore()::close);
        return storage;
    }

    private static void syncAccounts(
            NodeContext node, NacosAccounts nacosAccounts, NodeServices services) {
        AccountServices accounts = services.accounts();
        accounts.accounts().awaitNacosAccounts(true);
        new AccountSync(
                        node.runtime(),
                        nacosAccounts,
                        accounts.ofCluster(services.barrier()),
                        node.findings())
                .start(() -> accounts.accounts().awaitNacosAccounts(false));
    }

    private static MemoryMonitor memory(NodeContext node) {
        return new MemoryMonitor(
                node.findings(),
                () ->
                        node.cluster()
                                .map(ClusterRuntime::peerMemoryLimits)
                                .orElse(StateMemoryLimits.NONE));
    }
}
