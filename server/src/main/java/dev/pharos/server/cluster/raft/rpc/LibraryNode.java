package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The Raft library's node, whose state can be read while the disk hangs. The library holds its lock
 * while it writes a vote, and its own accessors wait for that lock.
 */
public final class LibraryNode extends NodeImpl {
    private static final long LOCK_WAIT_MILLIS = 100;

    private volatile Progress last = Progress.NONE;
    private volatile boolean isLockStuck;

    /**
     * Members and indexes at one moment. The indexes are 0 while the node stops.
     *
     * @param voters ids of the voting members, as far as this one knows
     * @param committed index of the last entry that was handed over as committed
     * @param applied index of the last entry of any kind that was handed over
     */
    public record Progress(List<String> voters, long committed, long applied) {
        static final Progress NONE = new Progress(List.of(), 0, 0);
    }

    public LibraryNode(String group, PeerId self) {
        super(group, self);
    }

    /** Returns the progress of now. Blocks while a vote is written. */
    public Progress progress() {
        readLock.lock();
        try {
            return read();
        } finally {
            readLock.unlock();
        }
    }

    /** Returns the progress of now, or the last one read if the lock has been held for long. */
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

    /** Runs a task under the library's lock, if this node leads. Blocks. */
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
