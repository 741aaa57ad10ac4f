package dev.pharos.core.naming.state;

import static dev.pharos.core.contact.Loss.NEVER;

import dev.pharos.core.contact.Absence;
import dev.pharos.core.contact.ClientInfo;
import dev.pharos.core.contact.Loss;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.memory.SharedTexts;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.SilentClient;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * This node's record of the contact with the client of one registration. It is not replicated.
 * Times are on the clock of {@link EphemeralCommand#atMillis}.
 */
final class ClientContact {
    /** How long a report stays useful to a new owner. A node needs seconds to replace an owner. */
    private static final long HANDOVER_MILLIS = 10_000;

    /** How long the former owner of a silent client keeps reporting it to the new owner. */
    private static final long FORMER_OWNER_MILLIS = 5_000;

    /** The largest difference between the times at which two nodes get the same heartbeat. */
    private static final long FORWARDING_MILLIS = 1_000;

    private static final NodeId UNKNOWN_NODE = new NodeId("");

    /** The time from which the heartbeat timeout counts. */
    long lastHeardMillis;

    /** The time of the last request of the client that has reached this node. */
    long lastContactMillis = NEVER;

    /** The time when the client reconnected and registered these instances again. */
    long reconnectedMillis = NEVER;

    /** The address that the client connects from, or an empty text if it is unknown. */
    String path;

    ClientInfo info = ClientInfo.UNKNOWN;

    /** Null until the rule has looked at a loss of this client. */
    private @Nullable Absence absence;

    /** The start of the current contact, which has not been interrupted since then. */
    long sinceMillis;

    /** Whether the current contact began with a return after a loss. */
    boolean hasReturned;

    /** Whether the connection has ended because this node asked the client to move. */
    boolean wasMoved;

    /** How the client has lost its connection or its node, or null if it has lost neither. */
    @Nullable Loss loss;

    /** The time when the loss began. Its cause may have changed since then. */
    long firstLossMillis;

    /** The client's node, if the registration came from another node. */
    NodeId home = UNKNOWN_NODE;

    /** Not null while this node keeps the instances beyond their usual timeout. */
    SilentClient.@Nullable Kept kept;

    private @Nullable SilentClient report;
    private long reportExpiryMillis = NEVER;

    /** The time since which the client's heartbeats can reach this node. */
    private long listeningSinceMillis = NEVER;

    private long handOverUntilMillis = NEVER;

    /** The time between the last two heartbeats, or 0 if this node may have missed a heartbeat. */
    private long lastGapMillis;

    ClientContact(ClientId client, long nowMillis) {
        this.path = SharedTexts.share(client.remoteIp());
        this.lastHeardMillis = nowMillis;
        this.sinceMillis = nowMillis;
    }

    /** Records that the client is back after an interruption. */
    void resume(long atMillis) {
        sinceMillis = atMillis;
        hasReturned = true;
        absence = null;
    }

    Absence absence() {
        if (absence == null) {
            absence = new Absence();
        }
        return absence;
    }

    boolean isScript() {
        return info.kind() == ClientInfo.Kind.SCRIPT;
    }

    /** Continues the contact of an earlier connection, which has ended without a fault. */
    void continueFrom(ClientContact earlier) {
        sinceMillis = earlier.sinceMillis;
        hasReturned = earlier.hasReturned;
    }

    /** Records a heartbeat or a registration. An empty path keeps the known path. */
    void confirm(String from, long atMillis) {
        if (!from.isEmpty() && !from.equals(path)) {
            path = SharedTexts.share(from);
        }
        lastGapMillis = lastContactMillis > listeningSinceMillis ? atMillis - lastContactMillis : 0;
        restartTimeout(atMillis);
        lastContactMillis = lastHeardMillis;
        loss = null;
    }

    /** Records that some node has had contact with the client. */
    void restartTimeout(long atMillis) {
        lastHeardMillis = Math.max(lastHeardMillis, atMillis);
        absence = null;
        kept = null;

        report = null;
        handOverUntilMillis = NEVER;
    }

    /**
     * Starts to wait for heartbeats, after a pause or as the client's new owner. The timeout starts
     * again, unless the instances are already unconfirmed, or the former owner has reported since
     * when the client is silent.
     */
    void startListening(long nowMillis) {
        listeningSinceMillis = nowMillis;
        lastGapMillis = 0;
        if (kept != null) {
            return;
        }
        lastHeardMillis = Math.max(lastHeardMillis, nowMillis);
        if (report != null && nowMillis - reportExpiryMillis < HANDOVER_MILLIS) {
            lastHeardMillis = report.sinceMillis();
        }
    }

    /** Records that another node has become the owner of the client. */
    void stopListening(HeartbeatPolicy policy, long nowMillis) {
        kept = null;
        if (isOverdue(policy, nowMillis)) {
            handOverUntilMillis = nowMillis + FORMER_OWNER_MILLIS;
        }
    }

    boolean isHandingOver(long nowMillis) {
        return nowMillis < handOverUntilMillis;
    }

    /** Stores a report, unless this node has had later contact with the client. */
    void accept(SilentClient silent, long expiryMillis) {
        if (lastContactMillis <= silent.sinceMillis() + FORWARDING_MILLIS) {
            report = silent;
            reportExpiryMillis = expiryMillis;
            // A new contact is known only when the reports have ended.
            sinceMillis = expiryMillis;
            hasReturned = true;
            lastHeardMillis = silent.sinceMillis();
        }
    }

    /** Returns the current report of another node, or null if no node reports the client. */
    @Nullable SilentClient report(long nowMillis) {
        return nowMillis < reportExpiryMillis ? report : null;
    }

    /** Returns the last report, even if it has expired. The client's return deletes the report. */
    Optional<SilentClient> lastReport() {
        return Optional.ofNullable(report);
    }

    /** Returns whether the timeout counts from a restart, because no better time is known. */
    boolean isRestored() {
        return hasLoss(LossCause.NODE_RESTARTED) && report == null;
    }

    boolean hasLoss(LossCause cause) {
        return loss != null && loss.cause() == cause;
    }

    boolean isOverdue(HeartbeatPolicy policy, long nowMillis) {
        return nowMillis > overdueMillis(policy);
    }

    /**
     * Returns the time after which a heartbeat is missing. Uses the client's real interval if that
     * is longer than the announced interval, as it is for many scripts.
     */
    long overdueMillis(HeartbeatPolicy policy) {
        long gapMillis = lastGapMillis < policy.timeoutMillis() ? lastGapMillis : 0;
        // A client with a long timeout may be silent on purpose, until that timeout is near.
        long nearTimeoutMillis =
                policy.healthyMillis()
                        - policy.intervalMillis()
                        - HeartbeatPolicy.DEFAULT.timeoutMillis();
        return lastHeardMillis + Math.max(nearTimeoutMillis, patienceMillis(policy, gapMillis));
    }

    /**
     * Returns the end of the heartbeat timeout. A new owner waits at least for the next heartbeat,
     * because the former owner may have received a heartbeat after its last report.
     */
    long deadlineMillis(HeartbeatPolicy policy) {
        return Math.max(
                        lastHeardMillis + policy.healthyMillis(),
                        listeningSinceMillis + patienceMillis(policy, 0))
                + 1;
    }

    private static long patienceMillis(HeartbeatPolicy policy, long gapMillis) {
        long interval = policy.intervalMillis();
        return Math.min(Math.max(interval, gapMillis) + interval / 2, policy.healthyMillis());
    }

    NamingState.Heartbeats heartbeats() {
        return new NamingState.Heartbeats(
                lastHeardMillis,
                lastContactMillis == NEVER ? Optional.empty() : Optional.of(lastContactMillis));
    }
}
