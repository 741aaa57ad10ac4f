package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.core.Replicator;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.alipay.sofa.jraft.util.ThreadId;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts the replication to a follower if it has stalled after a snapshot transfer.
 *
 * <p>This works around a race in JRaft. The follower's rejection of an earlier append request can
 * arrive during the transfer. JRaft then loses track of the transfer, but keeps waiting for it to
 * end. From then on JRaft sends only heartbeats, and the follower never catches up. Thread-safe.
 */
public final class SnapshotWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    /**
     * After a snapshot transfer, JRaft has this much time to send log entries or to repeat the
     * transfer. If it does neither, the replication counts as stalled.
     */
    private static final long GO_ON_MILLIS = 2_000;

    private final LibraryNode node;
    private final Map<String, InstallSnapshotRequest> latest = new ConcurrentHashMap<>();

    public SnapshotWatchdog(LibraryNode node) {
        this.node = node;
    }

    /** Watches a snapshot transfer. {@code answer} completes when the transfer ends. */
    void watch(
            ReplicatorGroup replicators,
            InstallSnapshotRequest transfer,
            CompletionStage<?> answer) {
        latest.put(transfer.getPeerId(), transfer);
        Runnable check = () -> check(replicators, transfer);
        var _ =
                answer.whenComplete(
                        (_, _) -> {
                            var _ =
                                    node.getTimerManager()
                                            .schedule(check, GO_ON_MILLIS, TimeUnit.MILLISECONDS);
                        });
    }

    private void check(ReplicatorGroup replicators, InstallSnapshotRequest transfer) {
        if (latest.remove(transfer.getPeerId(), transfer)) {
            node.whileLeading(() -> restartIfStalled(replicators, transfer));
        }
    }

    private void restartIfStalled(ReplicatorGroup replicators, InstallSnapshotRequest transfer) {
        PeerId follower = PeerId.parsePeer(transfer.getPeerId());
        ThreadId replicator = replicators.getReplicator(follower);
        if (replicator == null
                || Replicator.getNextIndex(replicator)
                        > transfer.getMeta().getLastIncludedIndex()) {
            return;
        }
        LOG.info("restarting the replication to node={} after a snapshot", follower.getIp());
        replicators.stopReplicator(follower);
        // Start a new replicator only for a full member. If the follower was still being added,
        // stopping the replicator has aborted the addition. The leader retries the addition, which
        // creates a new replicator.
        if (node.getCurrentConf().contains(follower)) {
            replicators.addReplicator(follower);
        }
    }
}
