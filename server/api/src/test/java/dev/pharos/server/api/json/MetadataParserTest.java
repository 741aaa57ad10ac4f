package dev.pharos.server.api.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MetadataParserTest {
    @Test
    void parsesJsonAndPairs() {
        assertThat(MetadataParser.parse("k1=v1,k2=")).isEqualTo(Map.of("k1", "v1", "k2", ""));
        assertThat(MetadataParser.parse("{\"n\":1,\"b\":true,\"d\":1.50,\"z\":null}"))
                .isEqualTo(Map.of("n", "1", "b", "true", "d", "1.50"));
        assertThat(MetadataParser.parse("{\"o\":{\"a\":1},\"l\":[1,2]}"))
                .isEqualTo(Map.of("o", "{\"a\":1}", "l", "[1,2]"));
        assertThat(MetadataParser.parse("{'a':'b'}")).isEqualTo(Map.of("a", "b"));
        assertThat(MetadataParser.parse(" ")).isEmpty();
    }

    /**
     * An absent map as encoders of Java, Python, JavaScript, Go, PHP and other languages write it.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "{}",
                "null",
                "NULL",
                "None",
                "undefined",
                "nil",
                "<nil>",
                "[]",
                "map[]",
                "()",
                "\"\"",
                ","
            })
    void readsAnAbsentMapAsEmpty(String text) {
        assertThat(MetadataParser.parse(text)).isEmpty();
    }

    @Test
    void parsesPairsLeniently() {
        assertThat(MetadataParser.parse("a=1,b=2,")).isEqualTo(Map.of("a", "1", "b", "2"));
        assertThat(MetadataParser.parse("token=YWJj==")).isEqualTo(Map.of("token", "YWJj=="));
        assertThat(MetadataParser.parse("{a=1, b=2}")).isEqualTo(Map.of("a", "1", "b", "2"));
    }

    /** Quadratic time would be hours, on an event loop. */
    @ParameterizedTest
    @ValueSource(strings = {",", "="})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void refusesALongRunOfSeparatorsQuickly(String separator) {
        assertThatThrownBy(() -> MetadataParser.parse("a=" + separator.repeat(2 << 20) + "b"))
                .isInstanceOf(FaultException.class);
    }

    @Test
    void refusesOtherText() {
        for (String text :
                new String[] {
                    "justtext", "a=b=c", "[\"a\"]", "{\"a\":", "{a}", "[object Object]"
                }) {
            assertThatThrownBy(() -> MetadataParser.parse(text))
                    .isInstanceOfSatisfying(
                            FaultException.class,
                            e -> assertThat(e.fault()).isInstanceOf(Fault.Invalid.class));
        }
    }

    @Test
    void parsesWhatJsonWriterWrites() {
        Random random = new Random(7);
        for (int round = 0; round < 1_000; round++) {
            Map<String, String> metadata = new TreeMap<>();
            for (int i = random.nextInt(6); i > 0; i--) {
                metadata.put(anyText(random), anyText(random));
            }
            byte[] json = JsonWriter.object(object -> metadata.forEach(object::text));
            assertThat(MetadataParser.parse(new String(json, StandardCharsets.UTF_8)))
                    .isEqualTo(metadata);
        }
    }

    private static String anyText(Random random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(8); i >= 0; i--) {
            int c = random.nextInt(Character.MAX_CODE_POINT);
            text.appendCodePoint(c >= 0xd800 && c <= 0xdfff ? '"' : c);
        }
        return text.toString();
    }
}
