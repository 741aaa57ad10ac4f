package dev.pharos.core.naming.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.naming.health.HealthCheckState.IntervalBounds;
import dev.pharos.core.naming.health.HealthCheckState.Result;
import org.junit.jupiter.api.Test;

final class HealthCheckStateTest {
    @Test
    void decidesAfterThreeEqualResultsInARow() {
        HealthCheckState two =
                answered(HealthCheckState.initial(2000), Result.NO_RESPONSE, Result.NO_RESPONSE);

        assertThat(two.health(3)).isEmpty();
        assertThat(answered(two, Result.NO_RESPONSE).health(3)).contains(false);
        assertThat(answered(two, Result.ALIVE, Result.ALIVE).health(3)).isEmpty();
        assertThat(answered(two, Result.ALIVE, Result.ALIVE, Result.ALIVE).health(3))
                .contains(true);
    }

    @Test
    void decidesAtOnceOnARefusalButRecoversAfterThreeSuccesses() {
        HealthCheckState refused =
                answered(HealthCheckState.initial(2000), Result.ALIVE, Result.REFUSED);

        assertThat(refused.health(3)).contains(false);
        assertThat(answered(refused, Result.ALIVE, Result.ALIVE).health(3)).isEmpty();
    }

    @Test
    void clampsAndAppliesTheThresholdThatOperatorsSet() {
        HealthCheckState once = answered(HealthCheckState.initial(2000), Result.NO_RESPONSE);

        assertThat(once.health(1)).contains(false);
        assertThat(answered(once, Result.NO_RESPONSE, Result.NO_RESPONSE).health(4)).isEmpty();
        assertThat(answered(once, Result.REFUSED).health(4)).contains(false);
        assertThat(
                        new HealthCheckState.Settings(
                                        true,
                                        0,
                                        IntervalBounds.TCP,
                                        IntervalBounds.HTTP,
                                        IntervalBounds.MYSQL)
                                .threshold())
                .isEqualTo(1);
        assertThat(new IntervalBounds(0, -1, 7)).isEqualTo(new IntervalBounds(500, 500, 0.75));
    }

    @Test
    void adaptsTheIntervalToTheResponseTimeWithinBounds() {
        HealthCheckState once =
                HealthCheckState.initial(4000).next(Result.ALIVE, 10, IntervalBounds.TCP);
        assertThat(once.intervalMillis()).isEqualTo(0.75 * 4000 + 0.25 * 10);

        HealthCheckState quick = once;
        HealthCheckState slow = once;
        for (int i = 0; i < 50; i++) {
            quick = quick.next(Result.ALIVE, 0, IntervalBounds.TCP);
            slow = slow.next(Result.ALIVE, 60_000, IntervalBounds.TCP);
        }
        assertThat(quick.intervalMillis()).isEqualTo(1000);
        assertThat(slow.intervalMillis()).isEqualTo(5000);
    }

    private static HealthCheckState answered(HealthCheckState before, Result... results) {
        HealthCheckState now = before;
        for (Result result : results) {
            now = now.next(result, 1, IntervalBounds.TCP);
        }
        return now;
    }
}
