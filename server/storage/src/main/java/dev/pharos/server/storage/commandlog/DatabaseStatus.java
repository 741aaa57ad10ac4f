package dev.pharos.server.storage.commandlog;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.WaitRule;
import dev.pharos.server.storage.connection.Session;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Tracks whether the database accepts writes, and the reason if it does not. The response times
 * leave out the pauses of this node. Thread-safe.
 */
final class DatabaseStatus implements Session.Progress {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    /**
     * The database counts as silent if its slow answers in one series of queries have taken this
     * long. A wait for a lock ends sooner, after 2 s.
     */
    private static final Duration SILENCE = Deadline.CLIENT.time();

    /**
     * Answers that arrive faster than this do not count towards {@link #SILENCE}, because a reload
     * runs many quick queries.
     */
    private static final Duration SLOW = SILENCE.dividedBy(3);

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

    private static final Phrase OTHER_NODE =
            new Phrase("try again in a moment, or use another node");

    private static final Fault LOCKED =
            new Fault.Unavailable(
                    new Phrase("another database session holds the lock for writes"),
                    new Phrase(
                            "try again in a moment. If this goes on, look for a paused node or a"
                                    + " long transaction"));

    private static final Fault ROW_LOCKED =
            new Fault.Unavailable(
                    new Phrase("another database session has locked a row that this change needs"),
                    new Phrase(
                            "commit or roll back the open transaction in that session, and"
                                    + " try again"));

    static final Phrase PLACE = new Phrase("database");

    private final NodeRuntime runtime;
    private final WaitRule rule;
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

    private volatile OptionalLong halfMadeNanos = OptionalLong.empty();

    /**
     * The time from which the pending query counts as unanswered, or empty if no query is pending.
     */
    private OptionalLong askedNanos = OptionalLong.empty();

    /** The total time of the slow answers since the last call of {@link #begins}. */
    private Duration slowAnswers = Duration.ZERO;

    private volatile boolean isLocked;

    private volatile Optional<Fault> cutOff = Optional.empty();

    DatabaseStatus(NodeRuntime runtime, WaitRule rule) {
        this.rule = rule;
        rule.setOutage(true);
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
        rests();
        slowAnswers = Duration.ZERO;
        asks();
    }

    /** Records that a wait for the database begins. */
    synchronized void asks() {
        sends(Duration.ZERO);
    }

    @Override
    public synchronized void answered() {
        slowAnswers = silence();
        askedNanos = OptionalLong.empty();
    }

    @Override
    public synchronized void sends(Duration transfer) {
        slowAnswers = silence();
        askedNanos = OptionalLong.of(runtime.awakeNanos() + transfer.toNanos());
    }

    /**
     * Records that the database has answered with a lock timeout. The time of that wait is not the
     * fault of the database.
     */
    synchronized void waitsForLock() {
        begins();
        isLocked = true;
    }

    private synchronized Duration silence() {
        long nanos = askedNanos.isEmpty() ? 0 : runtime.awakeNanos() - askedNanos.getAsLong();
        return nanos < SLOW.toNanos() ? slowAnswers : slowAnswers.plusNanos(nanos);
    }

    /** Records that the database has answered and no query is pending. */
    synchronized void rests() {
        askedNanos = OptionalLong.empty();
        isLocked = false;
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
        if (silence().compareTo(SILENCE) >= 0) {
            Phrase slow =
                    new Phrase("{place} takes no writes: it takes more than {millis} ms to answer");
            Phrase reason = slow.with("place", place).with("millis", SLOW.toMillis());
            fails(FindingKind.DATABASE_UNREACHABLE, reason);
            return;
        }
        workedNanos = runtime.nanos();
        rule.setOutage(false);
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
        return refuse(reason, REMEDY, Level.WARN);
    }

    /**
     * Refuses writes until an operator acts, or until other members report. Unlike {@link #fails},
     * this method does not report the problem to the operator, so the caller must do that.
     *
     * @param level the level of the log line
     */
    void holds(Phrase reason, Phrase remedy, Level level) {
        finding = Optional.empty();
        refuse(reason, remedy, level);
    }

    private Fault refuse(Phrase reason, Phrase remedy, Level level) {
        rule.setOutage(true);
        Fault fault = new Fault.Unavailable(ofDatabase(reason), remedy);
        if (!refusal.getAndSet(Optional.of(fault)).equals(Optional.of(fault))) {
            LOG.atLevel(level)
                    .log(
                            "{}",
                            Phrase.inContext("warning", "{cause}; {remedy}")
                                    .with("cause", reason)
                                    .with("remedy", remedy));
        }
        return fault;
    }

    /** Returns why the database takes no writes now, or empty if it takes them. */
    Optional<Fault> refusal() {
        Optional<Fault> known = refusal.get();
        Duration longest = silence();
        if (known.isPresent() || longest.compareTo(SILENCE) < 0) {
            return known;
        }
        Phrase silent = new Phrase("the database has not answered for {millis} ms");
        return Optional.of(unavailable(silent.with("millis", longest.toMillis())));
    }

    /**
     * Returns the error for a request that cannot wait any longer, or empty if the request may go
     * on waiting.
     */
    Optional<Fault> refusal(WaitRule.Wait wait) {
        Optional<Fault> obstacle = obstacle();
        return rule.isOver(wait, obstacle.isPresent())
                ? obstacle.or(() -> Optional.of(overloaded(wait)))
                : Optional.empty();
    }

    /** Like {@link #refusal(WaitRule.Wait)}, for a request that waits for a locked row. */
    Optional<Fault> refusalOfLockedRow(WaitRule.Wait wait) {
        return Optional.of(ROW_LOCKED).filter(_ -> rule.isOver(wait, true));
    }

    /** Returns the error for a command that was sent, but whose caller cannot wait any longer. */
    Fault unknownOutcome(WaitRule.Wait wait) {
        return new Fault.OutcomeUnknown(
                rule.elapsed(wait), obstacle().map(Fault::phrase).orElse(Phrase.EMPTY));
    }

    /** Returns the error for a read that needs a current node. */
    Fault outdated(boolean isBehindPeers) {
        if (refusal().orElse(null) instanceof Fault.Unavailable outage) {
            Phrase behind = new Phrase("this node lacks a change of another node, and {outage}");
            return isBehindPeers
                    ? new Fault.Unavailable(behind.with("outage", outage.cause()), outage.remedy())
                    : outage;
        }
        return new Fault.Unavailable(
                new Phrase("this node has not checked the database for changes recently"),
                OTHER_NODE);
    }

    /** Sets why this node must not publish, although its database server would accept that. */
    void setCutOff(Optional<Fault> reason) {
        cutOff = reason;
    }

    /** Returns why this node refuses publications now, or empty if it accepts them. */
    Optional<Fault> publicationRefusal() {
        return refusal().or(() -> cutOff);
    }

    private Optional<Fault> obstacle() {
        return publicationRefusal().or(() -> Optional.of(LOCKED).filter(_ -> isLocked));
    }

    private Fault overloaded(WaitRule.Wait wait) {
        return new Fault.Unavailable(
                new Phrase(
                                "writes are overloaded: this change has waited {millis} ms for"
                                        + " other changes, and was not made")
                        .with("millis", rule.elapsed(wait).toMillis()),
                new Phrase("try again later, or publish less at once"));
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
}
