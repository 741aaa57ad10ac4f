package dev.pharos.server.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node can be stopped just when its membership check decides to join a cluster. */
final class ClosedLogTest {
    @Test
    void startsNoMember(@TempDir Path folder) throws IOException {
        try (var group = new ThreeMembersInProcess(folder, ThreeMembersInProcess.NO_SNAPSHOTS)) {
            group.start(0, List.of());
            RaftLog log = group.member(0).log();
            log.close();

            log.group().join();

            assertThat(log.member()).isEmpty();
        }
    }
}
