package dev.pharos.server.cluster.replication;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.LiveNodes.Presence;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.VersionVector;
import java.time.Duration;
import java.util.Optional;

/**
 * The state of the replication with one other node. All times are milliseconds of the monotonic
 * clock. Not thread-safe.
 */
final class ReplicationPeer {

    /**
     * If this many comparisons in a row find a difference, this node requests all instances of the
     * peer. A single difference is ignored, because it usually means only that a write is still in
     * transit.
     */
    private static final int UNEQUAL_ROUNDS_MAX = 15;

    /** The time without a message after which a node counts as unreachable. */
    private static final long TIMEOUT_MILLIS = 5_000;

    /** The time after which the instances of an unreachable node are removed permanently. */
    static final long LOST_AFTER_MILLIS = Duration.ofHours(1).toMillis();

    final NodeId id;
    private long heardMillis;

    /** The time when another node last received a message from the peer. */
    private long heardElsewhereMillis;

    private boolean isConnected;
    private long boot;
    private boolean reachesThis;

    /** Whether data has been compared with the peer since it connected or restarted. */
    private boolean compared;

    /** Whether a request for all instances of the peer is in progress. */
    boolean requestingState;

    /** The number of data comparisons with this peer that are in progress. */
    int comparing;

    /** Whether the peer's instances have been merged into this node since this node started. */
    private boolean merged;

    /** The writes that the peer had when it first reported its connection to this node. */
    private Optional<VersionVector> beforeConnecting = Optional.empty();

    /** Whether the peer has connected to this node, and this node has all earlier writes. */
    private boolean isStreaming;

    private Presence presence = Presence.AWAY;

    private VersionVector seen = new VersionVector();
    private Optional<VersionVector> lacking = Optional.empty();
    private boolean differed;
    private int unequal;

    /** Whether the peer has started a comparison since the last round, and the data was equal. */
    private boolean hasConfirmed;

    ReplicationPeer(NodeId id, long nowMillis) {
        this.id = id;
        this.heardMillis = nowMillis;
        this.heardElsewhereMillis = nowMillis;
    }

    void recordContact(ReplicationMessages.Report report, long nowMillis) {
        if (!isConnected || boot != report.incarnation().boot()) {
            compared = false;
        }
        heardMillis = nowMillis;
        isConnected = true;
        boot = report.incarnation().boot();
        reachesThis = report.reaches();
        seen = report.digest().versions();
    }

    /** Records that another node has reported recent contact with this peer. */
    void heardElsewhere(ReplicationMessages.HeardNode there, long nowMillis) {
        long atMillis = nowMillis - Math.max(0, there.agoMillis());
        heardElsewhereMillis = Math.max(heardElsewhereMillis, atMillis);
        if (there.incarnation().boot() > boot) {
            boot = there.incarnation().boot();
            compared = false;
        }
    }

    /** Returns whether the instances of clients that are connected to the peer are visible. */
    boolean isShown() {
        return presence.isShown();
    }

    /**
     * Returns the latest known incarnation of the peer. Each start of a node is a new incarnation.
     */
    NodeIncarnation incarnation() {
        return new NodeIncarnation(id, boot);
    }

    long heardMillis() {
        return heardMillis;
    }

    /**
     * Returns the time since any node last had contact with the peer. If there was no contact yet,
     * the time counts from when this node learned of the peer.
     */
    long silentMillis(long nowMillis) {
        return nowMillis - Math.max(heardMillis, heardElsewhereMillis);
    }

    /** Records that the peer's instances have been merged into this node. */
    void setMerged() {
        merged = true;
        compared = true;
    }

    boolean isMerged() {
        return merged;
    }

    /** Updates {@link #isStreaming} after a comparison. */
    void recordStreaming(Digest mine, ReplicationMessages.Report theirs) {
        if (beforeConnecting.isEmpty() && theirs.reaches()) {
            beforeConnecting = Optional.of(theirs.digest().versions());
        }
        isStreaming = isStreaming || beforeConnecting.filter(mine.versions()::covers).isPresent();
    }

    /**
     * Returns whether this starting node has the peer's instances, and gets the peer's new writes.
     * The peer sends writes only over a connection that it has opened itself. Without that
     * connection, this node would miss the new registration of a client that moves to the peer.
     */
    boolean isSynced() {
        return merged && isStreaming;
    }

    void setUnreachable() {
        isConnected = false;
    }

    /** Returns the version vector that the peer reported last. */
    VersionVector seen() {
        return seen;
    }

    boolean reachesThis() {
        return reachesThis;
    }

    /**
     * Updates and returns the peer's liveness.
     *
     * <p>A peer that reconnects counts as present only after the two nodes have compared their
     * data. The peer's instances stay visible as long as any node can reach the peer.
     */
    Presence presence(ReplicationSettings settings, long nowMillis) {
        long missing = silentMillis(nowMillis);
        if (isConnected && nowMillis - heardMillis <= TIMEOUT_MILLIS) {
            Presence before = isShown() ? Presence.AWAY : Presence.HIDDEN;
            presence = compared ? Presence.PRESENT : before;
        } else if (missing > LOST_AFTER_MILLIS) {
            presence = Presence.LOST;
        } else {
            presence = missing > settings.grace().toMillis() ? Presence.HIDDEN : Presence.AWAY;
        }
        return presence;
    }

    /**
     * Returns whether this node should request all instances of the peer. Call this exactly once
     * for each comparison.
     *
     * <p>The result is true mainly in two cases. Either this node is still missing writes that the
     * peer had at the previous comparison, or the two nodes have received the same writes but have
     * different data.
     */
    boolean isAhead(Digest mine, Digest theirs) {
        boolean same = mine.versions().hasSameWrites(theirs.versions());
        if (same && mine.hash() == theirs.hash()) {
            setMerged();
            clearDifferences();
            return false;
        }
        boolean lacks = lacking.filter(before -> !mine.versions().covers(before)).isPresent();
        boolean differs = same && differed;
        differed = same;
        lacking = Optional.of(theirs.versions());
        unequal++;
        if (!compared || lacks || differs || unequal > UNEQUAL_ROUNDS_MAX) {
            clearDifferences();
            return true;
        }
        return false;
    }

    /** Records the result of a comparison that the peer has started. */
    void recordComparison(Digest mine, Digest theirs) {
        hasConfirmed =
                mine.hash() == theirs.hash() && mine.versions().hasSameWrites(theirs.versions());
    }

    /** Returns whether the peer's last comparison has found equal data, and clears that result. */
    boolean takeConfirmation() {
        boolean isConfirmed = hasConfirmed && compared && unequal == 0;
        hasConfirmed = false;
        return isConfirmed;
    }

    private void clearDifferences() {
        differed = false;
        unequal = 0;
        lacking = Optional.empty();
    }
}
