package dev.pharos.server.storage.commandlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.finding.Findings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LostChangesReportTest {
    @Test
    void isShownForADay() {
        ManualRuntime runtime = new ManualRuntime();
        Findings findings = new FindingRegistry();
        new LostChangesReport(runtime, findings, new Phrase("this node"))
                .report(new AppliedChanges.Lost(2, 3, List.of("public/g/a")), List.of());
        runtime.pass(Duration.ofHours(23));
        assertThat(findings.now())
                .singleElement()
                .satisfies(
                        one ->
                                assertThat(one.placeText())
                                        .isEqualTo(new Phrase("revisions 2 to 3", "修订号 2 至 3")));
        runtime.pass(Duration.ofHours(2));
        assertThat(findings.now()).isEmpty();
    }
}
