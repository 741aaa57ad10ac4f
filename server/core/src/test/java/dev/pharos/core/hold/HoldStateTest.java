package dev.pharos.core.hold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class HoldStateTest {
    private static final ConfigKey A = key("a");
    private static final ConfigKey B = key("b");

    private final HoldState state = new HoldState();

    @Test
    void aHoldCollectsALimitedNumberOfChecksums() {
        Hold hold = Hold.of(A, "0");
        assertThat(hold.accepts("0")).isFalse();
        for (int i = 1; i < Hold.MD5S_MAX; i++) {
            assertThat(hold.accepts("md5 " + i)).isTrue();
            hold = hold.merge(Hold.of(A, "md5 " + i));
        }

        assertThat(hold.accepts("more")).isFalse();
        assertThat(hold.merge(Hold.of(A, "more")).md5s())
                .hasSize(Hold.MD5S_MAX)
                .doesNotContain("more");
    }

    @Test
    void aDiscardedHoldLosesItsOwnersAndStaysDiscarded() {
        add(A, B);
        own(A, 1, 3);
        own(B, 1, 2);

        state.apply(new HoldCommand.Discard(List.of(A)));
        add(A);
        own(A, 5, 6);

        assertThat(state.view().holds().get(A)).contains(Hold.released(A));
        assertThat(Hold.released(A).accepts("new")).isFalse();
        assertCounts(1, 1);
    }

    @Test
    void theCountsFollowRepeatedAndRemovedHolds() {
        add(A, A, B);
        own(A, 1, 3);
        own(A, 2, 5);
        own(B, 1, 2);
        assertCounts(2, 5);

        assertThat(state.apply(new HoldCommand.Remove(List.of(A)))).isEqualTo(Outcome.DONE);

        assertThat(state.view().isOpen(A)).isFalse();
        assertCounts(1, 1);
    }

    @Test
    void aFullViewDropsNewHoldsAndOwners() {
        add(
                IntStream.range(0, HoldView.HOLDS_MAX)
                        .mapToObj(i -> key("k" + i))
                        .toArray(ConfigKey[]::new));
        own(key("k0"), 0, HoldView.OWNERS_MAX);

        add(A);
        own(key("k1"), 0, 1);

        assertThat(state.view().isOpen(A)).isFalse();
        assertCounts(HoldView.HOLDS_MAX, HoldView.OWNERS_MAX);
    }

    private void add(ConfigKey... keys) {
        state.apply(
                new HoldCommand.Add(
                        List.of(keys).stream().map(key -> Hold.of(key, "md5")).toList()));
    }

    private void own(ConfigKey key, long from, long to) {
        Set<Long> applications = LongStream.range(from, to).boxed().collect(Collectors.toSet());
        state.apply(new HoldCommand.AddOwners(List.of(new HoldOwners(key, applications))));
    }

    private void assertCounts(int open, int owners) {
        assertThat(state.view().open()).as("open holds").isEqualTo(open);
        assertThat(state.view().ownerCount()).as("owners").isEqualTo(owners);
    }

    private static ConfigKey key(String dataId) {
        return new ConfigKey(Namespace.PUBLIC, "G", dataId);
    }
}
