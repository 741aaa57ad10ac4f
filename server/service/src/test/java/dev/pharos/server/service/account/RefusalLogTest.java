package dev.pharos.server.service.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.service.MissingRights.Needed;
import dev.pharos.server.service.Refusal;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ClientPort;
import dev.pharos.server.spi.login.RefusalCause;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class RefusalLogTest {
    private final ManualRuntime runtime = new ManualRuntime();
    private final RefusalLog log = new RefusalLog(runtime);

    private void refuse(String app) {
        log.add(
                Refusal.ofLogin(
                        new Caller("10.0.0.1", "", app, ""),
                        RefusalCause.LOGIN,
                        Refusal.NO_LOGIN,
                        Needed.login("")));
    }

    @Test
    void theFindingEndsAfterTenMinutesAndTheReportStays() {
        refuse("shop");
        runtime.pass(RefusalLog.RECENT.minusSeconds(1));
        assertThat(log.findings(_ -> true)).hasSize(1);

        runtime.pass(Duration.ofSeconds(1));
        assertThat(log.findings(_ -> true)).isEmpty();
        assertThat(log.entries()).hasSize(1);
    }

    @Test
    void strangersFillNeitherTheReportNorTheMetrics() {
        for (int i = 0; i < 2 * RefusalLog.ENTRIES_MAX; i++) {
            refuse("stranger-" + i);
        }
        refuse("shop\u001b");

        assertThat(log.entries()).hasSize(RefusalLog.ENTRIES_MAX);
        assertThat(log.isTruncated()).isTrue();
        assertThat(log.entries().getFirst().client().app()).isEqualTo("shop?");
        assertThat(log.counts()).hasSize(RefusalLog.COUNTERS_MAX + RefusalCause.values().length);
        assertThat(log.counts().stream().mapToLong(RefusalCause.Count::requests).sum())
                .isEqualTo(2 * RefusalLog.ENTRIES_MAX + 1);
    }

    @Test
    void keepsOpenConnectionsApartAndMergesTheRestartsOfAnApplication() {
        refuseAt(new ClientPort(1));
        for (int i = 0; i < 2 * RefusalLog.ENTRIES_MAX; i++) {
            var port = new ClientPort(2);
            refuseAt(port);
            port.markClosed();
        }
        refuseAt(new ClientPort(3));

        assertThat(log.entries())
                .map(one -> one.client().port() + ": " + one.refused())
                .containsExactlyInAnyOrder("0: 2000", "1: 1", "3: 1");
        assertThat(log.isTruncated()).isFalse();
    }

    private void refuseAt(ClientPort port) {
        Caller caller = new Caller("10.0.0.1", "", "unknown", "").from("10.0.0.1", port);
        log.add(Refusal.ofLogin(caller, RefusalCause.LOGIN, Refusal.NO_LOGIN, Needed.login("")));
    }
}
