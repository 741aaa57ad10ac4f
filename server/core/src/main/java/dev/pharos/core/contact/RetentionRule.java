package dev.pharos.core.contact;

/**
 * Decides how long an instance stays listed after the contact with its client is lost. An instance
 * leaves when other providers prove that it is dead or not needed. Missing evidence only delays a
 * removal, so no node waits for its peers. Decision 0038 gives the reasons.
 *
 * @param maxMillis the longest time that an instance stays beyond its usual timeout, or 0 to turn
 *     that protection off
 * @param graceMillis the grace period after a restart of a node
 */
public record RetentionRule(long maxMillis, long graceMillis) {
    /** The time in which a failing proxy closes all its connections. */
    public static final long CLOSING_MILLIS = 400;

    /** How long news from other nodes may take: an answer, a report of a loss, or a return. */
    public static final long ANSWER_MILLIS = 2_000;

    /** A lost instance is not needed if one in this many instances is in contact. */
    public static final int ENOUGH_ONE_IN = 3;

    public boolean isProtecting() {
        return maxMillis > 0;
    }

    /**
     * Returns when the clients of a failed node have had their time to return. That is up to a
     * third longer than the grace period, because only the failed node knew which of its clients
     * use a slow SDK.
     */
    public long afterGraceMillis(long startMillis, long graceEndMillis) {
        return graceEndMillis
                + (isProtecting() ? Math.min(graceEndMillis - startMillis, graceMillis) / 3 : 0);
    }

    /** Works like {@link #afterGraceMillis(long, long)}, with the grace period after a restart. */
    public long afterGraceMillis(long startMillis) {
        return afterGraceMillis(startMillis, startMillis + graceMillis);
    }

    /**
     * Decides whether the instance stays listed now.
     *
     * @param dueMillis the end of the usual timeout, or of the time to return
     */
    public Verdict judge(Evidence evidence, long dueMillis, long nowMillis) {
        if (evidence.hasClosedItself()) {
            return Verdict.DEAD;
        }
        if (nowMillis < dueMillis) {
            return dueMillis - nowMillis <= CLOSING_MILLIS ? Verdict.UNDECIDED : Verdict.NOT_DUE;
        }
        if (!isProtecting() || evidence.isPathWorking() || evidence.isAddressTaken()) {
            return Verdict.DEAD;
        }
        if (evidence.hasEnoughInContact()) {
            return Verdict.ENOUGH_CONFIRMED;
        }
        if (nowMillis - dueMillis >= maxMillis) {
            return Verdict.TIME_OVER;
        }
        return nowMillis - dueMillis < ANSWER_MILLIS ? Verdict.UNDECIDED : Verdict.KEEP;
    }
}
