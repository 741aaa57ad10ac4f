package dev.pharos.testkit.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.repository.PhraseRules.Rule;
import dev.pharos.testkit.repository.PhraseRules.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the messages of {@code core} and {@code server} have a Chinese text. */
final class ChineseMessagesTest {
    private static final String CLI = "dev.pharos.server.cli.config";

    private static final String HELP =
            "server/src/main/resources/dev/pharos/server/cli/help.zh.txt";

    /** The names that Chinese texts use unchanged. */
    private static final Set<String> NAMES = Set.of("Agent Card", "Data ID", "Webhook");

    /** The texts of the command line that stay English, as the file name and the text's start. */
    private static final List<String> ENGLISH =
            List.of(
                    // The default notes of changes are stored, and all users see the same note.
                    "ConfigImportCli.java Import ",
                    "ConfigPromoteCli.java Promote from ",
                    "ConfigPromoteCli.java  to ",
                    "ConfigRemoveCli.java Remove ",
                    "ConfigSyncCli.java Sync ",
                    // These texts are contents of files, of HTTP headers or of the JSON output.
                    "DemoMain.java orders:",
                    "FolderIndex.java # Written by",
                    "NodeClient.java Bearer ",
                    "SettingsCli.java command line",
                    "SourceLogin.java Bearer ",
                    // The command line looks for these texts in a node's answer.
                    "OpsClient.java or force)",
                    "StatusCli.java configurations and namespaces",
                    "StatusCli.java services, persistent instances",
                    // This text names the product.
                    "CliMain.java Pharos ");

    @Test
    void everyMessageHasAChineseText() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String module : List.of("core", "server")) {
            try (Stream<Path> files = Files.walk(Repository.top().resolve(module + "/src/main"))) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
            }
        }
        List<Violation> violations = PhraseRules.check(sources);
        // Annotations share some help texts through constants.
        List<String> help = Files.readAllLines(Repository.top().resolve(HELP));

        assertThat(violations.stream().filter(one -> !isAllowed(one, help)))
                .as("messages that break a rule of PhraseRules")
                .isEmpty();
    }

    private static boolean isAllowed(Violation violation, List<String> help) {
        String text = violation.text();
        if (violation.rule() == Rule.CHINESE_TEXT) {
            return NAMES.contains(text);
        }
        String place = violation.file() + " " + text;
        return violation.rule() == Rule.NO_PROSE_IN_CLI
                && (help.contains(text) || ENGLISH.stream().anyMatch(place::startsWith));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    SAME_PLACEHOLDERS; new Phrase("no {file}", "没有文件")
                    SAME_PLACEHOLDERS; new Phrase("no" + " {file}", "没有" + " {name}")
                    CHINESE_TEXT; new Phrase("no such file", "no such file")
                    CHINESE_TEXT; new Phrase("no such file", "")
                    ONE_VALUE_EACH; new Phrase("{a} or {b}", "{a} 或 {b}").with(1)
                    ONE_VALUE_EACH; new Phrase("{n} {n:file|files}", "{n} 个文件").with(1, 1)
                    NO_PROSE_IN_OF; Phrase.of("no such file")
                    NO_PROSE_IN_OF; Phrase.of("removed " + name)
                    NO_PROSE_IN_CLI; format.line("no such file")
                    NO_PROSE_IN_CLI; format.line("request failed")
                    NO_PROSE_IN_CLI; format.line(count + " files")
                    NO_PROSE_IN_CLI; new IOException("cannot read " + file)
                    NO_PROSE_IN_CLI; new Phrase("failed: {why}", "失败：{why}").with("no answer")
                    """)
    void eachRuleCanFail(Rule rule, String expression, @TempDir Path folder) throws IOException {
        assertThat(brokenRules(folder, CLI, expression)).containsExactly(rule);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new Phrase(\"{n} {n:file|files} in {dir}\", \"{dir} 中有 {n} 个文件\").with(1, dir)",
                "new Phrase(\"{a}: {b}\", \"{a}：{b}\")",
                "Phrase.of(\"DEFAULT_GROUP\")",
                "format.line(\"pharos config get \" + name)",
                "ops.command(\"request show \" + id)",
                "body.contains(\"not found\")",
                "new IllegalStateException(\"the list is empty\")",
                "LOG.info(\"the list is empty\")",
                "new Object() { @Option(description = \"Print the list.\") int list; }"
            })
    void allowsPhrasesNamesAndTextsForProgrammers(String expression, @TempDir Path folder)
            throws IOException {
        assertThat(brokenRules(folder, CLI, expression)).isEmpty();
    }

    @Test
    void allowsEnglishOutsideOfTheCommandLine(@TempDir Path folder) throws IOException {
        assertThat(brokenRules(folder, "dev.pharos.server.client", "\"no such file\"")).isEmpty();
    }

    private static List<Rule> brokenRules(Path folder, String packageName, String expression)
            throws IOException {
        String source =
                "package %s; class Sample { Object o = %s; }".formatted(packageName, expression);
        Path file = Files.writeString(folder.resolve("Sample.java"), source);
        return PhraseRules.check(List.of(file)).stream().map(Violation::rule).toList();
    }
}
