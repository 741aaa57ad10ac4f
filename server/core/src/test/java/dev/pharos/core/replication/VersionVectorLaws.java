package dev.pharos.core.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.law.Seeds;
import dev.pharos.core.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A version vector behaves as a set of writes; {@code -Dseed=} repeats a failure. */
final class VersionVectorLaws {
    @Test
    void joinIsAUnion() {
        Seeds.each(
                random -> {
                    List<WriteId> ids = writeIds(random);
                    VersionVector one = seen(ids.subList(0, ids.size() / 2));
                    VersionVector other = seen(ids.subList(ids.size() / 2, ids.size()));
                    VersionVector both = joined(one, other);
                    assertThat(both).isEqualTo(seen(ids)).isEqualTo(joined(other, one));
                    assertThat(joined(both, one)).isEqualTo(both);
                    assertThat(both.covers(one)).isTrue();
                    assertThat(both.covers(other)).isTrue();
                    assertThat(ids).allMatch(both::covers);
                    assertThat(one.covers(both)).isEqualTo(one.equals(both));
                });
    }

    @Test
    void joinIsAssociative() {
        Seeds.each(
                random -> {
                    VersionVector a = seen(writeIds(random));
                    VersionVector b = seen(writeIds(random));
                    VersionVector c = seen(writeIds(random));
                    assertThat(joined(joined(a, b), c)).isEqualTo(joined(a, joined(b, c)));
                });
    }

    @Test
    void coversOnlySeenWrites() {
        Seeds.each(
                random -> {
                    List<WriteId> ids = new ArrayList<>(writeIds(random));
                    WriteId one = ids.removeFirst();
                    ids.removeIf(one::equals);
                    VersionVector versions = seen(ids);
                    assertThat(versions.covers(one)).isFalse();
                    versions.add(one);
                    assertThat(versions.covers(one)).isTrue();
                });
    }

    @Test
    void ignoresTheOrderOfWrites() {
        Seeds.each(
                random -> {
                    List<WriteId> ids = new ArrayList<>(writeIds(random));
                    VersionVector versions = seen(ids);
                    Collections.shuffle(ids, random);
                    assertThat(seen(ids)).isEqualTo(versions);
                    assertThat(VersionVector.of(versions.seenRanges())).isEqualTo(versions);
                });
    }

    @Test
    void limitsTheRunsCountedPerNode() {
        VersionVector versions = new VersionVector();
        for (int boot = 1; boot <= VersionVector.BOOTS_MAX + 10; boot++) {
            versions.add(writeId("a", boot, 1));
        }
        assertThat(versions.seenRanges())
                .as("one more for compacted incarnations")
                .hasSize(VersionVector.BOOTS_MAX + 1);
        assertThat(versions.covers(writeId("a", 3, 9))).as("counts as seen").isTrue();
        assertThat(versions.covers(writeId("a", 11, 2))).isFalse();
        assertThat(versions.covers(writeId("b", 3, 9))).isFalse();
        versions.add(writeId("a", 3, 9));
        assertThat(versions.seenRanges())
                .as("one more for compacted incarnations")
                .hasSize(VersionVector.BOOTS_MAX + 1);
        assertThat(versions.newestBoot(new NodeId("a"))).isEqualTo(VersionVector.BOOTS_MAX + 10);
        assertThat(versions.newestBoot(new NodeId("b"))).isZero();
    }

    /** Compacted writes count as seen, and no node seems to lack anything. */
    @Test
    void countsCompactedWritesAsSeen() {
        Seeds.each(
                random -> {
                    List<WriteId> ids = writeIds(random);
                    VersionVector versions = seen(ids);
                    VersionVector other = versions.copy();
                    versions.compact(Set.of(new NodeId("n0"), new NodeId("n1")), List.of(other));
                    assertThat(ids).allMatch(versions::covers);
                    assertThat(versions.hasSameWrites(other)).isTrue();
                    assertThat(versions.seenRanges()).hasSizeLessThanOrEqualTo(5);
                    assertThat(VersionVector.of(versions.seenRanges())).isEqualTo(versions);
                    assertThat(joined(versions, other)).isEqualTo(versions);
                    versions.add(writeId("n2", 1, 99));
                    assertThat(versions.covers(writeId("n2", 3, 1)))
                            .as("a later incarnation")
                            .isFalse();
                });
    }

    @Test
    void compactsOnlyWritesThatAllNodesHaveSeen() {
        VersionVector one =
                seen(List.of(writeId("a", 1, 1), writeId("a", 1, 2), writeId("a", 2, 1)));
        VersionVector other = seen(List.of(writeId("a", 1, 1), writeId("a", 2, 1)));
        Set<NodeId> known = Set.of(new NodeId("a"));
        one.compact(known, List.of(one.copy(), other));
        other.compact(known, List.of(one));
        assertThat(one.covers(writeId("a", 1, 3))).isFalse();
        assertThat(other.covers(writeId("a", 1, 2))).isFalse();
        other.add(writeId("a", 1, 2));
        other.compact(known, List.of(one));
        assertThat(other.covers(writeId("a", 1, 3))).isTrue();
        assertThat(other.covers(writeId("a", 2, 2))).as("the newest incarnation").isFalse();
        assertThat(other.newestBoot(new NodeId("a"))).isEqualTo(2);
    }

    @Test
    void limitsTheNodesThatHaveLeft() {
        VersionVector versions = new VersionVector();
        for (int node = 0; node < VersionVector.DEPARTED_MAX + 10; node++) {
            versions.add(writeId("n" + node, 1, 1));
        }
        versions.compact(Set.of(), List.of());
        assertThat(versions.seenRanges()).hasSize(VersionVector.DEPARTED_MAX);
    }

    private static List<WriteId> writeIds(Random random) {
        List<WriteId> ids = new ArrayList<>();
        for (int i = random.nextInt(30) + 2; i > 0; i--) {
            ids.add(
                    writeId(
                            "n" + random.nextInt(3),
                            random.nextInt(2) + 1,
                            random.nextInt(12) + 1));
        }
        return ids;
    }

    private static WriteId writeId(String node, long boot, long seq) {
        return new WriteId(new NodeIncarnation(new NodeId(node), boot), seq);
    }

    private static VersionVector seen(List<WriteId> ids) {
        VersionVector versions = new VersionVector();
        ids.forEach(versions::add);
        return versions;
    }

    private static VersionVector joined(VersionVector one, VersionVector other) {
        VersionVector both = one.copy();
        both.merge(other);
        return both;
    }
}
