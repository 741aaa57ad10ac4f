package dev.pharos.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FaultTest {
    @Test
    void namesTheInvalidValueAndTheExpectedOne() {
        assertThat(new Fault.Invalid("port", "70000", Phrase.of("0..65535")).message())
                .isEqualTo("port: 70000 (expected: 0..65535)");
        assertThat(new Fault.Invalid("ip", "", Phrase.of("a value")).message())
                .isEqualTo("ip: missing (expected: a value)");
    }

    @Test
    void abbreviatesLongValues() {
        String message =
                new Fault.Invalid("ip", "x".repeat(10_000), Phrase.of("a value")).message();
        assertThat(message).hasSizeLessThan(200).contains("(10000 characters)");
    }

    @Test
    void namesBothHashesOfAConflict() {
        ConfigKey key = new ConfigKey(Namespace.PUBLIC, "g", "d");
        assertThat(new Fault.Conflict(key, "aa", "bb").message()).contains("aa").contains("bb");
        assertThat(new Fault.Conflict(key, "aa", "").message()).contains("none");
    }
}
