package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import org.junit.jupiter.api.Test;

/** Checks the driver of the npm client with ESLint. */
final class NpmDriverStyleTest {
    @Test
    void passesEslint() throws Exception {
        assumeThat(NpmClient.possible()).as("node and npm are installed").isTrue();
        Process eslint =
                new ProcessBuilder("node", "node_modules/eslint/bin/eslint.js", ".")
                        .directory(NpmClient.prepared().toFile())
                        .redirectErrorStream(true)
                        .start();
        String problems = new String(eslint.getInputStream().readAllBytes(), UTF_8);
        assertThat(eslint.waitFor()).as(problems).isZero();
    }
}
