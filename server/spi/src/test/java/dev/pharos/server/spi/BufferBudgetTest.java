package dev.pharos.server.spi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.BufferBudget.Holding;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class BufferBudgetTest {
    private static final int MAX = 1 << 20;

    private final BufferBudget budget = new BufferBudget("test", Phrase.of("tests"), "a.key", MAX);
    private final List<Holding> holdings = new ArrayList<>();

    @AfterEach
    void everythingIsFreed() {
        holdings.forEach(Holding::close);
        assertThat(budget.used()).isZero();
    }

    @Test
    void allowsOnlyOneHoldingAboveTheLimit() {
        Holding first = kept(budget.holding());

        assertThat(first.resize(3L * MAX)).isTrue();
        assertThat(kept(first.sibling()).resize(MAX / 2)).isFalse();
        assertThat(budget.overload().message())
                .contains("overloaded", "more tests (limit: 1 MB, set by a.key)");
    }

    @Test
    void refusesLargeHoldingsWhileDataFillsTheHeap() {
        BufferBudget large = BufferBudget.ofHeap("test", Phrase.of("tests"), 2);
        long step = BufferBudget.GUARANTEED_BYTES;
        AtomicLong besideData = new AtomicLong();
        large.limitTo(() -> besideData.get() - large.used());

        assertThat(large.holding().resize(step)).isTrue();
        assertThat(large.holding().resize(step)).isFalse();
        assertThat(large.overload().message()).contains("fill the heap");
        assertThat(large.holding().resize(1000)).as("a small request").isTrue();

        besideData.set(3 * step);
        assertThat(large.holding().resize(step)).isTrue();
    }

    @Test
    void keepsRoomForOthersBesideAGreedyCaller() {
        Holding greedy = kept(budget.holding());
        for (int i = 0; i < 10_000; i++) {
            kept(greedy.sibling()).resize(1000);
        }

        assertThat(budget.used()).isLessThan(MAX + (64 << 10));
        assertThat(kept(budget.holding()).resize(50_000)).isTrue();
    }

    @Test
    void countsExactlyWhatItHasAccepted() {
        Random random = new Random(Long.getLong("seed", 1));
        long[] sizes = new long[500];
        for (int i = 0; i < sizes.length; i++) {
            kept(i % 5 == 0 ? budget.holding() : holdings.getLast().sibling());
        }
        long total = 0;
        for (int step = 0; step < 20_000; step++) {
            int i = random.nextInt(sizes.length);
            long wanted = random.nextInt(1 << random.nextInt(20));
            boolean fits = holdings.get(i).resize(wanted);
            assertThat(fits || wanted > sizes[i]).isTrue();
            total += fits ? wanted - sizes[i] : 0;
            sizes[i] = fits ? wanted : sizes[i];
            assertThat(budget.used()).isEqualTo(total).isLessThanOrEqualTo(budget.capacity());
        }
    }

    @Test
    void ignoresAClosedHolding() {
        Holding late = budget.holding();
        late.close();

        assertThat(late.add(MAX)).isTrue();
    }

    private Holding kept(Holding holding) {
        holdings.add(holding);
        return holding;
    }
}
