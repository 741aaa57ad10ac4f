package dev.pharos.server.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SyntaxCheckTest {

    @Test
    void acceptsTextsAsPeopleWriteThem() {
        Map<String, List<String>> valid =
                Map.of(
                        "yaml",
                                List.of(
                                        "\uFEFFa: 1\r\nb:\r\n  - a: 1\r\n  - a: 2\r\n",
                                        "a: 1\n---\na: 2",
                                        "base: &b\n  x: ${X:1}\nc:\n  <<: *b\n  y: 🚀 配置",
                                        "# only a comment",
                                        "a: b\nb: a",
                                        "a: 1 # why\t"),
                        "json",
                                List.of(
                                        "\uFEFF{\"a\": [1, 2.5e3, null]}\r\n",
                                        "// why\n[] /* rules */",
                                        " "),
                        "xml",
                                List.of(
                                        "<?xml version=\"1.0\" encoding=\"UTF-8\"?><a>配置</a>",
                                        "<!DOCTYPE a SYSTEM \"absent.dtd\"><a/>",
                                        "<!DOCTYPE a [<!ENTITY e SYSTEM"
                                                + " \"absent.txt\">]><a>&e;</a>"),
                        "properties",
                                List.of("a=\\u00e4\nb=C:\\\\users\n# C:\\users\nno value\na=twice"),
                        "text", List.of("{"));

        valid.forEach(
                (type, texts) ->
                        texts.forEach(
                                text ->
                                        assertThat(SyntaxCheck.check(type, text))
                                                .as(text)
                                                .isEmpty()));
    }

    @Test
    void namesLineAndColumn() {
        assertThat(problem("yaml", "a: 1\n b: 2"))
                .startsWith("is not valid YAML at line 2, column 3");
        assertThat(problem("yaml", "a:\n\tb: 2")).contains("line 2, column 1");
        assertThat(problem("yaml", "a:\n  b: 1\n  b: 2"))
                .endsWith("line 3, column 3: the key b appears twice");
        assertThat(problem("yaml", "limit:\t9")).contains("line 1, column 7", "tab");
        assertThat(problem("yaml", "a:\n- on: push")).contains("line 2, column 3", "quote");
        assertThat(problem("yaml", "a: 1\nb: !!int x")).contains("line 2, column 4");
        assertThat(problem("yaml", "a: &a [*a]")).contains("line 1, column 8", "itself");
        assertThat(problem("yaml", "a: *all")).contains("line 1, column 4: no anchor is named all");
        assertThat(problem("yaml", "a: 1\nb: \u0001")).contains("line 2, column 4", "U+0001");
        assertThat(problem("json", "{\n  \"a\": 1,\n}")).contains("JSON at line 3, column 1");
        assertThat(problem("json", "[] {}"))
                .endsWith("line 1, column 4: unexpected text after the end of the JSON value");
        assertThat(problem("json", "{\"a\": [")).doesNotContain("Source", "REDACTED");
        assertThat(problem("json", "[NaN]")).doesNotContain("Feature");
        assertThat(problem("xml", "<a>\n<b></a>")).contains("XML at line 2, column 6");
        assertThat(problem("properties", "a=1\\\n#C:\\users")).contains("line 2, column 4");
    }

    @Test
    void translatesItsOwnReasonsAndQuotesTheReasonsOfAParser() {
        assertThat(reasonInChinese("yaml", "port: 1\nport: 2"))
                .contains("port")
                .doesNotContain("twice");
        assertThat(reasonInChinese("properties", "a=\\user")).doesNotContain("原始错误信息");
        assertThat(reasonInChinese("xml", "x"))
                .isEqualTo("原始错误信息：“Content is not allowed in prolog.”");
    }

    private static String reasonInChinese(String type, String text) {
        return SyntaxCheck.check(type, text).orElseThrow().reasonText().chinese();
    }

    @Test
    void refusesDepthAndExpansionWithoutFollowingThem() {
        assertThat(problem("yaml", "[".repeat(50_000))).contains("levels");
        assertThat(problem("json", "[".repeat(50_000))).contains("depth");
        StringBuilder aliases = new StringBuilder("a0: &a0 [ha]\n");
        for (int i = 1; i < 80; i++) {
            aliases.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        assertThat(problem("yaml", aliases + "*a79 : 1")).contains("aliases expand");
        StringBuilder laughs = new StringBuilder("<!DOCTYPE a [<!ENTITY e0 \"ha\">");
        for (int i = 1; i < 30; i++) {
            laughs.append("<!ENTITY e%d \"&e%d;&e%d;\">".formatted(i, i - 1, i - 1));
        }
        assertThat(problem("xml", laughs + "]><a>&e29;</a>")).contains("limit");
    }

    @Test
    void readsCharactersThatCrossTheEndOfABuffer() {
        for (String start : List.of("a: ", "ab: ")) {
            assertThat(SyntaxCheck.check("yaml", start + "🚀".repeat(100_000))).isEmpty();
        }
    }

    @Test
    void checksTheSyntaxOfATextThatIsTooLargeToLoad() {
        String large = "- 1\n".repeat(200_000);

        assertThat(SyntaxCheck.check("yaml", large)).isEmpty();
        assertThat(problem("yaml", large + "-\t2")).contains("line 200001");
    }

    private static String problem(String type, String text) {
        return SyntaxCheck.check(type, text).orElseThrow().toString();
    }
}
