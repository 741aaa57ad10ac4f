package dev.pharos.server.text;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.text.LineSearch.Lines;
import dev.pharos.server.text.LineSearch.MatchingLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares the search with a naive one on random texts; {@code -Dseed=} repeats a failure. */
final class LineSearchLaws {
    private static final long SEED = Long.getLong("seed", 20_261_226L);
    private static final int SEARCHES = 60;
    private static final int CONTENTS = 40;

    /** Letters with two and more spellings, also outside of Latin-1 and in surrogate pairs. */
    private static final List<String> SPELLINGS =
            List.of("aA", "kK\u212A", "iIİı", "σςΣ", "äÄ", "ÿŸ", "µΜμ", "库", "𐐀𐐨", "😀");

    private static final List<String> KEYS = List.of("a", "A", "b", "ab", "a.b", "ä");

    /** A line of a content, with the path above its key; the key is empty if it has none. */
    private record Written(String text, String parents, String key) {}

    @Test
    void findsATextWhereANaiveSearchDoes() {
        for (int n = 0; n < SEARCHES; n++) {
            Random random = new Random(SEED + n);
            List<String> letters =
                    random.ints(2, 0, SPELLINGS.size()).mapToObj(SPELLINGS::get).toList();
            String wanted = word(random, letters, 1 + random.nextInt(4));
            LineSearch search = new LineSearch(wanted);
            for (int i = 0; i < CONTENTS; i++) {
                List<Written> lines = new ArrayList<>();
                for (int left = random.nextInt(9); left > 0; left--) {
                    int length = random.nextInt(random.nextInt(10) == 0 ? 300 : 8);
                    lines.add(new Written(word(random, letters, length), "", ""));
                }
                check(search, wanted, lines, random.nextBoolean() ? "\n" : "\r\n", SEED + n);
            }
        }
    }

    @Test
    void findsANestedKeyWhereItsWholePathHasIt() {
        for (int n = 0; n < SEARCHES; n++) {
            Random random = new Random(SEED + n);
            String wanted =
                    random.ints(2 + random.nextInt(2), 0, KEYS.size())
                            .mapToObj(KEYS::get)
                            .collect(joining("."));
            LineSearch search = new LineSearch(wanted);
            for (int i = 0; i < CONTENTS; i++) {
                boolean isJson = random.nextBoolean();
                List<Written> lines = new ArrayList<>();
                lines.add(new Written(isJson ? "{" : "---", "", ""));
                writeKeys(random, isJson, "", "", lines);
                check(search, wanted, lines, random.nextBoolean() ? "\n" : "\r\n", SEED + n);
            }
        }
    }

    private static void writeKeys(
            Random random, boolean isJson, String indent, String parents, List<Written> lines) {
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            String key = KEYS.get(random.nextInt(KEYS.size()));
            String name = isJson || random.nextInt(4) == 0 ? '"' + key + '"' : key;
            if (indent.length() < 6 && random.nextBoolean()) {
                lines.add(new Written(indent + name + (isJson ? ": {" : ":"), parents, key));
                lines.add(new Written(isJson || random.nextBoolean() ? "" : "# b: 1", "", ""));
                String deeper = indent + " ".repeat(1 + random.nextInt(3));
                writeKeys(
                        random,
                        isJson,
                        isJson ? indent + "  " : deeper,
                        parents + key + ".",
                        lines);
                lines.add(new Written(isJson ? "}," : "", "", ""));
            } else {
                lines.add(new Written(indent + name + ": \"x\\\": }\",", parents, key));
            }
        }
    }

    private static void check(
            LineSearch search, String wanted, List<Written> lines, String lineEnd, long seed) {
        String content = lines.stream().map(Written::text).collect(joining(lineEnd));
        List<Integer> expected =
                IntStream.range(0, lines.size())
                        .filter(i -> matches(lines.get(i), folded(wanted)))
                        .mapToObj(i -> i + 1)
                        .toList();
        Lines found = search.lines(content);
        String what = "seed " + seed + ": " + wanted + " in\n" + content;
        assertThat(search.isIn(content)).as(what).isEqualTo(!expected.isEmpty());
        assertThat(found.count()).as(what).isEqualTo(expected.size());
        assertThat(found.first().stream().map(MatchingLine::number).toList())
                .as(what)
                .isEqualTo(expected.stream().limit(5).toList());
        for (MatchingLine line : found.first()) {
            int end = line.matchStart() + line.matchLength();
            assertThat(folded(wanted))
                    .as(what)
                    .endsWith(folded(line.text().substring(line.matchStart(), end)));
            assertThat(lines.get(line.number() - 1).text())
                    .as(what)
                    .contains(line.text().replace("…", ""));
            assertThat(line.text().codePoints())
                    .as(what)
                    .noneMatch(one -> Character.getType(one) == Character.SURROGATE);
        }
    }

    /** A nested match begins in the parents, and ends in the key. */
    private static boolean matches(Written line, String wanted) {
        String path = folded(line.parents() + line.key());
        int keyStart = line.parents().length();
        return folded(line.text()).contains(wanted)
                || IntStream.range(0, keyStart)
                        .anyMatch(
                                at ->
                                        at + wanted.length() > keyStart
                                                && path.startsWith(wanted, at));
    }

    private static String folded(String text) {
        int[] folded =
                text.codePoints().map(Character::toUpperCase).map(Character::toLowerCase).toArray();
        return new String(folded, 0, folded.length);
    }

    private static String word(Random random, List<String> letters, int length) {
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < length; i++) {
            int[] spellings = letters.get(random.nextInt(letters.size())).codePoints().toArray();
            word.appendCodePoint(spellings[random.nextInt(spellings.length)]);
        }
        return word.toString();
    }
}
