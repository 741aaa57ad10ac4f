package dev.pharos.server.storage.mysql;

import dev.pharos.server.spi.Findings;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports changes that a database has lost. Thread: any. */
final class LostChangesReport {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final String NAME = "changes-lost";

    /** Time in which operators see the finding; nothing else shows that they have. */
    private static final Duration SHOWN = Duration.ofDays(1);

    private final NodeRuntime runtime;
    private final Findings findings;

    LostChangesReport(NodeRuntime runtime, Findings findings) {
        this.runtime = runtime;
        this.findings = findings;
    }

    void report(AppliedChanges.Lost lost) {
        // Findings need no login, so only the log names configurations.
        if (!lost.subjects().isEmpty()) {
            LOG.warn(
                    "the lost {} had last changed: {}",
                    lost.revisions(),
                    String.join(", ", lost.subjects()));
        }
        show(
                lost.revisions(),
                "the database has gone back in time, with its accounts, and no longer has"
                        + " these changes (a replica that was behind became the master, or an older"
                        + " dump was restored)");
    }

    /** Reports versions that this node had, and that an operator's decision has left out. */
    void reportDropped(long revision, int configs) {
        show(
                "revision " + revision,
                "after an operator's decision, the database lacks versions of "
                        + configs
                        + " configurations that this node served");
    }

    private void show(String place, String cause) {
        findings.report(
                new Findings.Finding(
                        NAME,
                        place,
                        cause,
                        "the versions are in the folder set-aside of the data folder, as zip"
                                + " files to import; this finding ends after a day, and stays in"
                                + " the log"));
        runtime.after(SHOWN, runtime.tasks(), () -> findings.withdraw(NAME, place));
    }
}
