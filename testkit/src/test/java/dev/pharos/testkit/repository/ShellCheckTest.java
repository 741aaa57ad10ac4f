package dev.pharos.testkit.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Checks all shell scripts with ShellCheck. */
final class ShellCheckTest {
    private static final String SCRIPTS =
            "pharos .ci/run .mvn/run bin/pharos bin/*.sh console/*.sh examples/*/run.sh"
                    + " testkit/*.sh testkit/clients/go/go.sh"
                    + " $(find bench -maxdepth 1 -type f ! -name pom.xml ! -name '*.md')";

    @Test
    void scriptsPassShellCheck() throws Exception {
        assumeThat(Tools.has("shellcheck")).as("ShellCheck is installed").isTrue();
        Process check = shell("shellcheck --external-sources " + SCRIPTS);
        String problems = new String(check.getInputStream().readAllBytes(), UTF_8);
        assertThat(check.waitFor()).as(problems).isZero();
    }

    private static Process shell(String command) throws IOException {
        return new ProcessBuilder("sh", "-c", command)
                .directory(Repository.top().toFile())
                .redirectErrorStream(true)
                .start();
    }
}
