package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.fixtures.ManualRuntime;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

final class RelistenDelayTest {
    private final ManualRuntime runtime = new ManualRuntime();
    private final RelistenDelay delay = new RelistenDelay();

    @Test
    void lastsHalfASecond() {
        CompletionStage<Void> end = delay.begin(runtime);
        runtime.pass(Duration.ofMillis(499));
        assertThat(end).isNotDone();
        runtime.pass(Duration.ofMillis(1));
        assertThat(end).isCompleted();
    }

    @Test
    void endsWithAChange() {
        CompletionStage<Void> end = delay.begin(runtime);
        delay.end();
        assertThat(end).isCompleted();
    }
}
