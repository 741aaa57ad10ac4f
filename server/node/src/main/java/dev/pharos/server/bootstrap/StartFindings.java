package dev.pharos.server.bootstrap;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.node.Encryption;
import dev.pharos.server.bootstrap.node.StoreGuard;
import dev.pharos.server.bootstrap.node.TakeoverCheck;
import dev.pharos.server.bootstrap.process.OpenFileLimit;
import dev.pharos.server.bootstrap.settings.AuthSettings;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DatabaseStorage;
import dev.pharos.server.cluster.membership.ClusterStateFile;
import dev.pharos.server.files.SystemError;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.DiskCheck;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.settings.StoreChoice;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks a stopped node for problems that would prevent it from starting or from working well.
 * Unlike a real start, this check continues after an error and changes nothing.
 *
 * <p>It does not read the Raft log or the snapshots. It does not contact the database or other
 * nodes.
 */
public final class StartFindings {
    private final Path folder;

    /**
     * The problems found so far. This is a set because one wrong setting can fail several checks,
     * and should be reported only once.
     */
    private final Set<Finding> all = new LinkedHashSet<>();

    /** The node id in the data folder. Empty if the folder is new or damaged. */
    private Optional<String> nodeId = Optional.empty();

    private StartFindings(Path folder) {
        this.folder = folder;
    }

    /**
     * Returns the problems that a node would have if it started with this data folder. {@code
     * flags} and {@code home} mean the same as in {@link StartCheck#run}.
     */
    public static List<Finding> of(List<String> flags, Path home, Path folder) {
        StartFindings check = new StartFindings(folder);
        check.checkFolder();
        check.ofSettings(() -> check.checkSettings(StartCheck.load(flags, home)));
        DiskCheck.space(folder).ifPresent(check.all::add);
        OpenFileLimit.ofThisProcess().finding().ifPresent(check.all::add);
        return List.copyOf(check.all);
    }

    /**
     * If the data folder has caused a startup failure, returns the {@link Finding} that {@code
     * pharos doctor} would show for it. Returns empty for any other cause.
     */
    static Optional<Finding> ofFailure(Exception failure, Path folder) {
        return ofFailure(failure, folder, DiskCheck.space(folder));
    }

    static Optional<Finding> ofFailure(Exception failure, Path folder, Optional<Finding> space) {
        // The failure may be about a different disk, such as the disk with the log files. Report a
        // problem only if the data folder's own disk is full.
        if (SystemError.NO_SPACE.hasCaused(failure)) {
            return space.filter(one -> one.kind() == FindingKind.DISK_FULL);
        }
        if (failure instanceof FindingException || !(failure instanceof IOException)) {
            return Optional.empty();
        }
        // Check whether the whole data folder is read-only. The exception does not show this,
        // because it names only the one file that could not be written.
        Optional<Finding> readOnly =
                DataFolder.check(folder)
                        .filter(one -> one.kind() == FindingKind.FOLDER_NOT_WRITABLE);
        return readOnly.isEmpty()
                        && failure instanceof AccessDeniedException denied
                        && isIn(folder, denied.getFile())
                ? Optional.of(notWritable(folder, denied))
                : readOnly;
    }

    private static boolean isIn(Path folder, String file) {
        try {
            return Path.of(file).startsWith(folder.toRealPath());
        } catch (IOException _) {
            return false;
        }
    }

    private static Finding notWritable(Path folder, AccessDeniedException denied) {
        return FindingKind.FOLDER_NOT_WRITABLE
                .at(folder)
                .with(
                        "reason",
                        new Phrase("{file}: Permission denied")
                                .with("file", String.valueOf(denied.getFile())));
    }

    private void checkFolder() {
        try {
            Optional<String> id = DataFolder.storedNodeId(folder);
            if (id.isPresent()) {
                var log = ComponentSettings.standard().raft(DataFolder.log(folder), id.get());
                ClusterStateFile.open(state()).requireLog(log.member().hasData());
            }
            nodeId = id;
        } catch (AccessDeniedException e) {
            // Report this as a permission problem. If it were reported as a damaged folder, the
            // operator would be advised to empty the folder, and would destroy intact data.
            all.add(notWritable(folder, e));
        } catch (IOException e) {
            all.add(FindingException.findingOf(e, FindingKind.FOLDER_DAMAGED, folder));
        }
    }

    private void checkSettings(LoadedSettings loaded) {
        Settings settings = loaded.settings();
        StartCheck.requirements(loaded).forEach(this::ofSettings);
        ofSettings(() -> all.addAll(StartCheck.takenClientPorts(settings)));
        if (!settings.of(SettingKeys.STANDALONE)) {
            ofSettings(() -> checkList(settings));
        }
        all.addAll(loaded.findings());
        all.addAll(AuthSettings.findings(loaded));
        Encryption.checkKeyFile(settings).ifPresent(all::add);
        StoreGuard.check(loaded, folder).ifPresent(all::add);
        all.addAll(new TakeoverCheck(loaded, folder).findings());
        if (loaded.store() instanceof StoreChoice.Chosen) {
            ofSettings(() -> DatabaseStorage.settings(loaded));
        }
        if (settings.of(SettingKeys.STANDALONE)) {
            nodeId.map(NodeId::new)
                    .ifPresent(
                            id -> ofSettings(() -> ClusterRuntime.requireStandalone(state(), id)));
        }
    }

    private void checkList(Settings settings) throws IOException, SettingException {
        StartCheck.takenPeerPort(settings).ifPresent(all::add);
        all.addAll(StartCheck.listMistakes(settings, StartCheck.plan(settings).lists().read()));
    }

    private Path state() {
        return folder.resolve(DataFolder.CLUSTER_STATE);
    }

    private void ofSettings(StartCheck.Step step) {
        try {
            step.run();
        } catch (IOException | SettingException e) {
            all.add(
                    FindingException.findingOf(
                            e, FindingKind.SETTINGS_UNUSABLE, new Phrase("settings")));
        }
    }
}
