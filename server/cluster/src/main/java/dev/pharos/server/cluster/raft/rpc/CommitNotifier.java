package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells followers immediately when the commit index advances. JRaft would wait until its next
 * regular message.
 *
 * <p>The extra message is called a notice. It is an append request without entries, and gets no
 * answer.
 *
 * <p>A notice marks an entry as committed only if the follower has confirmed that entry to this
 * leader in the same term. A late notice from a former leader is harmless, because a committed
 * entry stays committed.
 */
final class CommitNotifier {
    private final BiConsumer<String, AppendEntriesRequest> sender;
    private final ConcurrentMap<String, Follower> followers = new ConcurrentHashMap<>();
    private volatile Committed committed = new Committed(0, 0);

    private record Committed(long term, long index) {}

    /**
     * Creates a notifier. {@code sender} sends a message with the commit index to a follower, and
     * is allowed to drop the message.
     */
    CommitNotifier(BiConsumer<String, AppendEntriesRequest> sender) {
        this.sender = sender;
    }

    /**
     * Notifies the followers that all entries up to {@code index} are committed. This node must be
     * the leader of {@code term}.
     */
    void committed(long term, long index) {
        committed = new Committed(term, index);
        followers.forEach(this::sendNotice);
    }

    /**
     * Records an append request that is about to be sent to a follower. The request already carries
     * a commit index, so that index need not be sent separately.
     */
    void sent(String peer, AppendEntriesRequest request) {
        follower(peer).announced(last(request), request.getCommittedIndex());
    }

    /** Records that the follower has stored all entries of the request durably. */
    void stored(String peer, AppendEntriesRequest request) {
        Follower follower = follower(peer);
        follower.matched(request);
        sendNotice(peer, follower);
    }

    /** Returns the index of the last entry that the follower has confirmed. */
    long matched(String peer) {
        return follower(peer).matchedIndex();
    }

    private Follower follower(String peer) {
        return followers.computeIfAbsent(peer, _ -> new Follower());
    }

    private void sendNotice(String peer, Follower follower) {
        AppendEntriesRequest notice = follower.nextNotice(committed);
        if (notice != null) {
            sender.accept(peer, notice);
        }
    }

    private static long last(AppendEntriesRequest request) {
        return request.getPrevLogIndex() + request.getEntriesCount();
    }

    private static final class Follower {
        /**
         * The template for notices to this follower: an append request without entries. Its {@code
         * prevLogIndex} is the last entry that the follower has confirmed.
         */
        private AppendEntriesRequest matched = AppendEntriesRequest.getDefaultInstance();

        private long announced;

        synchronized void matched(AppendEntriesRequest request) {
            int count = request.getEntriesCount();
            if (request.getTerm() < matched.getTerm()
                    || (request.getTerm() == matched.getTerm()
                            && last(request) <= matched.getPrevLogIndex())) {
                return;
            }
            long lastTerm =
                    count == 0 ? request.getPrevLogTerm() : request.getEntries(count - 1).getTerm();
            matched =
                    AppendEntriesRequest.newBuilder()
                            .setGroupId(request.getGroupId())
                            .setServerId(request.getServerId())
                            .setPeerId(request.getPeerId())
                            .setTerm(request.getTerm())
                            .setPrevLogIndex(last(request))
                            .setPrevLogTerm(lastTerm)
                            .setCommittedIndex(0)
                            .build();
        }

        synchronized long matchedIndex() {
            return matched.getPrevLogIndex();
        }

        synchronized void announced(long last, long index) {
            announced = Math.max(announced, Math.min(last, index));
        }

        /**
         * Returns the message that tells the follower the new commit index, or null if no message
         * is needed.
         */
        synchronized @Nullable AppendEntriesRequest nextNotice(Committed committed) {
            long index = Math.min(committed.index, matched.getPrevLogIndex());
            if (committed.term != matched.getTerm() || index <= announced) {
                return null;
            }
            announced = index;
            return matched.toBuilder().setCommittedIndex(index).build();
        }
    }
}
