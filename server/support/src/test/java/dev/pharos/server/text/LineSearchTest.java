package dev.pharos.server.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.text.LineSearch.MatchingLine;
import org.junit.jupiter.api.Test;

/** Finds keys in the forms that people write. */
final class LineSearchTest {
    private final LineSearch search = new LineSearch("gateway.routes.URI");

    @Test
    void findsAKeyInTheItemsOfAList() {
        String yaml = "gateway:\n  routes:\n  - id: a\n    uri: x\n  - uri: y\n---\nuri: z\n";
        assertThat(search.lines(yaml).first())
                .containsExactly(
                        new MatchingLine(4, "    uri: x", 4, 3),
                        new MatchingLine(5, "  - uri: y", 4, 3));
    }

    @Test
    void findsAKeyInJsonOnOneLine() {
        assertThat(search.isIn("{\"gateway\":{\"routes\":[{\"id\":1},{\"uri\":2}]}}")).isTrue();
        assertThat(search.isIn("{\"gateway\":{\"routes\":[{\"id\":1}],\"uri\":2}}")).isFalse();
    }

    @Test
    void cutsALongLineAroundItsMatch() {
        String line = "x".repeat(5000) + "Gateway.routes.uri" + "y".repeat(5000);
        String cut = "…" + "x".repeat(100) + "Gateway.routes.uri" + "y".repeat(100) + "…";
        assertThat(search.lines(line).first()).containsExactly(new MatchingLine(1, cut, 101, 18));
    }
}
