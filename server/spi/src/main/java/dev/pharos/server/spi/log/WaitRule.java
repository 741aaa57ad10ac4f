package dev.pharos.server.spi.log;

import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides when a write or a barrier stops waiting for its store, which is the Raft log or the
 * database. All times leave out the pauses of this node. Thread-safe.
 *
 * <ul>
 *   <li>While the store is blocked, a request waits until its {@link Deadline}.
 *   <li>After an outage has lasted for {@link #LASTING_OUTAGE}, requests do not wait at all.
 *   <li>While the store works but is busy, a request waits until the write timeout.
 * </ul>
 */
public final class WaitRule {
    /** The interval at which a store checks its waiting requests. */
    public static final Duration CHECK = Duration.ofMillis(50);

    /** An outage of this length is unlikely to end within the next deadline. */
    public static final Duration LASTING_OUTAGE = Deadline.OPERATOR.time();

    private final NodeRuntime runtime;
    private final Duration timeout;
    private volatile OptionalLong outageSinceNanos = OptionalLong.empty();

    /** The wait of one request. */
    public record Wait(long sinceNanos, Deadline deadline) {}

    /** Creates the rule for one store. No request waits longer than {@code timeout}. */
    public WaitRule(NodeRuntime runtime, Duration timeout) {
        this.runtime = runtime;
        this.timeout = timeout;
    }

    public Wait begin(Deadline deadline) {
        return new Wait(runtime.awakeNanos(), deadline);
    }

    public Duration elapsed(Wait wait) {
        return Duration.ofNanos(runtime.awakeNanos() - wait.sinceNanos);
    }

    /**
     * Records whether the store has an outage now. The first report of an outage starts its clock.
     */
    public void setOutage(boolean hasOutage) {
        if (hasOutage != outageSinceNanos.isPresent()) {
            outageSinceNanos =
                    hasOutage ? OptionalLong.of(runtime.awakeNanos()) : OptionalLong.empty();
        }
    }

    public boolean isOutageLasting() {
        OptionalLong since = outageSinceNanos;
        return since.isPresent()
                && runtime.awakeNanos() - since.getAsLong() >= LASTING_OUTAGE.toNanos();
    }

    /**
     * Returns whether a request must fail now.
     *
     * @param isBlocked whether the store cannot make progress at this moment
     */
    public boolean isOver(Wait wait, boolean isBlocked) {
        Duration elapsed = elapsed(wait);
        return elapsed.compareTo(timeout) >= 0
                || (isBlocked
                        && (elapsed.compareTo(wait.deadline.time()) >= 0 || isOutageLasting()));
    }
}
