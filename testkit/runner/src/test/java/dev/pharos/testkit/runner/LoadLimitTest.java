package dev.pharos.testkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class LoadLimitTest {
    @Test
    void startsAnExtraClassOnlyWhenTheMachineHasIdleTime() {
        Queue<Double> loads = new ArrayDeque<>(List.of(0.0, 0.0, 1.0, 0.5, 0.1));
        var limit = new LoadLimit(1, loads::remove);

        limit.enter();
        assertThat(loads).hasSize(4);

        limit.enter();
        assertThat(loads).containsExactly(0.1);
    }
}
