package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.fixtures.ManualRuntime;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class RelistenDelayTest {
    private final ManualRuntime runtime = new ManualRuntime();
    private Duration sinceRedirect = Duration.ofMinutes(1);
    private final RelistenDelay delay = new RelistenDelay(runtime, () -> sinceRedirect);

    @Test
    void doesNotDelayAnOrdinaryResponse() {
        assertThat(delay.await()).isCompleted();
    }

    @Test
    void lastsHalfASecondAfterAReconnect() {
        assertEndsAfter(Duration.ofMillis(500), delay.awaitAfterReconnect());
    }

    @Test
    void endsWithAChangeAfterAReconnect() {
        CompletionStage<Void> end = delay.awaitAfterReconnect();
        delay.configChanged();
        assertThat(end).isCompleted();
    }

    @Test
    void lastsUntilTwoSecondsAfterARedirect() {
        sinceRedirect = Duration.ofMillis(300);
        assertEndsAfter(Duration.ofMillis(1700), delay.await());
    }

    @Test
    void outlastsAChangeIfTheWaitingClientIsRedirected() {
        CompletionStage<Void> end = delay.awaitAfterReconnect();
        sinceRedirect = Duration.ZERO;
        delay.configChanged();
        assertEndsAfter(Duration.ofSeconds(2), end);
    }

    private void assertEndsAfter(Duration time, CompletionStage<Void> end) {
        runtime.pass(time.minusMillis(1));
        assertThat(end).isNotDone();
        runtime.pass(Duration.ofMillis(1));
        assertThat(end).isCompleted();
    }
}
