package dev.pharos.core.contact;

import dev.pharos.core.contact.ClientInfo.Kind;

/**
 * Decides how long an instance stays listed after the contact with its provider is lost. The manual
 * has the same two tables as {@link #dueMillis} and {@link #judge}, and decision 0038 gives the
 * reasons. Missing evidence only delays a removal, so no node waits for its peers.
 */
public final class RetentionRule {
    /** The time in which a failing proxy closes all its connections. */
    public static final long CLOSING_MILLIS = 400;

    /** How long news from other nodes may take: an answer, a report of a loss, or a return. */
    public static final long ANSWER_MILLIS = 2_000;

    /** How long a silent connection may take to answer, before its node closes it. */
    static final long LIVENESS_CHECK_MILLIS = 5_000;

    /** The time to return of an HTTP client whose heartbeats may be going to a silent node. */
    private static final long SILENT_NODE_MILLIS = 40_000;

    private final long maxMillis;
    private final long graceMillis;
    private final Returns returns = new Returns();
    private long listeningSinceMillis = Loss.NEVER;
    private int silentNodes;

    /** Until this time, a client that is lost here may be in contact with a silent node. */
    private long partitionEndMillis = Loss.NEVER;

    /**
     * Creates the rule of one node.
     *
     * @param maxMillis the longest time that an instance stays beyond its usual timeout, or 0 to
     *     turn that protection off
     * @param graceMillis the grace period after a restart of a node
     */
    public RetentionRule(long maxMillis, long graceMillis) {
        this.maxMillis = maxMillis;
        this.graceMillis = graceMillis;
    }

    /** Decides whether the instances stay listed now. The first matching row decides. */
    public Verdict judge(LostProvider lost, Evidence evidence, long nowMillis) {
        LossCause cause = lost.loss().cause();
        if (cause == LossCause.CONNECTION_BROKE
                && !wasLostBeforeResume(lost)
                && evidence.hasClosedItself(lost)) {
            return Verdict.DEAD;
        }
        long dueMillis = dueMillis(lost);
        if (nowMillis < dueMillis) {
            return dueMillis - nowMillis <= CLOSING_MILLIS ? Verdict.UNDECIDED : Verdict.NOT_DUE;
        }
        // A client that may be using a silent node can be alive, although its path works.
        boolean mayBeElsewhere = !lost.provider().isOwned() || isPartitioned(nowMillis);
        boolean isLocal = lost.kind() == Kind.SCRIPT || !mayBeElsewhere;
        if (!isProtecting()
                || (isLocal && evidence.hasNoNetwork(lost))
                || evidence.isAddressTaken(lost)) {
            return Verdict.DEAD;
        }
        if (evidence.hasReplicasInContact(lost)) {
            return Verdict.ENOUGH_CONFIRMED;
        }
        if (cause.isClose() && !mayBeElsewhere && evidence.hasHadWorkingPath(lost)) {
            return Verdict.DEAD;
        }
        if (nowMillis - dueMillis >= maxMillis) {
            return Verdict.TIME_OVER;
        }
        return nowMillis - dueMillis < ANSWER_MILLIS ? Verdict.UNDECIDED : Verdict.KEEP;
    }

    /**
     * Returns the end of the first wait. That is the usual timeout of Nacos, unless a node may have
     * caused the loss. The client then first gets its time to return.
     */
    public long dueMillis(LostProvider lost) {
        long lossMillis = lost.loss().sinceMillis();
        long usualMillis =
                switch (lost.loss().cause()) {
                    case NO_HEARTBEAT -> heartbeatDueMillis(lost);
                    case CONNECTION_BROKE -> lost.evidenceFromMillis();
                    case CONNECTION_TIMED_OUT -> lossMillis;
                    case RECONNECTING -> returnEndMillis(lost, lossMillis);
                    case NODE_RESTARTED -> {
                        long startMillis = Math.max(lost.sinceMillis(), listeningSinceMillis);
                        yield graceEndMillis(lost, startMillis, startMillis + graceMillis);
                    }
                    case NODE_UNREACHABLE -> graceEndMillis(lost, lost.sinceMillis(), lossMillis);
                    // After their timeout, these become CONNECTION_TIMED_OUT and NODE_UNREACHABLE.
                    case CONNECTION_SILENT, NODE_AWAY -> Long.MAX_VALUE;
                };
        return wasLostBeforeResume(lost)
                ? Math.max(usualMillis, returnEndMillis(lost, listeningSinceMillis))
                : usualMillis;
    }

    /** Heartbeats go to any node, so every HTTP client counts as a client of a silent node. */
    private long heartbeatDueMillis(LostProvider lost) {
        long returnEndMillis =
                Math.min(partitionEndMillis, lost.sinceMillis() + SILENT_NODE_MILLIS);
        return Math.max(
                lost.timeoutMillis(), lost.kind() == Kind.SCRIPT ? Loss.NEVER : returnEndMillis);
    }

    /** The time starts again with each return, because thousands of reconnects take longer. */
    private long returnEndMillis(LostProvider lost, long startMillis) {
        return Math.max(startMillis, returns.latest(lost.sinceMillis()))
                + lost.kind().returnMillis();
    }

    /** Extends the grace period to a slow SDK's time to return, and while clients still return. */
    private long graceEndMillis(LostProvider lost, long startMillis, long endMillis) {
        boolean isSlow = isProtecting() && lost.kind() != Kind.STANDARD;
        long ownMillis = isSlow ? startMillis + lost.kind().returnMillis() : endMillis;
        long lastReturnMillis = returns.latest(lost.sinceMillis());
        return Math.max(Math.max(endMillis, ownMillis), lastReturnMillis + ANSWER_MILLIS);
    }

    private boolean wasLostBeforeResume(LostProvider lost) {
        LossCause cause = lost.loss().cause();
        return cause != LossCause.NO_HEARTBEAT
                && cause != LossCause.NODE_RESTARTED
                && lost.sinceMillis() < listeningSinceMillis;
    }

    public boolean isProtecting() {
        return maxMillis > 0;
    }

    public long maxMillis() {
        return maxMillis;
    }

    public Returns returns() {
        return returns;
    }

    /** Records that this node has started, or has resumed after a pause. */
    public void startListening(long nowMillis) {
        listeningSinceMillis = nowMillis;
    }

    public long restartGraceEndMillis() {
        return listeningSinceMillis + graceMillis;
    }

    /**
     * Starts a window in which lost clients may be using a silent node. The window is limited, so
     * that a node that is switched off for days does not delay removals for days.
     */
    public void recordSilentNodes(int count, long nowMillis) {
        if (count > silentNodes) {
            partitionEndMillis = nowMillis + maxMillis;
        } else if (count == 0) {
            partitionEndMillis =
                    Math.min(partitionEndMillis, nowMillis + Kind.STANDARD.returnMillis());
        }
        silentNodes = count;
    }

    public boolean isPartitioned(long nowMillis) {
        return nowMillis < partitionEndMillis;
    }
}
