package dev.pharos.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class GrayReleaseTest {
    @Test
    void addressesMayHaveBlanksBetweenThem() {
        GrayRelease.AddressRule rule = new GrayRelease.AddressRule(" 127.0.0.1, 127.0.0.2 ::1,");
        assertThat(rule.ips()).isEqualTo("127.0.0.1,127.0.0.2,::1");
        assertThat(rule.matches(ConfigReader.at("127.0.0.2"))).isTrue();
    }
}
