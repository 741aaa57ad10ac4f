package dev.pharos.server.storage.commandlog;

import dev.pharos.core.model.Fault;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Phrase;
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
    private static final Duration SILENCE = Duration.ofMillis(900);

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
    private static final String REMEDY =
            "service discovery still works; try again when the database is back, or use another"
                    + " node";

    private static final String PLACE = "database";

    private final NodeRuntime runtime;
    private final AtomicReference<Optional<Fault>> refusal =
            new AtomicReference<>(
                    Optional.of(unavailable("the node is still connecting to the database")));

    /**
     * The problem that is reported to the operator while writes are refused. It is empty right
     * after the start. It is also empty after {@link #holds}, whose caller reports the problem
     * itself.
     */
    private volatile Optional<Finding> finding = Optional.empty();

    private volatile long workedNanos;
    private volatile long askedNanos;
    private volatile boolean waiting;
    private volatile OptionalLong halfMadeNanos = OptionalLong.empty();

    /** The longest wait for an answer since the last call of {@link #begins}. */
    private volatile Duration slowest = Duration.ZERO;

    DatabaseStatus(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    private static Fault unavailable(String cause) {
        return new Fault.Unavailable(cause, REMEDY);
    }

    /** Returns the fault for a database that has not answered for the given time. */
    static Fault silent(Duration time) {
        return unavailable("the database has not answered for " + time.toMillis() + " ms");
    }

    /** Records that a new series of queries starts. */
    void begins() {
        slowest = Duration.ZERO;
        waiting = false;
        asks();
    }

    /** Records that a query was sent, or that a part of an answer has arrived. */
    void asks() {
        Duration silent = silence();
        slowest = silent.compareTo(slowest) > 0 ? silent : slowest;
        askedNanos = runtime.nanos();
        waiting = true;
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
                    place
                            + " takes no writes: some tables were missing or empty a moment ago, so"
                            + " a dump may still be loading");
            return;
        }
        if (slowest.compareTo(SILENCE) >= 0) {
            fails(
                    FindingKind.DATABASE_UNREACHABLE,
                    place
                            + " takes no writes: it takes more than "
                            + SILENCE.toMillis()
                            + " ms to answer");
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
    Fault fails(FindingKind kind, String reason) {
        finding = Optional.of(kind.at(PLACE, "the database " + reason));
        return refuse(reason, REMEDY);
    }

    /**
     * Refuses writes until an operator acts, and returns the error for the refused requests. Unlike
     * {@link #fails}, this method does not report the problem to the operator, so the caller must
     * do that.
     */
    Fault holds(String reason, String remedy) {
        finding = Optional.empty();
        return refuse(reason, remedy);
    }

    private Fault refuse(String reason, String remedy) {
        Fault fault = new Fault.Unavailable("the database " + reason, remedy);
        Optional<Fault> before = refusal.getAndSet(Optional.of(fault));
        if (!before.equals(Optional.of(fault))) {
            LOG.warn("{}; {}", reason, remedy);
        }
        return fault;
    }

    /**
     * Returns why writes are refused now, or empty if they are accepted. After a slow answer from
     * the database, writes stay refused until {@link #works} is called.
     */
    Optional<Fault> refusal() {
        Optional<Fault> known = refusal.get();
        Duration silent = silence();
        Duration longest = silent.compareTo(slowest) > 0 ? silent : slowest;
        return known.isPresent() || longest.compareTo(SILENCE) < 0
                ? known
                : Optional.of(silent(longest));
    }

    /** Returns the problem to report to the operator while writes are refused, if there is one. */
    Optional<Finding> finding() {
        if (hasFailed()) {
            return finding;
        }
        Phrase silent =
                new Phrase("the database does not answer within {millis} ms", "超过 {millis} 毫秒");
        Phrase cause = silent.with(SILENCE.toMillis());
        return refusal().map(_ -> FindingKind.DATABASE_UNREACHABLE.at(PLACE, cause));
    }

    /**
     * Returns whether a database failure has been recorded. Returns false if the node is only
     * waiting for a slow answer.
     */
    boolean hasFailed() {
        return refusal.get().isPresent();
    }

    /**
     * Returns how long the node has been waiting for the database, or zero if no query is pending.
     */
    Duration silence() {
        return waiting ? Duration.ofNanos(runtime.nanos() - askedNanos) : Duration.ZERO;
    }
}
