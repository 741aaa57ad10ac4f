package dev.pharos.server.api.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.client.ClientDirectory.PushReport;
import dev.pharos.server.spi.client.ClientDirectory.PushSample;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OverviewEndpointsTest {
    @Test
    void addsUpThePushesOfNodesThatRunForDifferentTimes() {
        PushReport old =
                new PushReport(
                        List.of(new PushSample(10, 1, 0), new PushSample(12, 2, 1)), List.of());
        PushReport started = new PushReport(List.of(new PushSample(13, 4, 1)), List.of());

        assertThat(OverviewEndpoints.sum(List.of(old, started)))
                .containsExactly(new PushSample(10, 1, 0), new PushSample(13, 6, 2));
    }
}
