package dev.pharos.server.spi.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The catalogue, and its list in the manual; {@code -Dupdate=true} writes that anew. */
final class FindingKindTest {
    private static final Path DOCS = Path.of("../../docs");

    @ParameterizedTest
    @EnumSource
    void fillsBothLanguages(FindingKind kind) {

        Findings.Finding finding = kind.at("<place>");
        Set<String> names = new TreeSet<>(kind.cause().whole().placeholders());
        names.addAll(kind.remedy().whole().placeholders());
        names.remove("place");
        for (String name : names) {
            finding = finding.with(name, "<" + name + ">");
        }

        assertThat(finding.name()).matches("[a-z]+(-[a-z]+)+");
        assertThat(finding.cause() + finding.remedy())
                .doesNotContain("{")
                .doesNotContainPattern("\\p{IsHan}");
        assertThat(finding.causeText().chinese()).doesNotContain("{").containsPattern("\\p{IsHan}");
        assertThat(finding.remedyText().chinese()).doesNotContain("{");
        assertThat(commands(finding.remedyText().chinese())).isEqualTo(commands(finding.remedy()));
    }

    @ParameterizedTest
    @EnumSource
    void hasTheSameFactsInBothLanguages(FindingKind kind) {
        for (Phrase template : parts(kind)) {
            assertThat(facts(template.chinese())).isEqualTo(facts(template.english()));
        }
    }

    private static List<Phrase> parts(FindingKind kind) {
        return Stream.of(kind.cause(), kind.remedy())
                .flatMap(text -> Stream.of(text.opening(), text.details()))
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void beginsWithOneSentenceThatNamesTheResult(FindingKind kind) {
        Phrase headline = kind.cause().headline();

        assertThat(headline.english())
                .containsPattern(", so | because ")
                .doesNotContain(". ", "{reason}", "{trouble}")
                .hasSizeLessThan(210);
        assertThat(headline.chinese()).doesNotContain("。");
        assertThat(parts(kind))
                .allMatch(text -> text.english().isEmpty() == text.chinese().isEmpty());
    }

    /** The place is shown beside each finding anyway. */
    private static List<String> facts(String template) {
        return Phrase.of(template).placeholders().stream()
                .filter(name -> !name.equals("place"))
                .sorted()
                .toList();
    }

    private static List<String> commands(String remedy) {
        return Pattern.compile("`[^`]+`")
                .matcher(remedy)
                .results()
                .map(one -> one.group())
                .sorted()
                .toList();
    }

    @Test
    void eventsAndDeadlinesAreNotStandingAdvice() {
        assertThat(
                        List.of(
                                FindingKind.INSTANCES_OF_MISSING_NODE,
                                FindingKind.INSTANCE_HIDDEN,
                                FindingKind.DATABASE_FAILED_OVER,
                                FindingKind.REPEATED_ELECTIONS,
                                FindingKind.DISK_NEARLY_FULL,
                                FindingKind.CERTIFICATE_EXPIRES,
                                FindingKind.TOKEN_EXPIRES))
                .allMatch(kind -> kind.impact() == Impact.WARNING);
        assertThat(FindingKind.PEER_PORT_OPEN.impact()).isEqualTo(Impact.ADVICE);
    }

    @Test
    void valuesStayText() {
        assertThat(FindingKind.CONSOLE_PORT.at("a").with("reason", "$1 \\ {place}").cause())
                .endsWith(": $1 \\ {place}");
    }

    @Test
    void manualListsAllFindings() throws IOException {
        checkTable(
                DOCS.resolve("reference/findings.md"),
                "| code | cause | remedy |",
                Phrase::english);
    }

    @Test
    void chineseManualListsAllFindings() throws IOException {
        checkTable(
                DOCS.resolve("zh-CN/reference/findings.md"), "| 代码 | 原因 | 处理方法 |", Phrase::chinese);
    }

    private static void checkTable(Path page, String columns, Function<Phrase, String> language)
            throws IOException {
        String head = columns + "\n|---|---|---|\n";
        String table =
                Stream.of(FindingKind.values())
                        .sorted(Comparator.comparing(FindingKind::code))
                        .map(
                                kind ->
                                        "| `%s` | %s | %s |\n"
                                                .formatted(
                                                        kind.code(),
                                                        cell(kind.cause().whole(), language),
                                                        cell(kind.remedy().whole(), language)))
                        .collect(Collectors.joining());
        String manual = Files.readString(page);
        String expected = manual.substring(0, manual.indexOf(head)) + head + table;
        if (Boolean.getBoolean("update")) {
            Files.writeString(page, expected);
        }
        assertThat(Files.readString(page)).as("-Dupdate=true writes it").isEqualTo(expected);
    }

    private static String cell(Phrase template, Function<Phrase, String> language) {
        Phrase filled = template;
        for (String name : template.placeholders()) {
            filled = filled.with(name, name.equals("options") ? "" : name.toUpperCase(Locale.ROOT));
        }
        return language.apply(filled).replace("*", "\\*");
    }
}
