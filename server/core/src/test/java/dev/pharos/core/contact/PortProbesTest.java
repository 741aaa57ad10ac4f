package dev.pharos.core.contact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PortProbesTest {
    private static final Endpoint PORT = new Endpoint("a", 80);
    private final PortProbes probes = new PortProbes();

    @Test
    void probesEachPortInTurnAtABoundedRate() {
        List<Endpoint> all = IntStream.range(0, 1_500).mapToObj(i -> new Endpoint("a", i)).toList();
        for (int second = 0; second < 3; second++) {
            all.forEach(probes::request);
            assertThat(probes.takeDue(second * 1_000L))
                    .isEqualTo(all.subList(500 * second, 500 * second + 500));
            all.forEach(probes::request);
            assertThat(probes.takeDue(second * 1_000L + 999)).isEmpty();
        }
    }

    @Test
    void ignoresASingleTimeout() {
        probes.request(PORT);
        probes.record(PORT, PortState.ACCEPTS);
        probes.record(PORT, PortState.NO_ANSWER);
        assertThat(probes.request(PORT)).isEqualTo(PortState.ACCEPTS);
        probes.record(PORT, PortState.NO_ANSWER);
        assertThat(probes.request(PORT)).isEqualTo(PortState.NO_ANSWER);
    }

    @Test
    void forgetsTheResultWhenTheLossIsOver() {
        probes.request(PORT);
        probes.takeDue(0);
        probes.record(PORT, PortState.REFUSES);
        assertThat(probes.takeDue(10_000)).isEmpty();
        assertThat(probes.request(PORT)).isEqualTo(PortState.PENDING);
    }
}
