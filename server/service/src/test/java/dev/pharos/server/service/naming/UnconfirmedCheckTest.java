package dev.pharos.server.service.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.UnconfirmedInstance.Reason;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** The texts of the finding about unconfirmed instances. */
final class UnconfirmedCheckTest implements UnconfirmedInstances {
    private final ManualRuntime runtime = new ManualRuntime();
    private final List<UnconfirmedInstance> kept = new ArrayList<>();
    private Optional<String> proxy = Optional.empty();
    private final UnconfirmedCheck check = new UnconfirmedCheck(runtime, this, "setting");

    @Test
    void namesTheMostCommonReasonAndTheEarliestTimeOnTheWallClock() {
        assertThat(check.check()).isEmpty();
        runtime.setClock(Duration.ofHours(1));
        keep("carts", Reason.CONNECTIONS_BROKE, 300_400);
        keep("orders", Reason.CLIENTS_SILENT, 10_000);
        keep("orders", Reason.CLIENTS_SILENT, 20_000);

        assertThat(check.check())
                .extracting(one -> one.problem().headline().english())
                .containsExactly(
                        "providers have fallen silent, so unconfirmed"
                                + " instances (3 in total) stay listed; the first of them"
                                + " expires at"
                                + " 1970-01-01T01:00:10Z");
    }

    @Test
    void namesAFewServicesToThoseWhoMayReadThem() {
        for (int i = 1; i <= 7; i++) {
            keep("shop" + i, Reason.NODE_UNREACHABLE, 1);
        }
        Finding finding = check.check().getFirst();

        assertThat(finding.kind()).isEqualTo(FindingKind.INSTANCES_OF_MISSING_NODE);
        assertThat(finding.cause()).endsWith("shop5 and 2 more");
        assertThat(finding.shownTo(_ -> false).cause())
                .contains("7 in total")
                .doesNotContain("shop");
    }

    @Test
    void advisesCheckingAProxyOnlyIfTheProvidersUseOne() {
        keep("orders", Reason.CLIENTS_SILENT, 1);
        assertThat(check.check().getFirst().remedy())
                .startsWith("check that these providers are running")
                .doesNotContain("proxy");

        proxy = Optional.of("10.0.0.9");
        keep("carts", Reason.CONNECTIONS_BROKE, 1);

        assertThat(check.check().getFirst().remedy())
                .contains("Some of them use the proxy at 10.0.0.9.");
        kept.removeFirst();
        assertThat(check.check().getFirst().remedy())
                .contains("through the proxy or gateway at 10.0.0.9.");
    }

    private void keep(String service, Reason reason, long leftMillis) {
        kept.add(
                new UnconfirmedInstance(
                        new ServiceName(Namespace.PUBLIC, "G", service),
                        new Instance.Address("127.0.0.1", kept.size(), "DEFAULT"),
                        reason,
                        0,
                        runtime.steadyMillis() + leftMillis,
                        proxy));
    }

    @Override
    public List<UnconfirmedInstance> list() {
        return kept;
    }

    @Override
    public CompletionStage<List<UnconfirmedInstance>> remove(Optional<ServiceName> service) {
        throw new UnsupportedOperationException();
    }
}
