package dev.pharos.server.cluster.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Append requests are handled on the receiving thread, unless that may take long. */
final class DirectAppendTest {
    private final Queue<Runnable> own = new ArrayDeque<>();
    private final DirectAppend appender = new DirectAppend(own::add);
    private final List<Integer> taken = new ArrayList<>();

    @Test
    void keepsTheOrderBehindASlowRequest() {
        take(true, 1);
        assertThat(taken).containsExactly(1);

        take(false, 2);
        take(true, 3);
        assertThat(taken).containsExactly(1);

        own.remove().run();
        own.remove().run();
        take(true, 4);
        assertThat(taken).containsExactly(1, 2, 3, 4);
        assertThat(own).isEmpty();
    }

    @Test
    void readsTheTermOfAnEncodedRequest() throws Exception {
        AppendEntriesRequest append =
                AppendEntriesRequest.newBuilder()
                        .setGroupId("pharos")
                        .setServerId("a:0")
                        .setPeerId("b:0")
                        .setTerm(1L << 40)
                        .setPrevLogTerm(3)
                        .setPrevLogIndex(4)
                        .setCommittedIndex(5)
                        .build();
        assertThat(RaftMessageCodec.term(RaftMessageCodec.encode(append))).isEqualTo(1L << 40);
    }

    private void take(boolean brief, int number) {
        appender.forOne(brief).execute(() -> taken.add(number));
    }
}
