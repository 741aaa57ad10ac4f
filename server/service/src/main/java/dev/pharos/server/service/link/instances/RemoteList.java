package dev.pharos.server.service.link.instances;

import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.side.CopyRules;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.spi.link.LinkStatus;
import java.util.List;

/**
 * The other side's instance list of one service, and the rules for how long its copies stay when
 * the other side no longer confirms them. Thread-safe.
 */
final class RemoteList {
    /** The time that the clients of a restarted server need to register again. */
    private static final long RETURN_MILLIS = 30_000;

    /**
     * How long the link waits before it removes the last copies of a service. The wait lets {@link
     * MassLossDetector} see whether other services lose their instances too.
     */
    static final long EMPTY_MILLIS = 100;

    private static final long NEVER = Long.MAX_VALUE;

    /** The instances to copy, and how many of them are unconfirmed. */
    record Source(List<Instance> originals, LinkStatus.Stale stale) {
        static final Source NONE = new Source(List.of(), LinkStatus.Stale.NONE);
    }

    private List<Instance> listed = List.of();
    private OtherSide.Counts counts = OtherSide.Counts.NONE;

    /** The last list of the other side's own instances that was not empty. */
    private List<Instance> lastOriginals;

    private boolean hasOriginals;

    /**
     * The time since when {@link #lastOriginals} has been unconfirmed, or {@link #NEVER} while it
     * is confirmed.
     */
    private long unconfirmedMillis;

    /** How long the unconfirmed instances may stay, unless the grace period is shorter. */
    private long holdMillis = NEVER;

    /**
     * Creates a list that the other side has not confirmed yet.
     *
     * @param adopted the other side's instances, as the node that ran the link before has copied
     *     them
     */
    RemoteList(List<Instance> adopted, long nowMillis) {
        this.lastOriginals = adopted;
        this.hasOriginals = !adopted.isEmpty();
        this.unconfirmedMillis = nowMillis;
    }

    /** Returns all instances that the other side has listed last, including copies. */
    synchronized List<Instance> listed() {
        return listed;
    }

    /** Returns the instance counts of {@link #listed}. */
    synchronized OtherSide.Counts counts() {
        return counts;
    }

    /** Returns whether the other side had its own instances in its last list. */
    synchronized boolean hasOriginals() {
        return hasOriginals;
    }

    /**
     * Stores a new list, and returns whether the instances to copy may have changed.
     *
     * <p>If the list is empty right after a reconnect, the server may have restarted. The copies
     * then stay until its clients have had time to register again.
     */
    synchronized boolean set(List<Instance> now, long nowMillis) {
        List<Instance> originals = CopyRules.originals(now);
        boolean wasConfirmed = unconfirmedMillis == NEVER;
        boolean hasChanged = !wasConfirmed || !originals.equals(lastOriginals);
        listed = now;
        counts = OtherSide.Counts.of(now);
        if (!originals.isEmpty()) {
            lastOriginals = originals;
            unconfirmedMillis = NEVER;
            holdMillis = NEVER;
        } else if (hasOriginals) {
            unconfirmedMillis = Math.min(unconfirmedMillis, nowMillis);
            holdMillis =
                    wasConfirmed ? EMPTY_MILLIS : nowMillis - unconfirmedMillis + RETURN_MILLIS;
        } else {
            return false;
        }
        hasOriginals = !originals.isEmpty();
        return hasChanged;
    }

    /** Starts the grace period, because the list cannot be read. */
    synchronized void unconfirm(long nowMillis) {
        unconfirmedMillis = Math.min(unconfirmedMillis, nowMillis);
    }

    /** Keeps the copies of an empty list for this long, but no longer than the grace period. */
    synchronized void hold(long millis) {
        holdMillis = Math.max(holdMillis, millis);
    }

    /**
     * Returns whether the list is empty as after a normal stop of the last instance. Its copies
     * then stay only for {@link #EMPTY_MILLIS}, which is not a problem to report.
     */
    synchronized boolean hasStoppedNormally() {
        return holdMillis == EMPTY_MILLIS;
    }

    /**
     * Returns the instances to copy. Once the grace period has ended, the unconfirmed instances are
     * forgotten.
     */
    synchronized Source source(long nowMillis, long graceMillis) {
        if (unconfirmedMillis == NEVER) {
            return new Source(lastOriginals, LinkStatus.Stale.NONE);
        }
        long ageMillis = nowMillis - unconfirmedMillis;
        if (ageMillis >= graceMillis) {
            lastOriginals = List.of();
        }
        long leftMillis = Math.min(holdMillis, graceMillis) - ageMillis;
        if (leftMillis <= 0 || lastOriginals.isEmpty()) {
            return Source.NONE;
        }
        long leftSeconds = Math.ceilDiv(leftMillis, 1_000);
        var stale = new LinkStatus.Stale(lastOriginals.size(), ageMillis / 1_000, leftSeconds);
        return new Source(lastOriginals, stale);
    }
}
