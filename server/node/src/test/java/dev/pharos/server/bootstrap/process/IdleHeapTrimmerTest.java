package dev.pharos.server.bootstrap.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.fixtures.ManualRuntime;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class IdleHeapTrimmerTest {
    private static final long MEGA = 1L << 20;

    private final ManualRuntime runtime = new ManualRuntime();
    private final Heap heap = new Heap();

    /** Heap that grows with allocation and shrinks to the live objects in a collection. */
    private static final class Heap implements IdleHeapTrimmer.Heap {
        private long lives = 10 * MEGA;
        private long size = 32 * MEGA;
        private long used = lives;
        private int collections;

        void take(long bytes) {
            used += bytes;
            size = Math.max(size, used);
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public long used() {
            return used;
        }

        @Override
        public void collect() {
            collections++;
            used = lives;
            size = Math.max(32 * MEGA, lives);
        }
    }

    @BeforeEach
    void begin() {
        new IdleHeapTrimmer(runtime, heap).start();
    }

    @Test
    void collectsOnceAfterALoad() {
        heap.take(200 * MEGA);
        runtime.pass(Duration.ofSeconds(10));
        assertThat(heap.collections).as("while it is loaded").isZero();

        runtime.pass(Duration.ofMinutes(10));

        assertThat(heap.collections).isEqualTo(1);
        assertThat(heap.size).isEqualTo(32 * MEGA);
    }

    /** The initial heap size is larger than an idle node needs. */
    @Test
    void shrinksTheInitialHeap() {
        heap.size = 256 * MEGA;

        runtime.pass(Duration.ofSeconds(10));

        assertThat(heap.collections).isEqualTo(1);
        assertThat(heap.size).isEqualTo(32 * MEGA);
    }

    @Test
    void doesNotCollectUnderLoad() {
        for (int i = 0; i < 10; i++) {
            heap.take(20 * MEGA);
            runtime.pass(Duration.ofSeconds(10));
        }

        assertThat(heap.collections).isZero();
    }

    @Test
    void doesNotRepeatCollectionsOfLiveObjects() {
        heap.lives = 150 * MEGA;
        heap.take(190 * MEGA);

        runtime.pass(Duration.ofHours(1));

        assertThat(heap.collections).isEqualTo(1);
    }
}
