package dev.pharos.server.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.cluster.ClusterClock;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which clock dates a change. */
final class ChangeTimeTest {
    private static final long MINUTE = 60_000;

    private final ManualRuntime runtime = new ManualRuntime();
    private final ClusterClock clock = new ClusterClock(runtime);
    private final long own = runtime.millis();

    @Test
    void twoNodesOutvoteTheThird() {
        clock.setPeers(() -> List.of(own + MINUTE, own + MINUTE + 20));
        assertThat(clock.millis()).isEqualTo(own + MINUTE);
    }

    @Test
    void oneOtherClockOrASmallDifferenceChangesNothing() {
        assertThat(clock.correct(own - MINUTE)).isEqualTo(own - MINUTE);
        clock.setPeers(() -> List.of(own + MINUTE));
        assertThat(clock.millis()).isEqualTo(own);
        clock.setPeers(() -> List.of(own - 2_000, own - 2_000));
        assertThat(clock.millis()).isEqualTo(own);
    }

    @Test
    void theNodesOutvoteTheDatabase() {
        clock.setPeers(() -> List.of(own, own + 10 * MINUTE));
        assertThat(clock.correct(own - MINUTE)).isEqualTo(own);
    }
}
