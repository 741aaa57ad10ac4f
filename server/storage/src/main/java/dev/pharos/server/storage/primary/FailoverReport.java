package dev.pharos.server.storage.primary;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator about a failover, and about a failover that needs a decision. Thread-safe. */
final class FailoverReport {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final Phrase PLACE = new Phrase("database");
    private static final Duration SHOWN = Duration.ofHours(1);

    private final NodeRuntime runtime;
    private final Findings findings;
    private final String commandOptions;
    private long failovers;
    private Optional<Findings.Finding> held = Optional.empty();

    FailoverReport(NodeRuntime runtime, Findings findings, String commandOptions) {
        this.runtime = runtime;
        this.findings = findings;
        this.commandOptions = commandOptions;
    }

    synchronized void failedOver(String place, ServerState server, long term) {
        LOG.warn(
                "the database has failed over to another server: address={} server=\"{}\" term={}",
                place,
                server.server().process(),
                term);
        findings.report(FindingKind.DATABASE_FAILED_OVER.at(PLACE).with("server", place));
        long number = ++failovers;
        runtime.after(SHOWN, runtime.tasks(), () -> expire(number));
    }

    void moved(String place) {
        LOG.info("this node now uses another address of the same primary: address={}", place);
    }

    private synchronized void expire(long number) {
        if (number == failovers) {
            findings.withdraw(FindingKind.DATABASE_FAILED_OVER, PLACE.english());
        }
    }

    /** Asks for a decision, and returns the exception that refuses the server. */
    synchronized ReloadRefusedException hold(String place, Phrase reason) {
        Findings.Finding finding =
                FindingKind.FAILOVER_HELD
                        .at(PLACE)
                        .with("server", place)
                        .with("reason", reason)
                        .with("options", commandOptions);
        held = Optional.of(finding);
        findings.report(finding);
        return new ReloadRefusedException(reason, finding.remedyText());
    }

    synchronized boolean isHolding() {
        return held.isPresent();
    }

    synchronized void release() {
        held.ifPresent(one -> findings.withdraw(one.kind(), one.place()));
        held = Optional.empty();
    }
}
