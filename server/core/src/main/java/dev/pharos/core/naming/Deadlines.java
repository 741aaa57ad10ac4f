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
    private int silentNodes;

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
     * Starts a window in which lost clients may be using a silent node. The window is limited, so
     * that a node that is switched off for days does not delay removals for days.
     */
    void recordSilentNodes(int count, long nowMillis) {
        if (count > silentNodes) {
            partitionEndMillis = nowMillis + rule.maxMillis();
        } else if (count == 0) {
            partitionEndMillis =
                    Math.min(partitionEndMillis, nowMillis + ReturnTime.STANDARD.millis());
        }
        silentNodes = count;
    }

    boolean isPartitioned(long nowMillis) {
        return nowMillis < partitionEndMillis;
    }

    /**
     * Returns whether the client may be in contact with a node that this node cannot ask. A client
     * whose connection has broken or timed out here was not on its way to another node.
     */
    boolean mayUseSilentNode(LostRegistration one, long nowMillis) {
        LossCause cause = one.loss().cause();
        return isPartitioned(nowMillis)
                && cause != LossCause.CONNECTION_BROKE
                && cause != LossCause.CONNECTION_TIMED_OUT;
    }

    long restartGraceEndMillis() {
        return listeningSinceMillis + rule.graceMillis();
    }

    Absence absence(LostRegistration one) {
        return new Absence(
                one.contact().path,
                one.loss().cause(),
                one.sinceMillis(),
                evidenceFromMillis(one),
                one.contact().close.returnTime(),
                returns.latest(one.sinceMillis()));
    }

    private static long evidenceFromMillis(LostRegistration one) {
        long lossMillis = one.loss().sinceMillis();
        return switch (one.loss().cause()) {
            case NO_HEARTBEAT -> one.contact().overdueMillis(one.policy());
            case CONNECTION_BROKE, RECONNECTING -> lossMillis + RetentionRule.CLOSING_MILLIS;
            // The liveness check went unanswered for about one interval of heartbeats.
            case CONNECTION_TIMED_OUT ->
                    Math.max(
                            one.sinceMillis(),
                            lossMillis - HeartbeatPolicy.DEFAULT.intervalMillis());
            case CONNECTION_SILENT, NODE_RESTARTED, NODE_AWAY, NODE_UNREACHABLE -> lossMillis;
        };
    }

    long dueMillis(LostRegistration one, Absence absence) {
        long lossMillis = one.loss().sinceMillis();
        long usualMillis =
                switch (one.loss().cause()) {
                    case NO_HEARTBEAT -> heartbeatDueMillis(one);
                    case CONNECTION_BROKE -> absence.evidenceFromMillis();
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
        return wasLostBeforeResume(one)
                ? Math.max(usualMillis, absence.returnEndMillis(listeningSinceMillis))
                : usualMillis;
    }

    /** Returns whether a gRPC client was lost before this node resumed from its last pause. */
    boolean wasLostBeforeResume(LostRegistration one) {
        return !one.registration().sendsHeartbeats
                && one.loss().cause() != LossCause.NODE_RESTARTED
                && one.sinceMillis() < listeningSinceMillis;
    }

    /**
     * Thousands of clients can outlast the grace period, so this waits until no more clients
     * return.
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
