package dev.pharos.server.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.command.FeatureLevel;
import dev.pharos.server.cluster.membership.TestCluster.TestNode;
import dev.pharos.server.spi.log.MemberLevels.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Feature levels, as members learn them from the reports of one another. */
final class MemberLevelsTest {
    private static final OptionalInt CURRENT = OptionalInt.of(FeatureLevel.CURRENT.number());

    @Test
    void namesAMemberThatIsDownAndOneThatHasNotReported(@TempDir Path folder) throws IOException {
        try (TestCluster cluster = new TestCluster(folder)) {
            String list = cluster.list(0, 1, 2);
            TestNode a = cluster.start(0, "a", list);
            cluster.start(1, "b", list);
            TestNode c = cluster.start(2, "c", list);
            Member second = new Member("127.0.0.1:2", CURRENT);
            List<Member> all = List.of(second, new Member("127.0.0.1:3", CURRENT));
            await().untilAsserted(
                            () -> assertThat(a.membership().levels().others()).isEqualTo(all));

            cluster.stop(c);
            await().until(() -> !a.connections().reaches(c.id()));
            assertThat(a.membership().levels().others()).isEqualTo(all);

            cluster.stop(a);
            TestNode again = cluster.start(0, "a", list, true);
            await().untilAsserted(
                            () ->
                                    assertThat(again.membership().levels().others())
                                            .containsExactly(
                                                    second,
                                                    new Member(
                                                            "127.0.0.1:3", OptionalInt.empty())));
        }
    }
}
