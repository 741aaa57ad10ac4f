package dev.pharos.server.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

final class TextLinesTest {
    private static final Charset GBK = Charset.forName("GBK");
    private static final String TEXT = "# 注册中心的端口\nserver.port=28850\n";

    @Test
    void readsTheEncodingOfAMark() {
        for (Charset encoding : new Charset[] {UTF_8, UTF_16LE, UTF_16BE}) {
            assertThat(TextLines.of(("\uFEFF" + TEXT).getBytes(encoding)).text()).isEqualTo(TEXT);
        }
        assertThat(TextLines.of(new byte[0]).text()).isEmpty();
    }

    @Test
    void aCommentInAnotherEncodingLeavesTheOtherLinesAlone() {
        assertThat(TextLines.of(TEXT.getBytes(GBK)).lines())
                .element(1)
                .isEqualTo("server.port=28850");
    }

    @Test
    void acceptsTheLineBreaksOfAllSystems() {
        assertThat(TextLines.of("a\r\nb\rc\nd".getBytes(UTF_8)).lines())
                .containsExactly("a", "b", "c", "d");
    }

    @Test
    void findsNulCharacters() {
        assertThat(TextLines.of("a=1\nb=2\0\0".getBytes(UTF_8)).firstWithNul()).hasValue(2);
        assertThat(TextLines.of("\uFEFFa=1\nb=2".getBytes(UTF_16LE)).firstWithNul()).isEmpty();
    }

    @Test
    void convertsFullWidthCharactersToAscii() {
        assertThat(LookalikeCharacters.ascii("１０.0。0.1：8848，\u3000b\u00A0"))
                .isEqualTo("10.0.0.1:8848, b ");
        assertThat(LookalikeCharacters.strip("\uFEFF\u00A0 2KB\u00A0\u200B")).isEqualTo("2KB");
        assertThat(LookalikeCharacters.visible("a\tb\u00A0")).isEqualTo("a\\u0009b\\u00a0");
    }
}
