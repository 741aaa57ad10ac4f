package dev.pharos.server.cluster.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Notices to followers about committed entries; this node leads in term 3. */
final class CommitNotifierTest {
    private static final long TERM = 3;

    private final List<AppendEntriesRequest> sent = new ArrayList<>();
    private final CommitNotifier notifier = new CommitNotifier((_, notice) -> sent.add(notice));

    @Test
    void notifiesAFollowerOnceOfACommittedEntry() {
        notifier.stored("b", append(TERM, 7, 2));
        assertThat(sent).isEmpty();
        notifier.committed(TERM, 9);
        notifier.committed(TERM, 9);
        AppendEntriesRequest notice = sent.getFirst();
        assertThat(sent).hasSize(1);
        assertThat(notice.getTerm()).isEqualTo(TERM);
        assertThat(notice.getPrevLogIndex()).isEqualTo(9);
        assertThat(notice.getPrevLogTerm()).as("of the last entry").isEqualTo(TERM);
        assertThat(notice.getCommittedIndex()).isEqualTo(9);
        assertThat(notice.getEntriesCount()).isZero();
    }

    /**
     * Entries after that in the follower's log may be of an earlier leader, and be removed again.
     */
    @Test
    void announcesOnlyEntriesThatTheFollowerHas() {
        notifier.stored("b", append(TERM, 7, 1));
        notifier.committed(TERM, 12);
        assertThat(sent).extracting(AppendEntriesRequest::getCommittedIndex).containsExactly(8L);
        notifier.stored("b", append(TERM, 8, 4));
        assertThat(sent)
                .extracting(AppendEntriesRequest::getCommittedIndex)
                .as("the slowest follower, once it has them too")
                .containsExactly(8L, 12L);
    }

    /** The follower's log may have been cut since. */
    @Test
    void ignoresRequestsOfOtherTerms() {
        notifier.stored("b", append(TERM - 1, 7, 1));
        notifier.committed(TERM, 8);
        notifier.stored("c", append(TERM + 1, 7, 1));
        assertThat(sent).isEmpty();
    }

    @Test
    void sendsNoNoticeOfWhatARequestAnnounced() {
        notifier.stored("b", append(TERM, 7, 2));
        notifier.sent("b", append(TERM, 9, 1).toBuilder().setCommittedIndex(9).build());
        notifier.committed(TERM, 9);
        assertThat(sent).isEmpty();
    }

    /** Returns a request with that many entries after the previous one. */
    private static AppendEntriesRequest append(long term, long previous, int entries) {
        AppendEntriesRequest.Builder request =
                AppendEntriesRequest.newBuilder()
                        .setGroupId("pharos")
                        .setServerId("a:0")
                        .setPeerId("b:0")
                        .setTerm(term)
                        .setPrevLogIndex(previous)
                        .setPrevLogTerm(1)
                        .setCommittedIndex(0);
        for (int i = 0; i < entries; i++) {
            request.addEntries(
                    EntryMeta.newBuilder().setTerm(term).setType(EntryType.ENTRY_TYPE_DATA));
        }
        return request.build();
    }
}
