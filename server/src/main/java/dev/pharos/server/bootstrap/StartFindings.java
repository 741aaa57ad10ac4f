package dev.pharos.server.bootstrap;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.node.StoreGuard;
import dev.pharos.server.bootstrap.process.OpenFileLimit;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.storage.DatabaseStorage;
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
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds what would refuse or hamper the start of a node that is down. Unlike a start, it goes on
 * after an error, and changes nothing.
 *
 * <p>Limit: reads neither the Raft log nor snapshots, and asks neither database nor other nodes.
 */
public final class StartFindings {
    private final Path folder;

    /** A set, as several checks fail for one wrong setting. */
    private final Set<Finding> all = new LinkedHashSet<>();

    /** Absent unless the folder has been used and is sound. */
    private Optional<String> nodeId = Optional.empty();

    private StartFindings(Path folder) {
        this.folder = folder;
    }

    /** Returns the findings of a start as {@link StartCheck#run} takes it, on a data folder. */
    public static List<Finding> of(List<String> flags, Path home, Path folder) {
        StartFindings check = new StartFindings(folder);
        check.ofFolder(check::checkFolder);
        check.ofSettings(() -> check.checkSettings(StartCheck.load(flags, home)));
        DiskCheck.space(folder).ifPresent(check.all::add);
        OpenFileLimit.ofThisProcess().finding().ifPresent(check.all::add);
        return List.copyOf(check.all);
    }

    /** Returns the finding that {@code doctor} has for a start that has failed on its folder. */
    static Optional<Finding> ofFailure(Exception failure, Path folder) {
        return ofFailure(failure, folder, DiskCheck.space(folder));
    }

    static Optional<Finding> ofFailure(Exception failure, Path folder, Optional<Finding> space) {
        // Java has no type for ENOSPC. The full disk may also be another one, that of the logs.
        if (Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(one -> String.valueOf(one.getMessage()).contains("No space left"))) {
            return space.filter(one -> one.kind() == FindingKind.DISK_FULL);
        }
        if (failure instanceof FindingException || !(failure instanceof IOException)) {
            return Optional.empty();
        }
        // A read-only folder fails at whatever is created in it first.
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
        return FindingKind.FOLDER_NOT_WRITABLE.at(folder, denied.getFile() + ": Permission denied");
    }

    private void checkFolder() throws IOException {
        Optional<String> id = DataFolder.storedNodeId(folder);
        if (id.isPresent()) {
            var log =
                    new ComponentSettings(Settings.standard())
                            .raft(DataFolder.log(folder), id.get());
            ClusterRuntime.requireLog(state(), log.member().hasData());
        }
        nodeId = id;
    }

    private void checkSettings(LoadedSettings loaded) {
        Settings settings = loaded.settings();
        StartCheck.requirements(settings).forEach(this::ofSettings);
        ofSettings(() -> all.addAll(StartCheck.takenClientPorts(settings)));
        if (!settings.of(SettingKeys.STANDALONE)) {
            ofSettings(() -> checkList(settings));
        }
        all.addAll(loaded.findings());
        StoreGuard.check(loaded, folder).ifPresent(all::add);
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
        all.addAll(
                StartCheck.listMistakes(
                        settings, ClusterRuntime.readSeedList(StartCheck.plan(settings))));
    }

    private Path state() {
        return folder.resolve(DataFolder.CLUSTER_STATE);
    }

    private void ofSettings(StartCheck.Step step) {
        run(step, FindingKind.SETTINGS_UNUSABLE, "settings");
    }

    private void ofFolder(StartCheck.Step step) {
        run(
                () -> {
                    try {
                        step.run();
                    } catch (AccessDeniedException e) { // no reason to empty the folder
                        all.add(notWritable(folder, e));
                    }
                },
                FindingKind.FOLDER_DAMAGED,
                folder);
    }

    private void run(StartCheck.Step step, FindingKind otherwise, Object place) {
        try {
            step.run();
        } catch (IOException | SettingException e) {
            all.add(FindingException.findingOf(e, otherwise, place));
        }
    }
}
