package dev.pharos.core.contact;

import dev.pharos.core.contact.Evidence.Extent;

/**
 * Decides how long an instance stays listed after the contact with its client is lost. Decision
 * 0038 gives the reasons.
 *
 * @param maxMillis the longest time that an instance stays beyond its usual timeout, or 0 to turn
 *     that protection off
 */
public record RetentionRule(long maxMillis) {
    /** How long a node waits after a broken connection, to see whether others break too. */
    private static final long BROKEN_MILLIS = 450;

    /** How long a node waits at most to learn which connections have broken at its peers. */
    public static final long PEER_WRITES_MILLIS = 5_000;

    /** The time for a reconnecting Java client to register again, which it tries every 3 s. */
    public static final long RECONNECT_MILLIS = 6_000;

    /**
     * The time for a move to another node. The move can take several attempts, because a proxy may
     * route the client back to its old node.
     */
    private static final long MOVE_MILLIS = 10_000;

    /**
     * How long a provider stays after a grace period or a move if its port accepts connections. The
     * Python client can register just after the default grace period. The Java client can need
     * longer than {@link #MOVE_MILLIS} if the other nodes are busy.
     */
    private static final long LATE_RETURN_MILLIS = 15_000;

    /** The longest wait for the end of a wave of broken connections. */
    private static final long GROWING_MILLIS = 30_000;

    /** The longest wait for a first probe before an instance is shown as unconfirmed. */
    private static final long FIRST_PROBE_MILLIS = 1_000;

    public boolean isProtecting() {
        return maxMillis > 0;
    }

    /**
     * Returns the usual time at which the instance stops getting calls.
     *
     * @param heartbeatDeadlineMillis the end of the heartbeat timeout, which starts again after a
     *     pause of this node
     * @param restartGraceEndMillis the end of the grace period after a restart of this node
     */
    public long dueMillis(Loss loss, long heartbeatDeadlineMillis, long restartGraceEndMillis) {
        return switch (loss.cause()) {
            case NO_HEARTBEAT -> heartbeatDeadlineMillis;
            case NODE_RESTARTED -> restartGraceEndMillis;
            case CONNECTION_BROKE -> loss.sinceMillis() + BROKEN_MILLIS;
            case RECONNECTING -> loss.sinceMillis() + RECONNECT_MILLIS;
            case MOVING -> loss.sinceMillis() + MOVE_MILLIS;
            case CONNECTION_TIMED_OUT, NODE_UNREACHABLE -> loss.sinceMillis();
            // After their timeout, these causes become CONNECTION_TIMED_OUT and NODE_UNREACHABLE.
            case CONNECTION_SILENT, NODE_AWAY -> Long.MAX_VALUE;
        };
    }

    /** Returns whether the port of the instance should be probed. */
    public boolean needsProbe(Evidence evidence, long nowMillis) {
        return (suspectsFault(evidence)
                        || awaitsRedo(evidence, nowMillis)
                        || mayReturnLate(evidence, nowMillis)
                        || awaitsPeerWrites(evidence, nowMillis))
                && (nowMillis >= evidence.dueMillis()
                        || evidence.cause() == LossCause.CONNECTION_BROKE);
    }

    /** Decides whether the instance stays listed now. */
    public Verdict judge(Evidence evidence, PortState port, long nowMillis) {
        if (port == PortState.REFUSES) {
            return Verdict.PORT_REFUSES;
        }
        if (nowMillis < evidence.dueMillis()) {
            return evidence.cause() == LossCause.CONNECTION_BROKE
                    ? Verdict.UNDECIDED
                    : Verdict.NOT_DUE;
        }
        if (awaitsRedo(evidence, nowMillis)) {
            return Verdict.NOT_DUE;
        }
        Verdict verdict = judgeOverdue(evidence, port, nowMillis - evidence.dueMillis());
        if (!verdict.keepsListed() && mayReturnLate(evidence, nowMillis) && mayAccept(port)) {
            return port == PortState.PENDING ? Verdict.UNDECIDED : Verdict.NOT_DUE;
        }
        return !verdict.keepsListed() && awaitsPeerWrites(evidence, nowMillis)
                ? Verdict.UNDECIDED
                : verdict;
    }

    private Verdict judgeOverdue(Evidence evidence, PortState port, long overdueMillis) {
        if (!suspectsFault(evidence)) {
            return Verdict.LOST_ALONE;
        }
        if (overdueMillis >= maxMillis) {
            return Verdict.TIME_OVER;
        }
        if (isProbablyAlive(evidence, port) || isNeededByService(evidence, port)) {
            return port == PortState.PENDING && overdueMillis < FIRST_PROBE_MILLIS
                    ? Verdict.UNDECIDED
                    : Verdict.KEEP;
        }
        return evidence.extent() == Extent.GROWING && overdueMillis < GROWING_MILLIS
                ? Verdict.UNDECIDED
                : Verdict.ENOUGH_CONFIRMED;
    }

    private static boolean mayAccept(PortState port) {
        return port == PortState.ACCEPTS || port == PortState.PENDING;
    }

    /**
     * Returns whether the client's node has failed or has redirected the client, and the extra time
     * has not ended.
     */
    private boolean mayReturnLate(Evidence evidence, long nowMillis) {
        return (evidence.cause().isNodeFailure() || evidence.cause() == LossCause.MOVING)
                && nowMillis - Math.min(LATE_RETURN_MILLIS, maxMillis) < evidence.dueMillis();
    }

    /** Returns whether the client may have a new connection on which it has not registered yet. */
    private boolean awaitsRedo(Evidence evidence, long nowMillis) {
        boolean isReturning =
                evidence.cause() == LossCause.RECONNECTING || evidence.cause() == LossCause.MOVING;
        return isReturning
                && nowMillis - evidence.dueMillis()
                        < Math.min(evidence.redoDelayMillis(), maxMillis);
    }

    /** Returns whether the verdict is due, but the writes of slow nodes could still change it. */
    private boolean awaitsPeerWrites(Evidence evidence, long nowMillis) {
        long overdueMillis = nowMillis - evidence.dueMillis();
        return evidence.lacksPeerWrites()
                && overdueMillis >= 0
                && overdueMillis < Math.min(PEER_WRITES_MILLIS - BROKEN_MILLIS, maxMillis);
    }

    /** Returns whether a fault of a node, a proxy or the network could explain the loss. */
    private boolean suspectsFault(Evidence evidence) {
        return isProtecting()
                && (evidence.extent() != Extent.ALONE
                        || evidence.partition() != Partition.NONE
                        || evidence.cause() == LossCause.NODE_UNREACHABLE);
    }

    private static boolean isProbablyAlive(Evidence evidence, PortState port) {
        return evidence.extent() == Extent.MOST
                || evidence.partition() == Partition.CUT_OFF
                || (evidence.partition() == Partition.PARTIAL && mayAccept(port));
    }

    /**
     * Returns whether less than half of the service is confirmed. If the port does not answer
     * either, the machine is probably dead, and a third of the service is enough.
     */
    private static boolean isNeededByService(Evidence evidence, PortState port) {
        int parts = port == PortState.NO_ANSWER ? 3 : 2;
        return evidence.confirmed() == 0 || parts * evidence.confirmed() < evidence.callable();
    }
}
