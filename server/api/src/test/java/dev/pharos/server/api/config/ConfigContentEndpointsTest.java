package dev.pharos.server.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

final class ConfigContentEndpointsTest {
    /** Source: RFC 9110 section 5.6.7, where a day always has two digits. */
    @Test
    void formatsDatesForHttp() {
        assertThat(
                        ConfigContentEndpoints.date(
                                Instant.parse("2026-12-03T04:05:06.789Z").toEpochMilli()))
                .isEqualTo("Thu, 03 Dec 2026 04:05:06 GMT");
        assertThat(
                        ConfigContentEndpoints.date(
                                Instant.parse("2026-12-31T23:59:59Z").toEpochMilli()))
                .isEqualTo("Thu, 31 Dec 2026 23:59:59 GMT");
    }
}
