package dev.pharos.server.storage.primary;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator about a failover, and about a failover that needs a decision. Thread-safe. */
final class FailoverReport {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final Phrase PLACE = new Phrase("database");
    private static final Phrase EVENT = new Phrase("database {server}, term {term}");
    private static final Duration SHOWN = Duration.ofHours(1);

    private final NodeRuntime runtime;
    private final Findings findings;
    private final String commandOptions;
    private final Duration catchUpTime;

    /** The process and the progress of the server that was refused last. */
    private List<Long> refused = List.of();

    private long refusedSinceNanos;

    FailoverReport(
            NodeRuntime runtime, Findings findings, String commandOptions, Duration catchUpTime) {
        this.runtime = runtime;
        this.findings = findings;
        this.commandOptions = commandOptions;
        this.catchUpTime = catchUpTime;
    }

    void failedOver(String place, ServerState server, long term) {
        LOG.warn(
                "the database has failed over to another server: address={} server=\"{}\" term={}",
                place,
                server.server().process(),
                term);
        Phrase event = EVENT.with("server", place).with("term", term);
        findings.reportFor(
                SHOWN, FindingKind.DATABASE_FAILED_OVER.at(event).with("server", place), runtime);
    }

    /**
     * Returns the exception that refuses a server. It asks for a decision only after the server has
     * stopped catching up, because the primary may just be restarting.
     */
    synchronized SQLException refuse(String place, ServerState server, Phrase reason) {
        List<Long> state = List.of(server.process(), server.progress());
        if (!state.equals(refused)) {
            release();
            refused = state;
            refusedSinceNanos = runtime.awakeNanos();
        }
        if (!awaitsOperator()) {
            return new ServerRefusedException(reason);
        }
        Findings.Finding finding =
                FindingKind.FAILOVER_HELD
                        .at(PLACE)
                        .with("server", place)
                        .with("reason", reason)
                        .with("options", commandOptions);
        findings.report(finding);
        return new ReloadRefusedException(reason, finding.remedyText());
    }

    synchronized boolean awaitsOperator() {
        return !refused.isEmpty()
                && runtime.awakeNanos() - refusedSinceNanos >= catchUpTime.toNanos();
    }

    synchronized void release() {
        findings.withdraw(FindingKind.FAILOVER_HELD, PLACE.english());
        refused = List.of();
    }
}
