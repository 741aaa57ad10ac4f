package dev.pharos.server.storage.commandlog;

import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.tables.Nacos33Tables;
import java.util.Optional;

/**
 * Keeps the tables of Nacos 3.3 closed until the operator has decided whether clients must log in.
 *
 * <p>The node checks each new connection and each reload, because the database may be unreachable
 * at the start, and somebody may load a dump later. Thread-safe.
 */
final class LoginGuard {
    private final boolean isOpenByDefault;
    private final Findings findings;
    private volatile Optional<Finding> problem = Optional.empty();

    LoginGuard(boolean isOpenByDefault, Findings findings) {
        this.isOpenByDefault = isOpenByDefault;
        this.findings = findings;
    }

    /** Fails and reports a finding if the node must not read these tables. */
    void admit(Session session, TableColumns columns) throws ReloadRefusedException {
        Optional<Finding> now =
                new Nacos33Tables(session, columns).undecidedLogins(isOpenByDefault);
        problem = now;
        findings.replace(FindingKind.TABLES_AWAIT_LOGINS, now.stream().toList());
        if (now.isPresent()) {
            throw new ReloadRefusedException(now.get().causeText(), now.get().remedyText());
        }
    }

    /** Returns whether the node must serve no configurations, not even from its local copy. */
    boolean isClosed() {
        return problem.isPresent();
    }

    /** Stops the start of the node if the tables are already known to be closed. */
    void requireOpen() throws FindingException {
        Optional<Finding> known = problem;
        if (known.isPresent()) {
            throw new FindingException(known.get());
        }
    }
}
