package dev.pharos.server.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LineDiffTest {
    @Test
    void equalTextsHaveNoDifference() {
        assertThat(between("a\nb\n", "a\nb\n")).isEmpty();
    }

    @Test
    void marksRemovedAndAddedLines() {
        assertThat(between("a\nb\nc\n", "a\nx\nc\nd\n"))
                .containsExactly(" a", "-b", "+x", " c", "+d");
    }

    @Test
    void comparesWithEmptyText() {
        assertThat(between("", "a\n")).containsExactly("+a");
        assertThat(between("a\n", "")).containsExactly("-a");
    }

    @Test
    void reportsAMissingNewlineAtTheEnd() {
        assertThat(between("a\n", "a")).containsExactly("(the final newline is removed)");
        assertThat(between("a\n", "a\r\n")).containsExactly("(only the line endings differ)");
    }

    @Test
    void omitsLinesFarFromChanges() {
        String many = IntStream.range(0, 40).mapToObj(i -> i + "\n").collect(Collectors.joining());

        assertThat(between(many, many.replace("20\n", "x\n").replace("39\n", "y\n")))
                .containsExactly(
                        "...", " 17", " 18", " 19", "-20", "+x", " 21", " 22", " 23", "...", " 36",
                        " 37", " 38", "-39", "+y");
    }

    @Test
    void reportsVeryLongTextsAsTwoBlocks() {
        String one =
                IntStream.range(0, 3000)
                        .mapToObj(i -> "a" + i + "\n")
                        .collect(Collectors.joining());
        String other = one.replace('a', 'b');

        assertThat(between(one, other)).hasSize(6000).startsWith("-a0").endsWith("+b2999");
    }

    @Test
    void omitsCommonStartAndEndOfVeryDifferentTexts() {
        String same = "s\n".repeat(100_000);

        assertThat(between(same + "a\n".repeat(5000) + same, same + "b\n" + same))
                .hasSize(5008)
                .startsWith("...", " s", " s", " s", "-a")
                .endsWith("-a", "+b", " s", " s", " s");
        assertThat(between(same, same + same)).hasSize(100_004).endsWith("+s");
    }

    @Test
    void findsDistantChangesInALongText() {
        String same = "s\n".repeat(100_000);

        assertThat(between("a\n" + same + "@@\n", "b\n" + same))
                .containsExactly("-a", "+b", " s", " s", " s", "...", " s", " s", " s", "-@@");
    }

    private static List<String> between(String before, String after) {
        return LineDiff.between(before, after).stream().map(Phrase::english).toList();
    }
}
