package dev.pharos.server.cluster.raft.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells followers at once up to which entry the log is committed; the library would do so with its
 * next message. A notice is an append request without entries, as a heartbeat is, and is not
 * answered.
 *
 * <p>A notice stays true, whoever leads when it arrives: the entry was committed while this node
 * led in the term, and the follower has confirmed in the same term that its log is the same up to
 * there.
 */
final class CommitNotifier {
    private final BiConsumer<String, AppendEntriesRequest> sender;
    private final ConcurrentMap<String, Follower> followers = new ConcurrentHashMap<>();
    private volatile Committed committed = new Committed(0, 0);

    private record Committed(long term, long index) {}

    /** Creates a notifier; {@code sender} sends a notice to a follower, or drops it. */
    CommitNotifier(BiConsumer<String, AppendEntriesRequest> sender) {
        this.sender = sender;
    }

    /**
     * Notifies the followers that all entries up to this one are committed. This node leads in that
     * term.
     */
    void committed(long term, long index) {
        committed = new Committed(term, index);
        followers.forEach(this::sendNotice);
    }

    /**
     * Notes a request that is about to leave. It says itself what was committed when it was made.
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
         * Request without entries; the follower's log equals that of the leader up to the entry
         * before it.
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
            matched =
                    AppendEntriesRequest.newBuilder()
                            .setGroupId(request.getGroupId())
                            .setServerId(request.getServerId())
                            .setPeerId(request.getPeerId())
                            .setTerm(request.getTerm())
                            .setPrevLogIndex(last(request))
                            .setPrevLogTerm(
                                    count == 0
                                            ? request.getPrevLogTerm()
                                            : request.getEntries(count - 1).getTerm())
                            .setCommittedIndex(0)
                            .build();
        }

        synchronized long matchedIndex() {
            return matched.getPrevLogIndex();
        }

        synchronized void announced(long last, long index) {
            announced = Math.max(announced, Math.min(last, index));
        }

        /** Returns a notice if the follower does not know the commit index yet; otherwise null. */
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
