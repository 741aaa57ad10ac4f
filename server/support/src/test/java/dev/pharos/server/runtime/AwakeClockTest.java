package dev.pharos.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

final class AwakeClockTest {
    private long nanos;
    private final AwakeClock clock = new AwakeClock(() -> nanos);

    @Test
    void followsTheTimeWhileItsTicksRun() {
        for (int i = 0; i < 10; i++) {
            nanos += AwakeClock.TICK.toNanos();
            clock.tick();
        }
        nanos += 5;
        assertThat(clock.nanos()).isEqualTo(nanos);
    }

    @Test
    void leavesOutAPauseEvenBeforeItsNextTick() {
        nanos += Duration.ofMinutes(1).toNanos();
        long resumed = clock.nanos();
        assertThat(Duration.ofNanos(resumed)).isLessThan(Duration.ofMillis(300));

        clock.tick();
        nanos += 5;
        assertThat(clock.nanos()).isEqualTo(resumed + 5);
    }
}
