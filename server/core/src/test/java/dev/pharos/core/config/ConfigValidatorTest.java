package dev.pharos.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConfigValidatorTest {
    private final ConfigValidator validator = new ConfigValidator(10);

    @Test
    void errorNamesTheFieldAsOnTheWire() {
        assertThat(refusal("d d", "g", "n")).contains("dataId: d d (expected: ");
        assertThat(refusal("d", "", "n")).contains("group: missing (expected: ");
        assertThat(refusal("d", "g", "n".repeat(129))).contains("at most 128");
        assertThat(validator.key(new ConfigKey(Namespace.of("n"), "g", "d"))).isEmpty();
    }

    @Test
    void acceptsLettersOfAnyScriptInNames() {
        ConfigKey key = new ConfigKey(Namespace.of("\u914d.\u7f6e"), "\u914d", "\u7f6e.yaml");
        assertThat(validator.key(key)).isEmpty();
    }

    @Test
    void limitsContentByItsBytesInUtf8() {
        assertThat(validator.content("0123456789")).isEmpty();
        assertThat(validator.content("é".repeat(5))).isEmpty();
        assertThat(validator.content("中中中x")).isEmpty();
        assertThat(validator.content("😀😀xx")).isEmpty();
        for (String large : List.of("01234567890", "é".repeat(5) + "x", "中中中xx", "😀😀xxx")) {
            assertThat(validator.content(large))
                    .contains(new Fault.TooLarge(new Phrase("content in bytes", "内容的字节数"), 11, 10));
        }
    }

    private String refusal(String dataId, String group, String tenant) {
        return validator
                .key(new ConfigKey(Namespace.of(tenant), group, dataId))
                .orElseThrow()
                .message();
    }
}
