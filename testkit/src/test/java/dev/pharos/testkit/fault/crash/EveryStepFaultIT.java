package dev.pharos.testkit.fault.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.pharos.core.access.AccessView;
import dev.pharos.server.backup.BackupRestorer;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.storage.RestorePolicy;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates a crash after every step that a process makes in its data folder: appends, new
 * segments, votes, snapshots and the files that they replace, history files, two starts, a restore.
 * All data acknowledged by then must be there, and the start must need no help.
 *
 * <p>The steps are recorded with {@code strace}; without it, the test is skipped.
 */
@Tag("all")
final class EveryStepFaultIT {
    @TempDir private Path temp;

    /** Values that the process has acknowledged so far. */
    private static final class Progress {
        private final Map<Integer, Integer> values = new TreeMap<>();
        private Map<Integer, Integer> backedUp = Map.of();
        private int changes;
        private boolean restoring;
        private boolean restored;

        void heard(String what) {
            switch (what) {
                case RecordedProcess.RESTORING -> restoring = true;
                case RecordedProcess.RESTORED -> {
                    restoring = false;
                    restored = true;
                    values.clear();
                    values.putAll(backedUp);
                    changes = values.values().stream().mapToInt(v -> v).max().orElse(0);
                }
                default -> {
                    int value = Integer.parseInt(what);
                    values.put(value % RecordedProcess.KEYS, value);
                    changes++;
                }
            }
        }
    }

    @Test
    void keepsAcknowledgedDataAfterACrashAtAnyStep() throws Exception {
        Path folder = temp.resolve("data").toAbsolutePath();
        Path backup = temp.resolve("backup");
        List<FileOperation> fileOperations = record(folder, temp.resolve("said"), backup);
        Progress progress = new Progress();
        progress.backedUp = restoredValues(backup);
        CrashImage crashImage = new CrashImage(folder);
        Set<List<Object>> seen = new HashSet<>();
        int crashes = 0;
        for (int i = 0; i < fileOperations.size(); i++) {
            crashImage.take(fileOperations.get(i));
            if (fileOperations.get(i) instanceof FileOperation.Say said) {
                progress.heard(said.what());
            }
            for (CrashImage.Crash crash : CrashImage.Crash.values()) {
                if (seen.add(
                        List.of(progress.changes, progress.restoring, crashImage.hash(crash)))) {
                    crashes++;
                    Path left = temp.resolve("left");
                    crashImage.put(crash, left);
                    check(
                            left,
                            backup,
                            progress,
                            "step %s (%s), %s".formatted(i, fileOperations.get(i), crash));
                    delete(left);
                }
            }
        }
        assertThat(progress.restored).isTrue();
        assertThat(crashes).isGreaterThan(300);
    }

    /** Returns the content of the first backup: the last one was taken after the restore. */
    private Map<Integer, Integer> restoredValues(Path backup) throws Exception {
        Path folder = temp.resolve("restored");
        try (DataFolder data = DataFolder.open(folder)) {
            BackupRestorer.restoreTo(
                    data,
                    backup.resolveSibling(RecordedProcess.FIRST),
                    AccessView.EMPTY,
                    false,
                    true,
                    RestorePolicy.STOP);
        }
        try (DurableNodeRun durableNodeRun = new DurableNodeRun(folder)) {
            return durableNodeRun.values();
        }
    }

    private static List<FileOperation> record(Path folder, Path said, Path backup)
            throws Exception {
        Path trace = said.resolveSibling("trace");
        List<String> words = new ArrayList<>(StraceParser.COMMAND);
        words.addAll(List.of(StraceParser.CALLS, "-o", trace.toString()));
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        words.addAll(List.of("-XX:-UsePerfData", "-cp", System.getProperty("java.class.path")));
        words.addAll(List.of(RecordedProcess.class.getName(), folder.toString()));
        words.addAll(List.of(said.toString(), backup.toString()));
        Path output = said.resolveSibling("output");
        assumeThat(Tools.has("strace")).as("strace is installed").isTrue();
        Process process =
                new ProcessBuilder(words)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        assertThat(process.waitFor()).as(() -> text(output)).isZero();
        return StraceParser.read(trace, folder, said);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    private static void check(Path left, Path backup, Progress progress, String when)
            throws Exception {
        try (DurableNodeRun durableNodeRun = begin(left, backup, progress)) {
            Map<Integer, Integer> found = durableNodeRun.values();
            if (progress.restoring && found.equals(progress.backedUp)) {
                return;
            }
            for (Map.Entry<Integer, Integer> acknowledged : progress.values.entrySet()) {
                assertThat(found.getOrDefault(acknowledged.getKey(), 0))
                        .as("%s: %s of %s", when, acknowledged, found)
                        .isGreaterThanOrEqualTo(acknowledged.getValue());
            }
            assertThat(durableNodeRun.changes()).as(when).isGreaterThanOrEqualTo(progress.changes);
        } catch (IOException e) {
            throw new AssertionError(when, e);
        }
    }

    private static DurableNodeRun begin(Path left, Path backup, Progress progress)
            throws IOException {
        try {
            return new DurableNodeRun(left);
        } catch (IOException e) {
            if (!progress.restoring || !e.toString().contains("a restore into")) {
                throw e;
            }
            try (DataFolder data = DataFolder.open(left)) {
                BackupRestorer.restoreTo(
                        data,
                        backup.resolveSibling(RecordedProcess.FIRST),
                        AccessView.EMPTY,
                        true,
                        true,
                        RestorePolicy.STOP);
            }
            return new DurableNodeRun(left);
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
