package dev.pharos.server.storage.commandlog;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks whether the database accepts writes, and the reason if it does not. Thread-safe. */
final class DatabaseStatus {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    /** Writes are refused if the database has not answered for this long. */
    static final Duration SILENCE = Duration.ofMillis(900);

    /** If a statement takes longer than this, {@link LivenessCheck} begins to ask the database. */
    private static final Duration LATE = Duration.ofMillis(150);

    /** After this time, a statement counts as unanswered even if other connections work. */
    private static final Duration STATEMENT_MAX = Duration.ofSeconds(30);

    /** After a successful write, the database is assumed to accept writes for this long. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    /**
     * How long writes stay refused after the node has seen incomplete tables. Somebody may still be
     * loading a dump. If this node wrote a row into a table that the dump has not filled yet, the
     * dump would fail.
     */
    private static final Duration DUMP_PAUSE = Duration.ofSeconds(5);

    /**
     * The advice in the error message while the database is unavailable. It is shown for writes,
     * and also for reads if the node has no local copy of the configurations.
     */
    private static final Phrase REMEDY =
            new Phrase(
                    "service discovery still works; try again when this node can use the database");

    static final Fault LAGGING =
            unavailable(new Phrase("this node has not checked the database for changes recently"));

    static final Phrase PLACE = new Phrase("database");

    private final NodeRuntime runtime;
    private final AtomicReference<Optional<Fault>> refusal =
            new AtomicReference<>(
                    Optional.of(
                            unavailable(
                                    new Phrase("the node is still connecting to the database"))));

    /**
     * The problem that is reported to the operator while writes are refused. It is empty right
     * after the start. It is also empty after {@link #holds}, whose caller reports the problem
     * itself.
     */
    private volatile Optional<Finding> finding = Optional.empty();

    private volatile long workedNanos;
    private volatile long askedNanos;

    /** The time of the last query, or of a later answer on another connection. */
    private volatile long heardNanos;

    private volatile boolean waiting;
    private volatile OptionalLong halfMadeNanos = OptionalLong.empty();

    /** The longest wait for an answer since the last call of {@link #begins}. */
    private volatile Duration slowest = Duration.ZERO;

    DatabaseStatus(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    private static Fault unavailable(Phrase cause) {
        return new Fault.Unavailable(cause, REMEDY);
    }

    private static Phrase ofDatabase(Phrase reason) {
        return new Phrase("the database {reason}").with("reason", reason);
    }

    /** Records that a new series of queries starts. */
    synchronized void begins() {
        slowest = Duration.ZERO;
        waiting = false;
        asks();
    }

    /** Records that a query was sent, or that a part of an answer has arrived. */
    synchronized void asks() {
        hears();
        askedNanos = heardNanos;
        waiting = true;
    }

    /** Records that the database has answered on another connection. */
    synchronized void answersElsewhere() {
        if (isStatementLate()) {
            hears();
        }
    }

    private void hears() {
        slowest = longestSilence();
        heardNanos = runtime.nanos();
    }

    private Duration longestSilence() {
        Duration silent = silence();
        return silent.compareTo(slowest) > 0 ? silent : slowest;
    }

    /** Returns whether a statement is late, although the database has answered in time so far. */
    boolean isStatementLate() {
        long nanos = runtime.nanos() - askedNanos;
        return waiting
                && nanos > LATE.toNanos()
                && nanos < STATEMENT_MAX.toNanos()
                && longestSilence().compareTo(SILENCE) < 0;
    }

    /** Records that the database has answered and no query is pending. */
    void rests() {
        waiting = false;
    }

    /**
     * Records a successful write, and lets the node accept writes again. Writes stay refused if the
     * database is too slow, or if somebody may still be loading a dump (see {@link #DUMP_PAUSE}).
     */
    void works(String place) {
        if (halfMadeNanos.stream()
                .anyMatch(seen -> runtime.nanos() - seen < DUMP_PAUSE.toNanos())) {
            fails(
                    FindingKind.DATABASE_UNUSABLE,
                    new Phrase(
                                    "{place} takes no writes: some tables were missing or empty a"
                                            + " moment ago, so a dump may still be loading")
                            .with("place", place));
            return;
        }
        if (slowest.compareTo(SILENCE) >= 0) {
            Phrase slow =
                    new Phrase("{place} takes no writes: it takes more than {millis} ms to answer");
            Phrase reason = slow.with("place", place).with("millis", SILENCE.toMillis());
            fails(FindingKind.DATABASE_UNREACHABLE, reason);
            return;
        }
        workedNanos = runtime.nanos();
        finding = Optional.empty();
        if (refusal.getAndSet(Optional.empty()).isPresent()) {
            LOG.info("configurations are written to {}", place);
        }
    }

    /** Records that a table was missing or empty, which happens while a dump is loaded. */
    void sawHalfMadeTables() {
        halfMadeNanos = OptionalLong.of(runtime.nanos());
    }

    /** Returns whether it is time to test again whether the database accepts writes. */
    boolean isStale() {
        return refusal.get().isPresent() || runtime.nanos() - workedNanos > FRESH.toNanos();
    }

    /**
     * Records that the database does not accept writes, and returns the fault for callers.
     *
     * @param reason the reason, which starts with the address of the database
     */
    Fault fails(FindingKind kind, Phrase reason) {
        finding = Optional.of(kind.at(PLACE).with("reason", ofDatabase(reason)));
        return refuse(reason, REMEDY);
    }

    /**
     * Refuses writes until an operator acts, and returns the error for the refused requests. Unlike
     * {@link #fails}, this method does not report the problem to the operator, so the caller must
     * do that.
     */
    Fault holds(Phrase reason, Phrase remedy) {
        finding = Optional.empty();
        return refuse(reason, remedy);
    }

    private Fault refuse(Phrase reason, Phrase remedy) {
        Fault fault = new Fault.Unavailable(ofDatabase(reason), remedy);
        if (!refusal.getAndSet(Optional.of(fault)).equals(Optional.of(fault))) {
            LOG.warn(
                    "{}",
                    Phrase.inContext("warning", "{cause}; {remedy}")
                            .with("cause", reason)
                            .with("remedy", remedy));
        }
        return fault;
    }

    /**
     * Returns why writes are refused now, or empty if they are accepted. After a slow answer from
     * the database, writes stay refused until {@link #works} is called.
     */
    Optional<Fault> refusal() {
        Optional<Fault> known = refusal.get();
        Duration longest = longestSilence();
        if (known.isPresent() || longest.compareTo(SILENCE) < 0) {
            return known;
        }
        Phrase silent = new Phrase("the database has not answered for {millis} ms");
        return Optional.of(unavailable(silent.with("millis", longest.toMillis())));
    }

    /** Returns the problem to report to the operator while writes are refused, if there is one. */
    Optional<Finding> finding() {
        if (hasFailed()) {
            return finding;
        }
        Phrase silent = new Phrase("the database does not answer within {millis} ms");
        Phrase cause = silent.with("millis", SILENCE.toMillis());
        return refusal().map(_ -> FindingKind.DATABASE_UNREACHABLE.at(PLACE).with("reason", cause));
    }

    /**
     * Returns whether a database failure has been recorded. Returns false if the node is only
     * waiting for a slow answer.
     */
    boolean hasFailed() {
        return refusal.get().isPresent();
    }

    /**
     * Returns how long the database has not answered on any connection, or zero if no query is
     * pending.
     */
    Duration silence() {
        return waiting ? Duration.ofNanos(runtime.nanos() - heardNanos) : Duration.ZERO;
    }
}
