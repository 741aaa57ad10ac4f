package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.backup.DatabaseBackup;
import dev.pharos.server.backup.DatabaseRestore;
import dev.pharos.server.backup.PendingRestore;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.cluster.agreement.StoreAgreement;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.metrics.LogMeter;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.settings.DatabaseSettings;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.NamedRefusals;
import dev.pharos.server.spi.store.ClusterStore;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.storage.ConflictPolicy;
import dev.pharos.server.storage.DatabaseHistory;
import dev.pharos.server.storage.DatabasePeers;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.RoutingCommandLog;
import dev.pharos.server.storage.StorageSettings;
import dev.pharos.server.storage.factory.Databases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores configurations and namespaces in MySQL, and everything else in the data folder.
 *
 * <p>The data folder may still have old configurations from before the switch to MySQL. They are
 * not served to clients. They are loaded into a separate state machine only so that the next
 * snapshot does not drop them.
 *
 * @param disk the storage in the data folder
 * @param historyStore the history of configurations, which is in the database
 */
public record DatabaseStorage(
        DurableStorage disk, DatabaseHistory historyStore, StorageSettings storage, Options options)
        implements DurableStorage {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    /**
     * The settings of the storage, and the parts of the node that it needs.
     *
     * @param folder the data folder
     * @param policy what to do if the folder and the database have different configurations
     * @param findings receives the problems of the database
     * @param cluster the connection to the other nodes, or empty on a standalone node
     */
    public record Options(
            LoadedSettings loaded,
            Path folder,
            ConflictPolicy policy,
            Findings findings,
            Optional<ClusterRuntime> cluster) {
        private Phrase node() {
            return cluster.map(one -> new Phrase("node {node}").with("node", one.self().address()))
                    .orElseGet(() -> new Phrase("this node"));
        }

        /**
         * Returns the storage that the settings select: {@code disk}, with or without a database.
         */
        public Factory over(Factory disk) throws IOException, SettingException {
            Optional<StorageSettings> database = settings(loaded);
            if (database.isPresent()) {
                return () -> open(disk.open(), database.get());
            }
            Optional<PendingRestore> restore = PendingRestore.read(folder);
            if (restore.isPresent()) {
                restore.get().requireAccounts();
                return () -> new RestoredStorage(disk.open(), restore.get());
            }
            return disk;
        }

        /** Opens the history in the database. */
        public DatabaseStorage open(DurableStorage disk, StorageSettings storage) {
            return new DatabaseStorage(
                    disk, Databases.history(storage, refusals()::name), storage, this);
        }

        NamedRefusals refusals() {
            return new NamedRefusals(cluster.map(one -> one.self().address()));
        }
    }

    /**
     * Returns the storage settings, or empty if the node uses no database. Logs a warning for each
     * ignored database setting.
     */
    public static Optional<StorageSettings> settings(LoadedSettings loaded)
            throws SettingException {
        if (loaded.database().isEmpty()) {
            return Optional.empty();
        }
        DatabaseSettings database = loaded.database().get();
        Settings settings = loaded.settings();

        StorageSettings storage =
                new StorageSettings(
                        database.addresses(),
                        database.pool(),
                        settings.of(SettingKeys.LOG_TIMEOUT),
                        settings.of(SettingKeys.LOG_QUEUE_MAX),
                        settings.of(SettingKeys.LOG_QUEUE_SIZE_MAX),
                        StorageSettings.POLL,
                        StorageSettings.CATCH_UP_TIME,
                        loaded.isOpenByDefault());
        try {
            for (String remark : Databases.check(storage)) {
                LOG.warn("settings: {}", remark);
            }
        } catch (IllegalArgumentException e) {
            throw new SettingException(Phrase.messageOf(e));
        }
        return Optional.of(storage);
    }

    @Override
    public Subjects subjects() {
        return disk.subjects();
    }

    @Override
    public DurableLog start(NodeRuntime runtime, StateMachines state, LogMeter meter)
            throws IOException {
        Optional<PendingRestore> pending = PendingRestore.read(options.folder());
        Optional<StoreAgreement> agreement = options.cluster().map(ClusterRuntime::store);
        // Opening the DatabaseStore starts reading the database in the background, in parallel with
        // the rest of this method.
        DatabaseStore configs = open(runtime, state);
        var settings = new ComponentSettings(options.loaded().settings());
        var withoutClients = new PushDispatcher(runtime, settings.push(), PushMeter.fresh());
        var configsOfFolder =
                new ConfigStateMachine(
                        runtime, settings.state(), withoutClients, disk.historyStore());
        StateMachines ofFolder = state.with(configsOfFolder);
        ofFolder.announceChanges(false);
        NacosAccounts accounts =
                configs.accounts(
                        new CommonAccountsFile(DataFolder.commonAccounts(options.folder())));
        Optional<DurableLog> started = Optional.empty();
        try {
            if (pending.isPresent()) {
                configs.awaitState();
                try (DatabaseRestore restore =
                        new DatabaseRestore(pending.get(), configs, accounts)) {
                    started = Optional.of(disk.start(runtime, ofFolder, meter));
                    restore.write(
                            ofFolder.snapshot().toCompletableFuture().join(),
                            disk.historyStore()::load);
                }
            } else {
                started = Optional.of(disk.start(runtime, ofFolder, meter));
                configs.awaitState();
                if (agreement.map(StoreAgreement::needsImport).orElse(true)) {
                    configs.takeOver(
                            configsOfFolder.snapshot().toCompletableFuture().join(),
                            disk.historyStore()::load,
                            options.policy());
                } else {
                    configs.keepCopy();
                }
            }
        } catch (IOException e) {
            configs.close();
            started.ifPresent(log -> log.commands().close());
            throw e;
        }
        DurableLog services = started.orElseThrow();
        NamedRefusals named = options.refusals();
        state.configs().setCatchUpStatus(named.of(configs));
        RoutingCommandLog all = new RoutingCommandLog(services.commands(), configs);
        return new DurableLog(
                named.of(all),
                named.of(all.ofConfigs()),
                services.commands(),
                new DatabaseBackup(runtime, all, state, historyStore, subjects()),
                () -> configs.refusal().map(named::name).or(services.refusal()),
                services.member(),
                Optional.of(
                        new DurableLog.Tables(
                                configs.recovery(),
                                accounts,
                                configs.contents(),
                                configs.freshness())));
    }

    private DatabaseStore open(NodeRuntime runtime, StateMachines state) {
        var dependencies =
                new DatabaseStore.Dependencies(
                        state,
                        state.configs(),
                        new ChangeLogCodec(),
                        new ConfigCopyFile(options.folder(), options.node()),
                        options.findings(),
                        options.cluster()
                                .<ClusterStore>map(ClusterRuntime::store)
                                .orElse(ClusterStore.STANDALONE));
        DatabaseStore configs = Databases.open(runtime, storage, dependencies);
        options.cluster()
                .map(
                        one ->
                                new DatabasePeers(
                                        one.network(),
                                        () -> others(one),
                                        () ->
                                                one.membership().voters().isEmpty()
                                                        ? one.view().now().nodes().size()
                                                        : others(one).size() + 1,
                                        one.membership()::levelOf))
                .ifPresent(configs::exchange);
        configs.keepInformed(historyStore);
        return configs;
    }

    /**
     * Leaves out the unreachable nodes that are no members, such as the nodes lost in a recovery.
     */
    private static List<NodeId> others(ClusterRuntime cluster) {
        List<NodeId> members = cluster.membership().voters();
        return cluster.view().now().otherIds().stream()
                .filter(
                        id ->
                                members.isEmpty()
                                        || members.contains(id)
                                        || cluster.network().reaches(id))
                .toList();
    }
}
