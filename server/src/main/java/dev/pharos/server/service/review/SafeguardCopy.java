package dev.pharos.server.service.review;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Resource;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.store.SafeguardStore;
import dev.pharos.server.text.ShellWords;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the safeguards in the database, and finds the safeguards that the cluster has
 * lost.
 *
 * <p>Safeguards are in the replicated log, but the configurations that they guard may be in a
 * database. The database can outlive the log: all data folders are lost, or an older backup is
 * restored. A safeguard that only the database has is <i>lost</i>. It stays in force until an
 * administrator sets it again or ends it.
 *
 * <p>A node removes a safeguard from the database only after it has seen that safeguard end in the
 * log. Every node watches for this, because the node that ended the safeguard may run an older
 * release. Thread: any.
 */
public final class SafeguardCopy {
    private static final Logger LOG = LoggerFactory.getLogger(SafeguardCopy.class);

    /**
     * Calls of {@link #check} after which the database is read again, although nothing has changed
     * here.
     */
    private static final int CHECKS_BETWEEN_READS = 10;

    private final ReviewLog log;
    private final Optional<SafeguardStore> store;
    private final ReentrantLock lock = new ReentrantLock();

    /** Safeguards of the log when this node last looked. */
    private Set<Safeguard> active = Set.of();

    /** Safeguards that have ended, and that the database may still have. */
    private final Set<Safeguard> ended = new HashSet<>();

    private volatile Set<Safeguard> lost = Set.of();
    private volatile boolean isRead;

    /**
     * Safeguards that both the log and the database had after the last update; absent if that
     * update failed.
     */
    private volatile Optional<Set<Safeguard>> copied = Optional.empty();

    private volatile List<Findings.Finding> findings = List.of();
    private int checksSinceRead;

    /**
     * Creates the copy. Without a store, the log and the configurations can only be lost together,
     * and this class does nothing.
     */
    public SafeguardCopy(ReviewLog log, Optional<SafeguardStore> store) {
        this.log = log;
        this.store = store;
        this.isRead = store.isEmpty();
    }

    /** Returns the safeguards that only the database has. Never blocks. */
    Set<Safeguard> lost() {
        return lost;
    }

    /** Completes once the database has been read. Never blocks. */
    CompletionStage<Void> ready() {
        return isRead
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.runAsync(this::read, log.runtime().tasks());
    }

    /**
     * Updates the copy if that is due, and returns the findings. It is called once a second, and
     * blocks.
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
     * Removes a safeguard from the database, also a lost one. Blocks. Fails: throws {@code
     * FaultException}.
     */
    void remove(Safeguard safeguard) {
        store.ifPresent(database -> database.remove(safeguard));
    }

    /** Updates the copy now. If that fails, a later {@link #check} repeats it. Blocks. */
    void updateOrPostpone() {
        try {
            store.ifPresent(this::update);
        } catch (FaultException e) {
            copied = Optional.empty();
            LOG.debug("the safeguards are copied to the database later: {}", e.getMessage());
            if (e.fault() instanceof Fault.Denied denied) {
                findings =
                        List.of(FindingKind.SAFEGUARD_NOT_STORED.at("database", denied.message()));
            }
        }
    }

    private void update(SafeguardStore database) {
        Set<Safeguard> stored = read();
        if (!stored.equals(inLog())) {
            log.catchUp(); // an outdated view would store a safeguard that has ended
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
     * Reads the database, and notes which safeguards have ended and which are lost. Returns the
     * stored safeguards.
     */
    private Set<Safeguard> read() {
        lock.lock();
        try {
            noteEnded();
            Set<Safeguard> stored = store.orElseThrow().read();
            noteEnded();
            Set<Safeguard> inLog = inLog();
            lost =
                    stored.stream()
                            .filter(
                                    one ->
                                            !inLog.contains(one)
                                                    && !active.contains(one)
                                                    && !ended.contains(one))
                            .collect(Collectors.toUnmodifiableSet());
            isRead = true;
            return stored;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Notes the safeguards that have ended since the last call. Changes that a node replays after
     * its start are old, and do not count.
     */
    private void noteEnded() {
        if (!log.stateMachine().isStale()) {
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
