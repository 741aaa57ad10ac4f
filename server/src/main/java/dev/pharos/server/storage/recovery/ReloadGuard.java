package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a node may replace the configurations that it serves by those in the tables. The
 * node may have the only copy, so it follows neither a database that was made anew nor one that has
 * lost many rows, until an operator decides. Whatever it does drop goes into a file first.
 *
 * <p>Thread: the log's, except where noted.
 */
public final class ReloadGuard {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final String PLACE = "database";

    /** Configurations that may disappear at once without a trace in the history. */
    private static final int REMOVALS_MAX = 10;

    private final Optional<LocalCopy> copy;
    private final Findings findings;
    private final ConfigReplica replica;
    private volatile long knownId;
    private volatile boolean isHolding;

    public ReloadGuard(Optional<LocalCopy> copy, Findings findings, ConfigReplica replica) {
        this.replica = replica;
        this.copy = copy;
        this.findings = findings;
    }

    /** Sets the id of the database that the served configurations are from. */
    public void know(long databaseId) {
        knownId = databaseId;
    }

    /** Thread: any. */
    public long knownId() {
        return knownId;
    }

    /** Returns whether the node waits for an operator's decision. Thread: any. */
    public boolean isHolding() {
        return isHolding;
    }

    /** Returns whether a database with this id is the one that the node knows. */
    public boolean isKnown(long databaseId) {
        return databaseId == knownId || knownId == DatabaseIdentity.NONE;
    }

    /**
     * Allows the node to serve {@code tables}, or fails. Returns the number of configurations of
     * which it has set versions aside.
     *
     * @param hasGoneBack whether the database has lost changes of its log, which explains some
     *     removals
     */
    public int admit(
            ConfigState.Snapshot served,
            ConfigState.Snapshot tables,
            DatabaseIdentity identity,
            boolean hasGoneBack)
            throws ReloadRefusedException {
        ReplacedVersions replaced = ReplacedVersions.between(served, tables, replica.decryption());
        if (!identity.succeeds(knownId)) {
            if (!isKnown(identity.id()) && !replaced.views().isEmpty()) {
                throw holdReplaced(served);
            }
            int removalsMax = Math.max(REMOVALS_MAX, hasGoneBack ? served.views().size() / 2 : 0);
            if (replaced.removed() > removalsMax) {
                throw hold(
                        FindingKind.REMOVALS_HELD.at(
                                PLACE,
                                replaced.removed(),
                                served.views().size(),
                                served.counters().revision(),
                                commandOptions()),
                        replaced.removed()
                                + " configurations have disappeared from its tables at once");
            }
        }
        setAside(replaced.views());
        if (!isKnown(identity.id()) || identity.succeeds(knownId)) {
            forgetCommonAccounts();
        }
        knownId = identity.id();
        return replaced.views().size();
    }

    /** Refuses a database that is not the one that {@code served} is from. */
    public ReloadRefusedException holdReplaced(ConfigState.Snapshot served) {
        return hold(
                FindingKind.DATABASE_REPLACED.at(
                        PLACE,
                        served.views().size(),
                        served.counters().revision(),
                        commandOptions()),
                "it was made anew or is another one, as its table pharos_state shows");
    }

    /** The node is level with the database. */
    public void release() {
        if (isHolding) {
            isHolding = false;
            findings.withdraw(FindingKind.DATABASE_REPLACED, PLACE);
            findings.withdraw(FindingKind.REMOVALS_HELD, PLACE);
        }
    }

    private String commandOptions() {
        return copy.map(LocalCopy::commandOptions).orElse("");
    }

    private ReloadRefusedException hold(Findings.Finding finding, String cause) {
        isHolding = true;
        findings.withdraw(
                finding.kind() == FindingKind.DATABASE_REPLACED
                        ? FindingKind.REMOVALS_HELD
                        : FindingKind.DATABASE_REPLACED,
                PLACE);
        findings.report(finding);
        return new ReloadRefusedException(cause, finding.remedy());
    }

    private void setAside(List<ConfigView> views) throws ReloadRefusedException {
        if (views.isEmpty() || copy.isEmpty()) {
            return;
        }
        try {
            LOG.warn(
                    "the database no longer has versions of {} configurations, such as {}; they are"
                            + " set aside in {}",
                    views.size(),
                    views.getFirst().key(),
                    copy.get().setAside(views));
        } catch (IOException e) {
            throw new ReloadRefusedException(
                    "it lacks versions that this node serves, and they cannot be set aside: " + e,
                    "make room in the data folder of this node");
        }
    }

    /** The accounts that another database lacks are written there, not removed here. */
    private void forgetCommonAccounts() throws ReloadRefusedException {
        try {
            if (copy.isPresent()) {
                copy.get().forgetCommonAccounts();
            }
        } catch (IOException e) {
            throw new ReloadRefusedException(
                    "it is another one, and this node cannot note that: " + e,
                    "make the data folder of this node writable");
        }
    }
}
