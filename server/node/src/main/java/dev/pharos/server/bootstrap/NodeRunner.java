package dev.pharos.server.bootstrap;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.console.ConsoleFiles;
import dev.pharos.server.api.http.AccessListener;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.cluster.MembershipPlan;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.bootstrap.node.OperatorAccess;
import dev.pharos.server.bootstrap.node.StoreGuard;
import dev.pharos.server.bootstrap.ports.HostAddressDetector;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.bootstrap.process.IdleHeapTrimmer;
import dev.pharos.server.bootstrap.process.OpenFileLimit;
import dev.pharos.server.bootstrap.process.ProductVersion;
import dev.pharos.server.bootstrap.services.FirstAdmin;
import dev.pharos.server.bootstrap.settings.AuthSettings;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DataFolderStorage;
import dev.pharos.server.bootstrap.storage.DatabaseStorage;
import dev.pharos.server.bootstrap.storage.DurableStorage;
import dev.pharos.server.bootstrap.storage.StoreMarkFile;
import dev.pharos.server.cluster.agreement.StoreAgreement;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.files.SystemError;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.StoreBeginningFile;
import dev.pharos.server.logging.AccessLog;
import dev.pharos.server.logging.LogFiles;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.storage.ConflictPolicy;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a node as a process. It opens the data folder and the log files, and then starts the {@link
 * NodeAssembly}.
 */
final class NodeRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos");

    private static final int IGNORED_NAMED_MAX = 3;

    private final Deque<Closeable> closing = new ArrayDeque<>();
    private final Banner banner;
    private final Optional<FirstAdmin> firstAdmin;

    NodeRunner(LoadedSettings loaded, Path data, BiConsumer<String, Throwable> broken)
            throws IOException, SettingException {
        Settings settings = loaded.settings();
        try {
            StartCheck.require(loaded); // Check the settings before creating any file.
            DataFolder folder = DataFolder.open(data);
            closing.push(folder::close);
            Path logFolder = logFolder(settings, folder);
            LogFiles logs = openLogs(logFolder);
            closing.push(logs::close);
            closing.push(() -> LOG.info("stopped pid={}", ProcessHandle.current().pid()));
            logIgnoredSettings(loaded);

            SystemRuntime runtime = new SystemRuntime(broken);
            closing.push(runtime::close);
            runtime.tasks()
                    .execute(() -> HostAddressDetector.warning(settings).ifPresent(LOG::warn));
            Findings findings = FindingRegistry.ofStartingNode(runtime);
            OpenFileLimit.ofThisProcess().finding().ifPresent(findings::report);
            new TlsPorts(settings).reportPlainText(findings);
            loaded.findings().forEach(findings::report);
            AuthSettings.findings(loaded).forEach(findings::report);
            StoreGuard store = new StoreGuard(loaded, folder, findings);
            StoreMark lastStore = lastStore(loaded, folder);
            LoadedSettings decided = store.decide();
            String id = folder.nodeId(runtime.random());
            RaftSettings raft = new ComponentSettings(settings).raft(folder.log(), id);
            Optional<ClusterRuntime> cluster =
                    settings.of(SettingKeys.STANDALONE)
                            ? Optional.empty()
                            : Optional.of(
                                    openCluster(runtime, decided, folder, id, lastStore, findings));
            DurableStorage.Factory storage =
                    new DatabaseStorage.Options(
                                    decided, folder.path(), ConflictPolicy.STOP, findings, cluster)
                            .over(() -> DataFolderStorage.open(raft, cluster));
            Optional<OperatorAccess> operator =
                    Optional.of(OperatorAccess.generate(folder, settings));
            var components =
                    new NodeComponents(
                            Optional.of(StoreMarkFile.addressOf(decided))
                                    .filter(one -> !one.isEmpty()),
                            store.guard(storage),
                            Optional.of(folder.ephemeralSnapshot()),
                            Optional.of(new StoreBeginningFile(folder.path())),
                            cluster,
                            accesses(settings, logFolder),
                            findings,
                            operator,
                            new PasswordHasher());
            NodeAssembly assembly = NodeAssembly.start(runtime, settings, components);
            closing.push(assembly::close);
            this.firstAdmin =
                    settings.of(SettingKeys.FIRST_ADMIN)
                            ? Optional.of(assembly.firstAdmin())
                            : Optional.empty();
            this.banner =
                    new Banner(
                            settings,
                            assembly.endpoints(),
                            cluster.map(ClusterRuntime::self),
                            new Banner.Folders(folder.path(), logFolder),
                            components.database(),
                            assembly.readiness(),
                            ConsoleFiles.isBuilt());
            folder.writeAddresses(banner.addresses(), banner.localUrl());
            IdleHeapTrimmer.keepSmall(runtime);
        } catch (IOException | SettingException e) {
            // The class Main also prints this message to standard error.
            LOG.info("cannot start: {}", e.getMessage());
            closeAll();
            if (SystemError.ADDRESS_IN_USE.hasCaused(e)) {
                // This node has closed its own ports, so any port still in use belongs to another
                // process.
                List<Findings.Finding> taken = StartCheck.takenPorts(settings);
                if (!taken.isEmpty()) {
                    throw new FindingException(taken.getFirst());
                }
            }
            Optional<Findings.Finding> finding = StartFindings.ofFailure(e, data);
            if (finding.isPresent()) {
                throw new FindingException(finding.get());
            }
            throw e;
        }
        LOG.info("ready version={} {}", ProductVersion.current(), banner.addresses());
    }

    /**
     * Returns where this node stored its configurations when it last ran as a cluster member: in
     * the data folder or in a database.
     */
    private static StoreMark lastStore(LoadedSettings loaded, DataFolder folder)
            throws IOException {
        StoreMarkFile file = new StoreMarkFile(folder);
        if (loaded.settings().of(SettingKeys.STANDALONE)) {
            file.delete();
            return StoreMark.NONE;
        }
        StoreMark mark = file.read(loaded);
        // Save the result now. It may have been inferred from files in the data folder that the
        // startup is about to change.
        file.keep(mark);
        return mark;
    }

    private ClusterRuntime openCluster(
            NodeRuntime runtime,
            LoadedSettings loaded,
            DataFolder folder,
            String id,
            StoreMark lastStore,
            Findings findings)
            throws IOException, SettingException {
        Settings settings = loaded.settings();
        MembershipPlan plan = StartCheck.plan(settings);
        StoreAgreement store =
                new StoreAgreement(
                        runtime,
                        StoreMarkFile.addressOf(loaded),
                        lastStore,
                        new StoreMarkFile(folder));
        var compared =
                new ClusterRuntime.Compared(
                        new ComponentSettings(settings).memory(Runtime.getRuntime().maxMemory()),
                        store,
                        SharedSettings.of(settings));
        ClusterRuntime cluster =
                new ClusterRuntime(
                        runtime, plan, folder.clusterState(), new NodeId(id), compared, findings);
        closing.push(cluster::close);
        return cluster;
    }

    /**
     * Logs warnings about the settings. If many settings are ignored, only the log file lists their
     * names, and the terminal shows how many there are.
     */
    private static void logIgnoredSettings(LoadedSettings loaded) {
        Stream.concat(loaded.notes().stream(), new AuthSettings(loaded.settings()).notes().stream())
                .forEach(note -> LOG.warn("{}", note.withEnglish("settings: " + note)));
        List<String> ignored = loaded.ignored();
        if (ignored.size() > IGNORED_NAMED_MAX) {
            LOG.warn(
                    "{}",
                    Phrase.inContext(
                                    "warning",
                                    "settings: {count} settings have no effect in Pharos; nacos.log"
                                            + " lists them")
                            .with("count", ignored.size()));
            ignored.forEach(
                    key -> LOG.info("settings: this setting has no effect in Pharos: {}", key));
        } else if (!ignored.isEmpty()) {
            LOG.warn(
                    "{}",
                    Phrase.inContext(
                                    "warning",
                                    "settings: these settings have no effect in Pharos: {names}")
                            .with("names", String.join(", ", ignored)));
        }
    }

    private static Path logFolder(Settings settings, DataFolder folder) {
        String set = settings.of(SettingKeys.LOGS_FOLDER);
        return set.isEmpty() ? folder.path().resolve("logs") : Path.of(set).toAbsolutePath();
    }

    private AccessListener accesses(Settings settings, Path logs) {
        if (!settings.of(SettingKeys.HTTP_ACCESS_LOG)) {
            return AccessListener.NONE;
        }
        AccessLog log = AccessLog.open(logs);
        closing.push(log::close);
        return access -> {
            String ip = access.remote().getAddress().getHostAddress();
            var outcome = new AccessLog.Outcome(access.status(), access.bytes(), access.nanos());
            long now = System.currentTimeMillis();
            log.offer(new AccessLog.Line(ip, access.method(), access.path(), outcome, now));
        };
    }

    /**
     * Returns the component that creates the first administrator automatically. Returns empty if
     * the settings require creating that account through the API.
     */
    Optional<FirstAdmin> firstAdmin() {
        return firstAdmin;
    }

    Banner banner() {
        return banner;
    }

    /**
     * Waits for running requests to finish, writes buffered log lines, and releases the data
     * folder. Blocks for a few seconds.
     */
    @Override
    public void close() {
        LOG.info("stopping pid={}", ProcessHandle.current().pid());
        closeAll();
    }

    private void closeAll() {
        while (!closing.isEmpty()) {
            try {
                closing.pop().close();
            } catch (IOException e) {
                LOG.warn("a shutdown step failed: {}", e.toString());
            }
        }
    }

    private static LogFiles openLogs(Path folder) throws IOException {
        try {
            return LogFiles.open(folder);
        } catch (IOException e) {
            throw new PhrasedException(
                    new Phrase(
                                    "the log folder {folder} cannot be written. Fix its"
                                            + " permissions, or set pharos.logs to a folder that"
                                            + " this user can write to")
                            .with("folder", folder),
                    e);
        }
    }
}
