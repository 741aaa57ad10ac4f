package dev.pharos.server.cluster.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** The ids of recovered clusters. */
final class ClusterLineageTest {
    private final Random random = new Random(1);

    @Test
    void aRecoveredClusterReplacesOnlyItsEarlierVersions() {
        String first = ClusterLineage.next("c1", random);
        String second = ClusterLineage.next(first, random);
        assertThat(ClusterLineage.replaces(first, "c1")).isTrue();
        assertThat(ClusterLineage.replaces(second, "c1")).isTrue();
        assertThat(ClusterLineage.replaces(second, first)).isTrue();
        assertThat(ClusterLineage.replaces("c1", first)).isFalse();
        assertThat(ClusterLineage.replaces(second, "c2")).isFalse();
    }

    @Test
    void twoRoomsThatBothRecoverAreDifferentClusters() {
        String east = ClusterLineage.next("c1", random);
        String west = ClusterLineage.next("c1", random);
        assertThat(east).isNotEqualTo(west);
        assertThat(ClusterLineage.replaces(east, west)).isFalse();
        assertThat(ClusterLineage.replaces(west, east)).isFalse();
    }
}
