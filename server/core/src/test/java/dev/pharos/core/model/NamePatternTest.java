package dev.pharos.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NamePatternTest {
    private static final Namespace DEV = new Namespace("dev");

    @ParameterizedTest
    @CsvSource({
        "orders, orders, true",
        "orders, orders2, false",
        "*, orders, true",
        "**, orders, true",
        "ord*, orders, true",
        "ord*, ord, true",
        "ord*, my-orders, false",
        "*ers, orders, true",
        "*ers, orders2, false",
        "*rde*, orders, true",
        "*rde*, odrers, false",
        "ord**, orders, true",
        "**ers, orders, true",
        "o*r*, orders, true",
        "o*r*, o*rders, true",
        "o*s, orders, false",
        "o*s*, orders, false",
        "Ord*, orders, false",
        ".*, orders, false",
        "'', orders, false",
    })
    void matchesGroupsAndNames(String pattern, String text, boolean isMatch) {
        ServiceName service = new ServiceName(DEV, "g", text);
        assertThat(new NamePattern(DEV, "g", pattern).matches(service)).isEqualTo(isMatch);
        ConfigKey config = new ConfigKey(DEV, text, "app.yaml");
        assertThat(new NamePattern(DEV, pattern, "app*").matches(config)).isEqualTo(isMatch);
    }

    @Test
    void matchesOneNamespace() {
        NamePattern all = new NamePattern(DEV, "*", "*");
        assertThat(all.matches(new ServiceName(DEV, "g", "a"))).isTrue();
        assertThat(all.matches(new ServiceName(Namespace.PUBLIC, "g", "a"))).isFalse();
    }
}
