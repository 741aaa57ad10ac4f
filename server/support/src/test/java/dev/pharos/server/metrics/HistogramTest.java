package dev.pharos.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class HistogramTest {
    @Test
    void countsValuesInTheLowestMatchingBucket() {
        Histogram counts = Histogram.ofCounts();
        for (long value : new long[] {1, 2, 3, 4, 1024, 1025}) {
            counts.record(value);
        }

        HistogramValues snapshot = counts.snapshot();

        assertThat(snapshot.upper())
                .startsWith(1.0, 2.0, 4.0)
                .endsWith(1024.0, Double.POSITIVE_INFINITY);
        assertThat(snapshot.counts())
                .containsExactly(1L, 1L, 2L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 1L, 1L);
        assertThat(snapshot.count()).isEqualTo(6);
        assertThat(snapshot.sum()).isEqualTo(2059);
        assertThat(snapshot.largest()).isEqualTo(1025);
    }

    @Test
    void reportsDurationsInSeconds() {
        Histogram times = Histogram.ofTimes();
        times.record(100_000); // equal to the bound
        times.record(1_500_000_000L);

        HistogramValues snapshot = times.snapshot();

        assertThat(snapshot.upper().getFirst()).isCloseTo(0.0001, within(1e-12));
        assertThat(snapshot.counts().getFirst()).isEqualTo(1);
        assertThat(snapshot.sum()).isCloseTo(1.5001, within(1e-9));
        assertThat(snapshot.largest()).isCloseTo(1.5, within(1e-9));
    }

    @Test
    void recordsConcurrently() {
        Histogram counts = Histogram.ofCounts();
        IntStream.range(0, 100_000).parallel().forEach(i -> counts.record(i % 2000));

        HistogramValues snapshot = counts.snapshot();

        assertThat(snapshot.count()).isEqualTo(100_000);
        assertThat(snapshot.sum()).isEqualTo(99_950_000);
        assertThat(snapshot.largest()).isEqualTo(1999);
    }
}
