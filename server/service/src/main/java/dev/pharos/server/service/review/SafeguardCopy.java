package dev.pharos.server.service.review;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.store.SafeguardStore;
import dev.pharos.server.text.ShellWords;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the safeguards of namespaces (write protection and syntax check) to the database, and
 * detects safeguards that the cluster has lost.
 *
 * <p>Safeguards are stored in the replicated log, but the configurations may be stored in a
 * database. The database can survive when the replicated log does not, for example if all data
 * folders are lost or an older backup is restored. A safeguard that exists only in the database is
 * called <i>lost</i>. It still applies until an administrator sets it again or turns it off.
 *
 * <p>A node removes a safeguard from the database only after it has seen the safeguard being turned
 * off in the replicated log. Every node does this, because the node that handled the
 * administrator's request may stop before it has updated the database. The class is thread-safe.
 */
public final class SafeguardCopy {
    private static final Logger LOG = LoggerFactory.getLogger(SafeguardCopy.class);

    /**
     * The database is read again after this many calls of {@link #check}, even if nothing has
     * changed in the replicated log.
     */
    private static final int CHECKS_BETWEEN_READS = 10;

    private static final Duration FIRST_READ_MAX = Duration.ofSeconds(1);

    private final ReviewLog log;
    private final Optional<SafeguardStore> store;
    private final ReentrantLock lock = new ReentrantLock();

    /** The safeguards that were turned on in the replicated log at the last check. */
    private Set<Safeguard> active = Set.of();

    /** The safeguards that have been turned off, but may still be in the database. */
    private final Set<Safeguard> ended = new HashSet<>();

    private volatile Set<Safeguard> lost = Set.of();
    private volatile boolean isRead;

    /**
     * The safeguards that were in sync after the last update of the database. Empty if the update
     * failed.
     */
    private volatile Optional<Set<Safeguard>> copied = Optional.empty();

    private volatile List<Findings.Finding> findings = List.of();
    private int checksSinceRead;

    /**
     * Creates an object that copies the safeguards to the database.
     *
     * @param store the table of safeguards, or empty if the node has no database. No copy is needed
     *     then, because losing the replicated log would also lose the configurations.
     */
    public SafeguardCopy(ReviewLog log, Optional<SafeguardStore> store) {
        this.log = log;
        this.store = store;
        this.isRead = store.isEmpty();
    }

    /**
     * Returns the safeguards that exist in the database but are missing from the replicated log.
     * Never blocks.
     */
    Set<Safeguard> lost() {
        return lost;
    }

    /** Throws an {@code Unavailable} fault until the database has been read. Never blocks. */
    void requireRead() {
        if (!isRead) {
            throw FaultException.unavailable(
                    new Phrase(
                            "this node has not yet read from the database which"
                                    + " namespaces are protected"),
                    new Phrase("try again in a moment, or use another node"));
        }
    }

    /**
     * Waits briefly for the first read, so that a starting node need not refuse its first clients.
     */
    public void awaitFirstRead() {
        StageFailures.awaitQuietly(ready().toCompletableFuture(), FIRST_READ_MAX);
    }

    /** Completes once the database has been read. Never blocks. */
    CompletionStage<Void> ready() {
        return isRead
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.runAsync(this::read, log.runtime().tasks());
    }

    /**
     * Updates the safeguards in the database if necessary, and returns the problems to report to
     * the operator. It is called once a second, and may block.
     */
    public List<Findings.Finding> check() {
        checksSinceRead++;
        if (store.isPresent()
                && (checksSinceRead >= CHECKS_BETWEEN_READS
                        || !lost.isEmpty()
                        || !copied.equals(Optional.of(inLog())))) {
            checksSinceRead = 0;
            updateOrPostpone();
        }
        return findings;
    }

    /**
     * Removes a safeguard from the database, even if the replicated log has no record of it. Blocks
     * the caller, and throws a {@code FaultException} on failure.
     */
    void remove(Safeguard safeguard) {
        store.ifPresent(database -> database.remove(safeguard));
    }

    /**
     * Copies the current safeguards to the database now. If that fails, a later {@link #check}
     * retries. Blocks the caller.
     */
    void updateOrPostpone() {
        try {
            store.ifPresent(this::update);
        } catch (FaultException e) {
            copied = Optional.empty();
            LOG.debug(
                    "cannot copy the protection and syntax check settings of namespaces to the"
                            + " database, will retry: {}",
                    e.getMessage());
            if (e.fault() instanceof Fault.Denied denied) {
                findings =
                        List.of(
                                FindingKind.SAFEGUARD_NOT_STORED
                                        .at(new Phrase("database"))
                                        .with("reason", denied.phrase()));
            }
        }
    }

    private void update(SafeguardStore database) {
        Set<Safeguard> stored = read();
        if (!stored.equals(inLog())) {
            // Catch up first. An outdated node could copy a safeguard that was already turned off.
            log.catchUp();
        }
        lock.lock();
        try {
            if (!stored.equals(inLog()) || !ended.isEmpty()) {
                stored = read();
                for (Safeguard one : active) {
                    if (!stored.contains(one)) {
                        database.add(one);
                    }
                }
                ended.stream().filter(stored::contains).forEach(database::remove);
                ended.clear();
            }
            copied = Optional.of(active);
            findings = lost.stream().map(SafeguardCopy::finding).toList();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reads and returns the safeguards in the database, and updates {@link #lost}. A safeguard is
     * lost if the replicated log lacks it, and this node has not seen it being turned off.
     */
    private Set<Safeguard> read() {
        lock.lock();
        try {
            noteEnded();
            Set<Safeguard> stored = store.orElseThrow().read();
            noteEnded();
            Set<Safeguard> unknown = new HashSet<>(stored);
            unknown.removeAll(inLog());
            unknown.removeAll(active);
            unknown.removeAll(ended);
            lost = Set.copyOf(unknown);
            isRead = true;
            return stored;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Records the safeguards that have been turned off since the last call. Does nothing while this
     * node is still replaying old log entries at startup.
     */
    private void noteEnded() {
        if (!log.stateMachine().isUnreadable()) {
            ended.addAll(active);
            active = inLog();
            ended.removeAll(active);
        }
    }

    private Set<Safeguard> inLog() {
        return Set.copyOf(log.stateMachine().view().safeguards());
    }

    private static Findings.Finding finding(Safeguard lost) {
        FindingKind kind =
                switch (lost.kind()) {
                    case PROTECTION -> FindingKind.PROTECTION_LOST;
                    case SYNTAX_CHECK -> FindingKind.SYNTAX_CHECK_LOST;
                };
        return kind.at(ShellWords.quoted(lost.namespace().id()))
                .naming(List.of(Resource.configs(lost.namespace())), kind.at(Findings.HIDDEN));
    }
}
