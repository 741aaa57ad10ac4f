package dev.pharos.server.storage.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.storage.PeerAnswers;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.connection.Server;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A Galera member that is still behind after its time to catch up. */
final class FailoverRuleTest {
    private static final Primary GROUP = new Primary(7, 0, 1, 42, false);
    private static final ServerState BEHIND =
            new ServerState(
                    1,
                    new Server("second", true),
                    new ServerName(42, true),
                    Replication.STOPPED,
                    GROUP,
                    true,
                    5);

    @Test
    void waitsForAnOperatorWhileTheMemberInUseDoesNotAnswer() {
        assertThat(afterWritingTo(0)).containsInstanceOf(Verdict.Hold.class);
    }

    @Test
    void followsARestoreOnTheMemberInUse() {
        assertThat(afterWritingTo(1)).contains(new Verdict.Use(BEHIND));
    }

    private static Optional<Verdict> afterWritingTo(int address) {
        return new FailoverRule(
                        2,
                        List.of(BEHIND),
                        PeerAnswers.STANDALONE,
                        7,
                        GROUP,
                        OptionalLong.empty(),
                        address,
                        Set.of(1))
                .decide();
    }
}
