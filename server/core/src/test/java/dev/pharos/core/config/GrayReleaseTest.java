package dev.pharos.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class GrayReleaseTest {
    @Test
    void addressesMayHaveBlanksBetweenThem() {
        GrayRelease.AddressRule rule = new GrayRelease.AddressRule(" 127.0.0.1, 127.0.0.2 ::1,");
        assertThat(rule.ips()).isEqualTo("127.0.0.1,127.0.0.2,::1");
        assertThat(rule.matches(ConfigReader.at("127.0.0.2"))).isTrue();
    }

    @Test
    void aPercentageKeepsItsClientsAsItGrows() {
        List<ConfigReader> readers =
                IntStream.range(0, 2_000)
                        .mapToObj(i -> ConfigReader.at("10.0." + i / 250 + "." + i % 250))
                        .toList();
        Set<ConfigReader> before = new HashSet<>();
        for (int percent = 1; percent <= 100; percent++) {
            GrayRelease.AddressRule rule = new GrayRelease.AddressRule(percent + "%");
            Set<ConfigReader> now =
                    readers.stream().filter(rule::matches).collect(Collectors.toSet());

            assertThat(now.containsAll(before)).isTrue();
            assertThat(now.size()).isBetween(20 * percent - 60, 20 * percent + 60);
            before = now;
        }
        assertThat(before).hasSameSizeAs(readers);
    }
}
