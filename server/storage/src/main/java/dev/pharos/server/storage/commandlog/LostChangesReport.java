package dev.pharos.server.storage.commandlog;

import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports changes that a database has lost. Thread-safe. */
record LostChangesReport(NodeRuntime runtime, Findings findings, Phrase node) {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    void report(AppliedChanges.Lost lost, List<Path> folders) {
        // Writes the names of the affected configurations only to the log file. The warning for the
        // operator leaves them out, because anybody can read that warning without a login.
        if (!lost.targets().isEmpty()) {
            LOG.warn(
                    "the database has lost {}; the most recently affected objects are: {}",
                    lost.revisions(),
                    String.join(", ", lost.targets()));
        }
        Findings.Finding finding =
                folders.isEmpty()
                        ? FindingKind.REMOVALS_LOST.at(lost.revisions())
                        : FindingKind.CHANGES_LOST
                                .at(lost.revisions())
                                .with("node", node)
                                .with("folders", names(folders));
        findings.reportFor(HistoryGap.RECOVERY_PERIOD, finding, runtime);
    }

    /**
     * Reports that this node has discarded versions of configurations. This happens when an
     * operator accepts a data loss in the database.
     */
    void reportDropped(long revision, int configs, List<Path> folders) {
        Findings.Finding finding =
                FindingKind.VERSIONS_DROPPED
                        .at(new Phrase("revision {revision}").with("revision", revision))
                        .with("count", configs)
                        .with("node", node)
                        .with("folders", names(folders));
        findings.reportFor(HistoryGap.RECOVERY_PERIOD, finding, runtime);
    }

    private static Phrase names(List<Path> folders) {
        return Phrase.list(folders.reversed().stream().map(Path::toString).toList());
    }
}
