package dev.pharos.server.spi.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.push.ManualRuntime;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FindingWatchTest {
    private static final int CHECKS = 4;

    private final ManualRuntime runtime = new ManualRuntime();
    private final Findings findings = new FindingRegistry();
    private List<Finding> found = List.of(FindingKind.ENTRY_UNRESOLVED.at("a:1"));

    @Test
    void changeOfKindLeavesNoGap() {
        try (FindingWatch _ = FindingWatch.start(runtime, findings, CHECKS, () -> found)) {
            runtime.pass(Duration.ofSeconds(CHECKS));
            Finding first = findings.now().getFirst();

            found = List.of(FindingKind.ENTRY_SILENT.at("a:1"));
            for (int i = 0; i < CHECKS; i++) {
                runtime.pass(Duration.ofSeconds(1));
                assertThat(findings.now()).hasSize(1);
            }
            assertThat(findings.now())
                    .containsExactly(found.getFirst().withSince(first.since().orElseThrow()));

            found = List.of();
            runtime.pass(Duration.ofSeconds(1));
            assertThat(findings.now()).isEmpty();
        }
    }
}
