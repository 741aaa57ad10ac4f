package dev.pharos.server.service.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ChatPaceTest {
    @Test
    void givesTheWebhooksOfOneRobotTurns() {
        ChatPace pace = new ChatPace();

        assertThat(pace.reserve("robot", 0)).isZero();
        assertThat(pace.reserve("robot", 0)).isEqualTo(3_100);
        assertThat(pace.reserve("robot", 1_000)).isEqualTo(6_200);
        assertThat(pace.reserve("other", 1_000)).isEqualTo(1_000);
        assertThat(pace.reserve("robot", 60_000)).isEqualTo(60_000);
    }
}
