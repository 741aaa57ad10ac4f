package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Extends JRaft's node class so that the Raft status can be read while the disk hangs. JRaft's own
 * getters would block, because they need a lock that JRaft holds while it writes a vote to disk.
 */
public final class LibraryNode extends NodeImpl {
    private static final long LOCK_WAIT_MILLIS = 100;

    private volatile Progress last = Progress.NONE;
    private volatile boolean isLockStuck;

    /**
     * The members and the log indexes at one moment. Both indexes are 0 while the node is stopping.
     *
     * @param voters the ids of the voting members, as far as this node knows
     * @param committed the index of the last committed entry that was passed to the state machine
     * @param applied the index of the last entry of any type that the state machine has processed
     */
    public record Progress(List<String> voters, long committed, long applied) {
        static final Progress NONE = new Progress(List.of(), 0, 0);
    }

    public LibraryNode(String group, PeerId self) {
        super(group, self);
    }

    /**
     * Returns the current members and log indexes. Blocks while a vote is being written to disk.
     */
    public Progress progress() {
        readLock.lock();
        try {
            return read();
        } finally {
            readLock.unlock();
        }
    }

    /**
     * Returns the current members and log indexes. If JRaft's lock is not available in time,
     * returns the values that were read last.
     */
    public Progress lastProgress() {
        if (!tryLock()) {
            isLockStuck = true;
            return last;
        }
        try {
            isLockStuck = false;
            return read();
        } finally {
            readLock.unlock();
        }
    }

    /** Runs a task under JRaft's lock, if this node is the leader. Blocks. */
    void whileLeading(Runnable task) {
        writeLock.lock();
        try {
            if (isLeader(false)) {
                task.run();
            }
        } finally {
            writeLock.unlock();
        }
    }

    private boolean tryLock() {
        try {
            return readLock.tryLock(isLockStuck ? 0 : LOCK_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Progress read() {
        Configuration members = getCurrentConf();
        List<String> voters =
                members == null
                        ? List.of()
                        : members.listPeers().stream().map(PeerId::getIp).toList();
        Progress now =
                getNodeState().isActive()
                        ? new Progress(voters, getLastCommittedIndex(), getLastAppliedLogIndex())
                        : new Progress(voters, 0, 0);
        last = now;
        return now;
    }
}
