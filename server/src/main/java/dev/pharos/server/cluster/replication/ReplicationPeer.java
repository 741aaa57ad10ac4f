package dev.pharos.server.cluster.replication;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.naming.GracePeriod;
import dev.pharos.core.replication.Digest;
import dev.pharos.core.replication.LiveNodes.Presence;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.core.replication.VersionVector;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * State of the replication with one other node. Thread: one at a time. Unit: milliseconds of the
 * monotonic clock.
 */
final class ReplicationPeer {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationPeer.class);

    /**
     * Number of comparisons with unequal content in a row after which the whole state is requested.
     * Constant changes can hide a difference for as long.
     */
    private static final int UNEQUAL_ROUNDS_MAX = 15;

    final NodeId id;
    private long heardMillis;

    /** Time when another node last heard from it. */
    private long heardElsewhereMillis;

    /** Time when a client has last returned while the clients of this node were visible. */
    private long lastReturnMillis = GracePeriod.NEVER;

    private boolean isGraceProlonged;
    private boolean isConnected;
    private long boot;
    private boolean reachesThis;

    /** Whether contents have been compared since the node was connected or restarted. */
    private boolean compared;

    /** Whether a request for its state is in progress. */
    boolean requestingState;

    /** Number of comparisons in progress. */
    int comparing;

    /** Whether its state has been merged since this node started. */
    private boolean merged;

    private Presence presence = Presence.AWAY;

    private VersionVector seen = new VersionVector();
    private Optional<VersionVector> lacking = Optional.empty();
    private boolean differed;
    private int unequal;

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

    /** Applies the report of a reachable node that it has heard from this one. */
    void heardElsewhere(ReplicationMessages.HeardNode there, long nowMillis) {
        long atMillis = nowMillis - Math.max(0, there.agoMillis());
        heardElsewhereMillis = Math.max(heardElsewhereMillis, atMillis);
        if (there.incarnation().boot() > boot) {
            boot = there.incarnation().boot();
            compared = false;
        }
    }

    /** Returns whether instances of clients connected to the node are visible. */
    boolean isShown() {
        return presence.isShown();
    }

    /**
     * Notes that a client has returned: more may follow. Hidden ones are not shown again for that.
     */
    void noteReturn(long atMillis) {
        if (isShown()) {
            lastReturnMillis = atMillis;
        }
    }

    /** Returns the latest known run of the node. */
    NodeIncarnation incarnation() {
        return new NodeIncarnation(id, boot);
    }

    long heardMillis() {
        return heardMillis;
    }

    /** Returns how long no node has heard it; at most as long as this node has known of it. */
    long silentMillis(long nowMillis) {
        return nowMillis - Math.max(heardMillis, heardElsewhereMillis);
    }

    /** Records that its state has been merged. */
    void setMerged() {
        merged = true;
        compared = true;
    }

    boolean isMerged() {
        return merged;
    }

    void setUnreachable() {
        isConnected = false;
    }

    long boot() {
        return boot;
    }

    /** Returns its version vector, as last reported. */
    VersionVector seen() {
        return seen;
    }

    boolean reachesThis() {
        return reachesThis;
    }

    /**
     * Updates and returns the liveness. A node that returns counts as present only after its
     * changes since then are known. A node that only other nodes hear from is alive, and so are the
     * clients connected to it.
     */
    Presence presence(ReplicationSettings settings, long nowMillis) {
        long missing = silentMillis(nowMillis);
        if (isConnected && nowMillis - heardMillis <= settings.timeout().toMillis()) {
            Presence before = isShown() ? Presence.AWAY : Presence.HIDDEN;
            presence = compared ? Presence.PRESENT : before;
        } else if (missing > settings.lostAfter().toMillis()) {
            presence = Presence.LOST;
        } else {
            GracePeriod grace = new GracePeriod(nowMillis - missing, settings.grace().toMillis());
            presence =
                    nowMillis > grace.endMillis(lastReturnMillis) ? Presence.HIDDEN : Presence.AWAY;
            logProlongedGrace(presence == Presence.AWAY && missing > grace.lengthMillis());
        }
        return presence;
    }

    private void logProlongedGrace(boolean isProlonged) {
        if (isProlonged && !isGraceProlonged) {
            LOG.info(
                    "the failover grace of node={} goes on while clients return; dead ones"
                            + " may stay listed",
                    id);
        }
        isGraceProlonged = isProlonged;
    }

    /**
     * Returns whether the other node's state should be requested: if writes are missing here for
     * longer than their delivery takes, or if both have seen the same writes and yet differ. Order:
     * once per comparison.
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

    private void clearDifferences() {
        differed = false;
        unequal = 0;
        lacking = Optional.empty();
    }
}
