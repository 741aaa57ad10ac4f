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

/** Tells whether the database takes writes, and if not, why. Thread: any. */
final class DatabaseStatus {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");

    /** Time without an answer after which writes are refused. */
    private static final Duration SILENCE = Duration.ofMillis(900);

    /** Time for which a successful write shows that the database takes writes. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    /**
     * Time for which writes stay refused after half-made tables were seen: the next ones of a dump
     * follow, and a row of ours in one of them would make the dump fail.
     */
    private static final Duration DUMP_PAUSE = Duration.ofSeconds(5);

    /** Reads get it too, at a node that has no copy of the configurations. */
    private static final String REMEDY =
            "services go on; try again when the database is back, or at another node";

    private static final String PLACE = "database";

    private final NodeRuntime runtime;
    private final AtomicReference<Optional<Fault>> refusal =
            new AtomicReference<>(Optional.of(unavailable("the database is being opened")));

    /** Finding of {@link #refusal}; absent at first, and if {@code ReloadGuard} reports one. */
    private volatile Optional<Finding> finding = Optional.empty();

    private volatile long workedNanos;
    private volatile long askedNanos;
    private volatile boolean waiting;
    private volatile OptionalLong halfMadeNanos = OptionalLong.empty();

    /** Longest time without an answer since {@link #begins}. */
    private volatile Duration slowest = Duration.ZERO;

    DatabaseStatus(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    private static Fault unavailable(String cause) {
        return new Fault.Unavailable(cause, REMEDY);
    }

    /** Returns the reason of a database that has not answered for some time. */
    static Fault silent(Duration time) {
        return unavailable("the database has not answered for " + time.toMillis() + " ms");
    }

    /** The database is asked the first of some questions. */
    void begins() {
        slowest = Duration.ZERO;
        waiting = false;
        asks();
    }

    /** The database is asked something, or has just given a part of its answer. */
    void asks() {
        Duration silent = silence();
        slowest = silent.compareTo(slowest) > 0 ? silent : slowest;
        askedNanos = runtime.nanos();
        waiting = true;
    }

    /** The database has answered. */
    void rests() {
        waiting = false;
    }

    /**
     * The database takes writes. They are refused nevertheless as long as its answers take so long
     * that callers would not wait for them.
     */
    void works(String place) {
        if (halfMadeNanos.stream()
                .anyMatch(seen -> runtime.nanos() - seen < DUMP_PAUSE.toNanos())) {
            fails(
                    FindingKind.DATABASE_UNUSABLE,
                    place + " takes no writes: its tables were half made a moment ago");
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

    /** A table was missing or empty, as while a dump is loaded. */
    void sawHalfMadeTables() {
        halfMadeNanos = OptionalLong.of(runtime.nanos());
    }

    /** Returns whether it is time to find out whether the database takes writes. */
    boolean isStale() {
        return refusal.get().isPresent() || runtime.nanos() - workedNanos > FRESH.toNanos();
    }

    /**
     * The database takes no writes.
     *
     * @param reason begins with its address
     */
    Fault fails(FindingKind kind, String reason) {
        finding = Optional.of(kind.at(PLACE, "the database " + reason));
        return refuse(reason, REMEDY);
    }

    /** As above, for a failure that does not end by itself, and has its own finding. */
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
     * Returns why writes are refused now. An answer that came late does not make the database
     * quick: until {@link #works} decides, the longest silence counts.
     */
    Optional<Fault> refusal() {
        Optional<Fault> known = refusal.get();
        Duration silent = silence();
        Duration longest = silent.compareTo(slowest) > 0 ? silent : slowest;
        return known.isPresent() || longest.compareTo(SILENCE) < 0
                ? known
                : Optional.of(silent(longest));
    }

    /** Returns what an operator can do about the refusal, if there is one. */
    Optional<Finding> finding() {
        if (hasFailed()) {
            return finding;
        }
        Phrase silent =
                new Phrase("the database does not answer within {millis} ms", "超过 {millis} 毫秒");
        return refusal()
                .map(
                        _ ->
                                FindingKind.DATABASE_UNREACHABLE.at(
                                        PLACE, silent.with(SILENCE.toMillis())));
    }

    /** Returns whether the database is known to take no writes, other than by its silence. */
    boolean hasFailed() {
        return refusal.get().isPresent();
    }

    /** Returns the time since the last sign of the database; zero if it has answered. */
    Duration silence() {
        return waiting ? Duration.ofNanos(runtime.nanos() - askedNanos) : Duration.ZERO;
    }
}
