package dev.pharos.server.bootstrap.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OpenFileLimitTest {
    @Test
    void warnsAboutALowLimit() {
        assertThat(new OpenFileLimit(500).finding().orElseThrow().cause())
                .contains("can open only 500 files");
        assertThat(new OpenFileLimit(65_536).finding()).isEmpty();
        assertThat(OpenFileLimit.ofThisProcess().max()).isPositive();
    }
}
