package dev.pharos.testkit.fault.crash;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.pharos.core.access.AccessView;
import dev.pharos.server.backup.BackupRestorer;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.storage.RestorePolicy;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The process whose steps are recorded. It reports its progress in a file beside the data folder.
 */
final class RecordedProcess {
    static final int KEYS = 4;
    static final String RESTORING = "restoring";
    static final String RESTORED = "restored";

    /** Name of the backup that is restored. */
    static final String FIRST = "backup.first";

    private static final int ROUNDS = 2;
    private static final int ROUND = 5;

    private final Path folder;
    private final Path reports;
    private int value;

    private RecordedProcess(Path folder, Path reports) {
        this.folder = folder;
        this.reports = reports;
    }

    /** {@code words}: the data folder, the file for the progress, and the file for backups. */
    public static void main(String[] words) throws Exception {
        new RecordedProcess(Path.of(words[0]), Path.of(words[1])).run(Path.of(words[2]));
        System.exit(0);
    }

    private void run(Path backup) throws Exception {
        for (int life = 0; life < 2; life++) {
            try (DurableNodeRun now = new DurableNodeRun(folder)) {
                for (int round = 0; round < ROUNDS; round++) {
                    publish(now);
                    now.backUp(backup);
                }
                publish(now);
            }
        }
        report(RESTORING);
        Files.copy(backup, backup.resolveSibling(FIRST));
        try (DataFolder now = DataFolder.open(folder)) {
            BackupRestorer.restoreTo(
                    now,
                    backup.resolveSibling(FIRST),
                    AccessView.EMPTY,
                    true,
                    false,
                    RestorePolicy.STOP);
        }
        report(RESTORED);
        try (DurableNodeRun now = new DurableNodeRun(folder)) {
            publish(now);
            now.backUp(backup);
        }
    }

    private void publish(DurableNodeRun durableNodeRun) throws Exception {
        for (int i = 0; i < ROUND; i++) {
            value++;
            durableNodeRun.publish(value % KEYS, value);
            report(Integer.toString(value));
        }
    }

    private void report(String event) throws Exception {
        Files.writeString(reports, event, CREATE, APPEND);
    }
}
