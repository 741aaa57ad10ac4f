package dev.pharos.server.storage.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.connection.Server;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class FailoverReportTest {
    private static final ServerState SERVER =
            new ServerState(
                    0,
                    new Server("s", true),
                    Role.PRIMARY,
                    1,
                    Primary.NONE,
                    ServerState.Data.COMPLETE,
                    0,
                    0);

    /** A webhook gets one event for each place, so two failovers must not share a place. */
    @Test
    void showsEachFailoverForAnHour() {
        var runtime = new ManualRuntime();
        Findings findings = new FindingRegistry();
        var report = new FailoverReport(runtime, findings, "", Duration.ZERO);
        report.failedOver("db:3306", SERVER, 2);
        runtime.pass(Duration.ofMinutes(59));
        report.failedOver("db:3306", SERVER, 3);
        assertThat(findings.now())
                .extracting(Findings.Finding::place)
                .containsExactly("database db:3306, term 2", "database db:3306, term 3");

        runtime.pass(Duration.ofMinutes(59));
        assertThat(findings.now())
                .extracting(Findings.Finding::place)
                .containsExactly("database db:3306, term 3");
    }
}
