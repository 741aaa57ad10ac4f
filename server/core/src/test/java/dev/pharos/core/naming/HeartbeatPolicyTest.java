package dev.pharos.core.naming;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class HeartbeatPolicyTest {
    @Test
    void usesDefaultsWithoutMetadata() {
        assertThat(HeartbeatPolicy.of(Map.of("zone", "a"))).isEqualTo(HeartbeatPolicy.DEFAULT);
    }

    @Test
    void readsIntervalsFromMetadata() {
        Map<String, String> metadata =
                Map.of(
                        HeartbeatPolicy.INTERVAL_KEY, "1000",
                        HeartbeatPolicy.TIMEOUT_KEY, "3000",
                        HeartbeatPolicy.REMOVAL_KEY, "9000");
        assertThat(HeartbeatPolicy.of(metadata)).isEqualTo(new HeartbeatPolicy(1000, 3000, 9000));
    }

    @Test
    void ignoresValuesThatAreNotNumbers() {
        for (String text : new String[] {"abc", "", "-1", "1.5", "99999999999999999999"}) {
            assertThat(
                            HeartbeatPolicy.of(Map.of(HeartbeatPolicy.INTERVAL_KEY, text))
                                    .intervalMillis())
                    .as(text)
                    .isEqualTo(5_000);
        }
    }

    @Test
    void becomesUnhealthyThenExpiresInSilence() {
        HeartbeatPolicy policy = HeartbeatPolicy.DEFAULT;
        assertThat(policy.status(0, 15_000)).isEqualTo(HeartbeatPolicy.Status.HEALTHY);
        assertThat(policy.status(0, 15_001)).isEqualTo(HeartbeatPolicy.Status.UNHEALTHY);
        assertThat(policy.status(0, 30_000)).isEqualTo(HeartbeatPolicy.Status.UNHEALTHY);
        assertThat(policy.status(0, 30_001)).isEqualTo(HeartbeatPolicy.Status.EXPIRED);
    }
}
