package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.storage.LocalCopy;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.connection.ReloadRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a node may replace the configurations that it serves with the contents of the
 * tables.
 *
 * <p>The node may hold the only remaining copy of the configurations. So if the database was
 * recreated or has lost many rows, the node refuses to load the tables until an operator decides.
 * Before a reload drops any version of a configuration, that version is saved in a file.
 *
 * <p>The methods must be called on the thread of {@code DatabaseWorker}, unless they are marked as
 * thread-safe.
 */
public final class ReloadGuard {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final Phrase PLACE = new Phrase("database");

    /**
     * The node refuses to reload if more than this many configurations have disappeared from the
     * tables at once, and the history has no record of their deletion.
     */
    private static final int REMOVALS_MAX = 10;

    private final LocalCopy copy;
    private final Findings findings;
    private final ConfigReplica replica;

    /** The folders of saved versions, each with the revision that this node served at that time. */
    private final Map<Path, Long> folders = new LinkedHashMap<>();

    private volatile long knownId;
    private volatile boolean awaitsOperator;

    public ReloadGuard(LocalCopy copy, Findings findings, ConfigReplica replica) {
        this.replica = replica;
        this.copy = copy;
        this.findings = findings;
    }

    /** Sets the id of the database that the served configurations came from. */
    public void know(long databaseId) {
        knownId = databaseId;
    }

    /** Returns the id of the database that the served configurations came from. Thread-safe. */
    public long knownId() {
        return knownId;
    }

    /**
     * Returns whether the node has refused to reload the tables and is waiting for an operator's
     * decision. Thread-safe.
     */
    public boolean awaitsOperator() {
        return awaitsOperator;
    }

    /**
     * Returns whether this id belongs to the database that the node has used so far. Any id is
     * accepted if the node does not know an id yet.
     */
    public boolean isKnown(long databaseId) {
        return databaseId == knownId || knownId == DatabaseIdentity.NONE;
    }

    /**
     * Throws if it is unsafe to replace the served configurations with {@code tables}. Otherwise
     * saves the versions that the reload would drop in a file.
     *
     * @param hasGoneBack whether the database was reset to an earlier revision. The limit for
     *     missing configurations is then half of all served configurations, but at least {@link
     *     #REMOVALS_MAX}.
     * @return the number of configurations for which versions were saved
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
                        FindingKind.REMOVALS_HELD
                                .at(PLACE)
                                .with("removed", replaced.removed())
                                .with("count", served.views().size())
                                .with("revision", served.counters().revision())
                                .with("options", copy.commandOptions()),
                        new Phrase(
                                        "{removed} configurations have disappeared from its tables"
                                                + " at once")
                                .with("removed", replaced.removed()));
            }
        }
        // After a loss, each node needs its own files, because its finding names them.
        List<ConfigView> dropped =
                hasGoneBack || identity.succeeds(knownId)
                        ? ReplacedVersions.ofLoss(served, tables, replica.decryption()).views()
                        : replaced.views();
        setAside(dropped, served.counters().revision());
        if (!isKnown(identity.id()) || identity.succeeds(knownId)) {
            forgetCommonAccounts();
        }
        knownId = identity.id();
        return dropped.size();
    }

    /**
     * Reports that the database has been replaced, and returns the exception that refuses the
     * reload.
     */
    public ReloadRefusedException holdReplaced(ConfigState.Snapshot served) {
        return hold(
                FindingKind.DATABASE_REPLACED
                        .at(PLACE)
                        .with("count", served.views().size())
                        .with("revision", served.counters().revision())
                        .with("options", copy.commandOptions()),
                new Phrase(
                        "its table pharos_state shows that it was recreated or is a different"
                                + " database"));
    }

    /**
     * Withdraws the warnings about a refused reload, for example because the node is in sync with
     * the database again.
     */
    public void release() {
        if (awaitsOperator) {
            awaitsOperator = false;
            findings.withdraw(FindingKind.DATABASE_REPLACED, PLACE.english());
            findings.withdraw(FindingKind.REMOVALS_HELD, PLACE.english());
        }
    }

    private ReloadRefusedException hold(Findings.Finding finding, Phrase cause) {
        awaitsOperator = true;
        findings.withdraw(
                finding.kind() == FindingKind.DATABASE_REPLACED
                        ? FindingKind.REMOVALS_HELD
                        : FindingKind.DATABASE_REPLACED,
                PLACE.english());
        findings.report(finding);
        return new ReloadRefusedException(cause, finding.remedyText());
    }

    /**
     * Returns the folders with the versions that this node has saved since the first lost revision,
     * oldest first. A dump is loaded table by table, so the node can notice one loss several times.
     */
    public List<Path> foldersOfLoss(long first) {
        // Lowers the stored revisions, because the database will reuse the numbers after "first".
        folders.replaceAll((_, served) -> Math.min(served, first));
        return folders.keySet().stream()
                .filter(folder -> folders.getOrDefault(folder, 0L) == first)
                .toList();
    }

    /**
     * Call this when the database gets another id, because its revisions are then other changes.
     */
    public void forgetFolders() {
        folders.clear();
    }

    private void setAside(List<ConfigView> views, long revision) throws ReloadRefusedException {
        if (views.isEmpty()) {
            return;
        }
        try {
            Path folder = copy.setAside(views);
            folders.put(folder, revision);
            LOG.warn(
                    "the database has lost recent versions of {} configurations, such as {}. This"
                            + " node still had these versions, and has saved them in {}",
                    views.size(),
                    views.getFirst().key(),
                    folder);
        } catch (IOException e) {
            throw new ReloadRefusedException(
                    new Phrase(
                                    "the database is missing versions of configurations that this"
                                            + " node still has. The node tried to save these"
                                            + " versions in its data folder, but failed: {failure}")
                            .with("failure", e),
                    new Phrase("free up disk space for the data folder of this node"));
        }
    }

    /**
     * Forgets the state of the last account sync, which belongs to the old database. Otherwise,
     * accounts that the new database lacks would count as deleted, and would be removed from the
     * cluster.
     */
    private void forgetCommonAccounts() throws ReloadRefusedException {
        try {
            copy.forgetCommonAccounts();
        } catch (IOException e) {
            throw new ReloadRefusedException(
                    new Phrase(
                                    "it is a different database than before, and this node cannot"
                                            + " record the change of database in its data folder:"
                                            + " {failure}")
                            .with("failure", e),
                    new Phrase("make the data folder of this node writable"));
        }
    }
}
