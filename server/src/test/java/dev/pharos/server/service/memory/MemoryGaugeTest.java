package dev.pharos.server.service.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class MemoryGaugeTest {
    @Test
    void namesSizesInAUnitThatShowsThem() {
        assertThat(MemoryGauge.format(900)).isEqualTo("900 bytes");
        assertThat(MemoryGauge.format(2048)).isEqualTo("2 KB");
        assertThat(MemoryGauge.format(20 << 20)).isEqualTo("20 MB");
    }
}
