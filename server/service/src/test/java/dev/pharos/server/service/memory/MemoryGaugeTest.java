package dev.pharos.server.service.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MemoryGaugeTest {
    @Test
    void namesSizesInAUnitThatShowsThem() {
        assertThat(MemoryGauge.format(900)).hasToString("900 bytes");
        assertThat(MemoryGauge.format(2048)).hasToString("2 KB");
        assertThat(MemoryGauge.format(20 << 20)).hasToString("20 MB");
    }
}
