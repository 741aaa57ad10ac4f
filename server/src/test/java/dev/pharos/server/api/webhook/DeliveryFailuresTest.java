package dev.pharos.server.api.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DeliveryFailuresTest {
    @Test
    void translatesAStoredReason() {
        assertThat(DeliveryFailures.describe("status 502").chinese()).isEqualTo("HTTP 状态码 502");
        assertThat(DeliveryFailures.describe("Connection refused").chinese()).isEqualTo("连接被拒绝");
        assertThat(DeliveryFailures.describe("").chinese()).isEmpty();
    }
}
