package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Checks the drivers of the clients and the examples with their linters; the driver of Go is vetted
 * when it is built.
 */
final class DriverStyleTest {
    @Test
    void npmDriverPassesEslint() throws Exception {
        assumeThat(NpmClient.possible()).as("node and npm are installed").isTrue();
        assertPasses(NpmClient.prepared(), "node", "node_modules/eslint/bin/eslint.js", ".");
    }

    @Test
    void pythonDriversPassRuff() throws Exception {
        SdkBuild ruff = SdkBuild.ruff();
        assumeThat(ruff.missing()).as("Ruff is installed").isEmpty();
        assertPasses(
                Path.of(ruff.file(".")),
                ruff.file("target/ruff/bin/ruff"),
                "check",
                "--no-cache",
                "--extend-exclude=target");
    }

    @Test
    void pythonExamplePassesRuff() throws Exception {
        SdkBuild ruff = SdkBuild.ruff();
        assumeThat(ruff.missing()).as("Ruff is installed").isEmpty();
        assertPasses(
                Example.PYTHON.folder(), ruff.file("target/ruff/bin/ruff"), "check", "--no-cache");
    }

    /** Takes a second, because the example has the driver's versions, which Go has cached. */
    @Test
    void goExamplePassesVet() throws Exception {
        assumeThat(SdkBuild.go().missing()).as("Go and its SDK are installed").isEmpty();
        assertPasses(Example.GO.folder(), SdkBuild.go().file("go.sh"), "vet", ".");
    }

    private static void assertPasses(Path folder, String... linter) throws Exception {
        Process process =
                new ProcessBuilder(linter)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        String problems = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(problems).isZero();
    }
}
