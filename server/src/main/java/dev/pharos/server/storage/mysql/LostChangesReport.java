package dev.pharos.server.storage.mysql;

import dev.pharos.server.spi.Findings;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;

/** Reports changes that a database has lost. Thread: any. */
final class LostChangesReport {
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
        String names =
                lost.subjects().isEmpty()
                        ? ""
                        : "; changed last: " + String.join(", ", lost.subjects());
        findings.report(
                new Findings.Finding(
                        NAME,
                        lost.revisions(),
                        "the database has gone back in time, and no longer has these changes (a"
                                + " replica that was behind became the master, or an older dump was"
                                + " restored)"
                                + names,
                        "the versions that it replaced are in the folder set-aside of the data"
                                + " folder, as zip files to import; this finding ends after a day,"
                                + " and stays in the log"));
        runtime.after(SHOWN, runtime.tasks(), () -> findings.withdraw(NAME, lost.revisions()));
    }
}
