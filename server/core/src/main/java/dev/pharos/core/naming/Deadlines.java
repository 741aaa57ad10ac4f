package dev.pharos.core.naming;

import dev.pharos.core.contact.Absence;
import dev.pharos.core.contact.Loss;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.ReturnTime;
import dev.pharos.core.contact.Returns;

/**
 * Tells when the verdict about a lost client is due. That is the usual timeout of Nacos, unless a
 * node may have caused the loss. The client then first gets its time to return.
 */
final class Deadlines {
    private final RetentionRule rule;
    private final Returns returns;
    private long listeningSinceMillis = Loss.NEVER;
    private boolean hasSilentNode;

    /** Until this time, a client that is lost here may be in contact with a silent node. */
    private long partitionEndMillis = Loss.NEVER;

    Deadlines(RetentionRule rule, Returns returns) {
        this.rule = rule;
        this.returns = returns;
    }

    void startListening(long nowMillis) {
        listeningSinceMillis = nowMillis;
    }

    /**
     * A node that is switched off for days must not delay removals for days, so this is bounded.
     */
    void recordSilentNode(boolean isSilent, long nowMillis) {
        if (isSilent && !hasSilentNode) {
            partitionEndMillis = nowMillis + rule.maxMillis();
        } else if (!isSilent) {
            partitionEndMillis =
                    Math.min(partitionEndMillis, nowMillis + ReturnTime.STANDARD.millis());
        }
        hasSilentNode = isSilent;
    }

    boolean isPartitioned(long nowMillis) {
        return nowMillis < partitionEndMillis;
    }

    /**
     * Returns whether the client may be in contact with a node that this node cannot ask. A client
     * whose connection has broken without a warning had no reason to move to such a node.
     */
    boolean mayUseSilentNode(LostRegistration one, long nowMillis) {
        return isPartitioned(nowMillis) && one.loss().cause() != LossCause.CONNECTION_BROKE;
    }

    long restartGraceEndMillis() {
        return listeningSinceMillis + rule.graceMillis();
    }

    Absence absence(LostRegistration one) {

        return new Absence(
                one.contact().path,
                one.loss().cause(),
                one.sinceMillis(),
                missedMillis(one),
                one.contact().close.returnTime(),
                returns.latest(one.sinceMillis()));
    }

    private static long missedMillis(LostRegistration one) {
        long lossMillis = one.loss().sinceMillis();
        return switch (one.loss().cause()) {
            case NO_HEARTBEAT -> one.contact().overdueMillis(one.policy());
            case CONNECTION_BROKE, RECONNECTING -> lossMillis + RetentionRule.CLOSING_MILLIS;
            // A health check was due in the first half of the silence.
            case CONNECTION_TIMED_OUT -> (one.sinceMillis() + lossMillis) / 2;
            case CONNECTION_SILENT, NODE_RESTARTED, NODE_AWAY, NODE_UNREACHABLE -> lossMillis;
        };
    }

    long dueMillis(LostRegistration one, Absence absence) {
        long lossMillis = one.loss().sinceMillis();
        long usualMillis =
                switch (one.loss().cause()) {
                    case NO_HEARTBEAT -> heartbeatDueMillis(one);
                    case CONNECTION_BROKE -> absence.missedMillis();
                    case CONNECTION_TIMED_OUT -> lossMillis;
                    case RECONNECTING -> absence.returnEndMillis(lossMillis);
                    case NODE_RESTARTED ->
                            afterFailover(
                                    absence,
                                    rule.afterGraceMillis(
                                            Math.max(absence.sinceMillis(), listeningSinceMillis)));
                    case NODE_UNREACHABLE ->
                            afterFailover(
                                    absence,
                                    rule.afterGraceMillis(absence.sinceMillis(), lossMillis));
                    // After their timeout, these become CONNECTION_TIMED_OUT and NODE_UNREACHABLE.
                    case CONNECTION_SILENT, NODE_AWAY -> Long.MAX_VALUE;
                };
        return wasLostUnheard(one)
                ? Math.max(usualMillis, absence.returnEndMillis(listeningSinceMillis))
                : usualMillis;
    }

    /** Returns whether a gRPC client was lost before this node resumed from its last pause. */
    boolean wasLostUnheard(LostRegistration one) {
        return !one.registration().sendsHeartbeats
                && one.loss().cause() != LossCause.NODE_RESTARTED
                && one.sinceMillis() < listeningSinceMillis;
    }

    /**
     * Thousands of clients can need longer than the grace period, so this waits for their stream to
     * end.
     */
    private static long afterFailover(Absence absence, long graceEndMillis) {
        return Math.max(graceEndMillis, absence.lastReturnMillis() + RetentionRule.ANSWER_MILLIS);
    }

    /** Heartbeats go to any node, so every HTTP client counts as a client of a silent node. */
    private long heartbeatDueMillis(LostRegistration one) {
        long timeoutMillis = one.contact().deadlineMillis(one.policy());
        return one.contact().isOneOff
                ? timeoutMillis
                : Math.max(
                        timeoutMillis,
                        Math.min(partitionEndMillis, rule.afterGraceMillis(one.sinceMillis())));
    }
}
