package dev.pharos.server.cluster.raft.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.io.LocalDirReader;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the undocumented behaviour of JRaft on which the speed of a snapshot transfer depends. */
final class SnapshotChunksTest {
    @Test
    void readsALargerChunkThanTheFollowerAsksFor(@TempDir Path folder) throws Exception {
        RaftMember.prepareLibrary();
        Files.write(folder.resolve("state"), new byte[1 << 20]);
        int asked = new RaftOptions().getMaxByteCountPerRpc();

        int read =
                new LocalDirReader(folder.toString())
                        .readFile(ByteBufferCollector.allocate(), "state", 0, asked);

        assertThat(read).isEqualTo(4 * asked);
    }
}
