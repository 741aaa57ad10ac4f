package dev.pharos.server.spi.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.spi.Deadline;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class WaitRuleTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration MOMENT = Duration.ofMillis(1);

    private final ManualRuntime runtime = new ManualRuntime();
    private final WaitRule rule = new WaitRule(runtime, TIMEOUT);

    WaitRuleTest() {
        runtime.pass(Duration.ofHours(1));
    }

    @Test
    void aBlockedStoreEndsAWaitAtItsDeadline() {
        assertEndsAfter(Deadline.CLIENT.time(), true);
    }

    @Test
    void aBusyStoreEndsAWaitAtTheTimeout() {
        assertEndsAfter(TIMEOUT, false);
    }

    @Test
    void aPauseOfTheNodeIsNoPartOfAWait() {
        WaitRule.Wait wait = rule.begin(Deadline.CLIENT);

        runtime.pause(TIMEOUT);

        assertThat(rule.isOver(wait, true)).isFalse();
    }

    @Test
    void nobodyWaitsDuringALastingOutage() {
        rule.setOutage(true);
        runtime.pass(WaitRule.LASTING_OUTAGE.minus(MOMENT));
        rule.setOutage(true);
        assertThat(rule.isOver(rule.begin(Deadline.CLIENT), true)).isFalse();

        runtime.pass(MOMENT);
        assertThat(rule.isOver(rule.begin(Deadline.CLIENT), true)).isTrue();
        assertThat(rule.isOver(rule.begin(Deadline.CLIENT), false)).isFalse();

        rule.setOutage(false);
        assertThat(rule.isOver(rule.begin(Deadline.CLIENT), true)).isFalse();
    }

    private void assertEndsAfter(Duration time, boolean isBlocked) {
        WaitRule.Wait wait = rule.begin(Deadline.CLIENT);
        runtime.pass(time.minus(MOMENT));
        assertThat(rule.isOver(wait, isBlocked)).isFalse();

        runtime.pass(MOMENT);
        assertThat(rule.isOver(wait, isBlocked)).isTrue();
    }
}
