package dev.pharos.server.spi.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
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

    @Test
    void checksSeldomOnlyWhileAllIsSteadyAndWell() {
        AtomicInteger checks = new AtomicInteger();
        AtomicBoolean isSteady = new AtomicBoolean(true);
        List<Finding> problem = found;
        found = List.of();
        Supplier<List<Finding>> check =
                () -> {
                    checks.incrementAndGet();
                    return found;
                };
        try (FindingWatch _ = FindingWatch.start(runtime, findings, CHECKS, check, isSteady::get)) {
            runtime.pass(Duration.ofSeconds(10));
            assertThat(checks).hasValue(3);

            isSteady.set(false);
            runtime.pass(Duration.ofSeconds(2));
            assertThat(checks).hasValue(5);

            isSteady.set(true);
            found = problem;
            runtime.pass(Duration.ofSeconds(5 + CHECKS - 1));
            assertThat(findings.now()).hasSize(1);
            found = List.of();
            runtime.pass(Duration.ofSeconds(1));
            assertThat(findings.now()).isEmpty();
        }
    }
}
