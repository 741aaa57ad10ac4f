package dev.pharos.server.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.metrics.WriteTimer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class SlowDiskDetectorTest {
    private final SlowDiskDetector detector = new SlowDiskDetector();

    @Test
    void ignoresOneLongWriteAsAfterAPauseOfTheProcess() {
        for (int i = 0; i < 2 * SlowDiskDetector.SLOW_SAMPLES; i++) {
            sample(1, 60_000, true);
        }
        assertThat(detector.slowWrite()).isEmpty();
    }

    @Test
    void noticesAWriteThatHangsUntilAQuickOneEnds() {
        for (int i = 0; i < SlowDiskDetector.SLOW_SAMPLES; i++) {
            assertThat(detector.slowWrite()).isEmpty();
            sample(1, 500 + i, false);
        }
        sample(2, 1, false);
        assertThat(detector.slowWrite()).isPresent();
        sample(2, 2, true);
        assertThat(detector.slowWrite()).isEmpty();
    }

    @Test
    void forgetsSlowWritesOfANodeThatWritesNoMore() {
        for (int i = 1; i <= SlowDiskDetector.SLOW_SAMPLES; i++) {
            sample(i, 500, true);
        }
        for (int i = 0; i < SlowDiskDetector.IDLE_SAMPLES; i++) {
            assertThat(detector.slowWrite()).contains(Duration.ofMillis(500));
            sample(SlowDiskDetector.SLOW_SAMPLES, 500, true);
        }
        assertThat(detector.slowWrite()).isEmpty();
    }

    private void sample(long number, long millis, boolean hasEnded) {
        detector.sample(new WriteTimer.Write(number, Duration.ofMillis(millis), hasEnded));
    }
}
