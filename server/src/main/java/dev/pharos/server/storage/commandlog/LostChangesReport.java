package dev.pharos.server.storage.commandlog;

import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports changes that a database has lost. Thread: any. */
record LostChangesReport(NodeRuntime runtime, Findings findings) {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    /** Time in which operators see the finding; nothing else shows that they have. */
    private static final Duration SHOWN = Duration.ofDays(1);

    void report(AppliedChanges.Lost lost) {
        // Findings need no login, so only the log names configurations.
        if (!lost.targets().isEmpty()) {
            LOG.warn(
                    "the lost {} had last changed: {}",
                    lost.revisions(),
                    String.join(", ", lost.targets()));
        }
        show(FindingKind.CHANGES_LOST.at(lost.revisions()));
    }

    /** Reports versions that this node had, and that an operator's decision has left out. */
    void reportDropped(long revision, int configs) {
        show(FindingKind.VERSIONS_DROPPED.at("revision " + revision, configs));
    }

    private void show(Findings.Finding finding) {
        findings.report(finding);
        runtime.after(
                SHOWN, runtime.tasks(), () -> findings.withdraw(finding.kind(), finding.place()));
    }
}
