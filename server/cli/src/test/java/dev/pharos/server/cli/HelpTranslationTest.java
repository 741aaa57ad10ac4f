package dev.pharos.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Language;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.TextTable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests the Chinese help, and the Chinese messages about an invalid command line. */
final class HelpTranslationTest {
    private static final String CHINESE = "\\p{IsHan}";

    @Test
    void everyTextHasATranslationAndEveryTranslationIsUsed() {
        Set<String> texts = new LinkedHashSet<>();
        HelpTranslation recorder =
                new HelpTranslation(
                        english -> {
                            texts.add(english);
                            return english;
                        });
        recorder.translate(CliMain.commandLine(Language.CHINESE, "").getCommandSpec());

        Map<String, String> translations = new LinkedHashMap<>();
        Language.CHINESE
                .catalogue(HelpTranslation.CATALOGUE)
                .translations()
                .forEach((key, text) -> translations.put(key.english(), text));
        assertThat(texts.stream().filter(text -> !translations.containsKey(text)))
                .as("English texts to add to help.po, each with its translation")
                .isEmpty();
        assertThat(translations.keySet().stream().filter(text -> !texts.contains(text)))
                .as("entries to remove from help.po")
                .isEmpty();
        assertThat(translations.values())
                .allSatisfy(chinese -> assertThat(chinese).containsPattern(CHINESE));
    }

    @Test
    void picocliPrintsEveryHelpInChineseWithin80Columns() {
        CommandLine top = CliMain.commandLine(Language.CHINESE, "");
        HelpTranslation.load(Language.CHINESE).translate(top.getCommandSpec());

        for (CommandLine command : withSubcommands(top).toList()) {
            String help = command.getUsageMessage(CommandLine.Help.Ansi.OFF);
            assertThat(help).startsWith("用法：").contains("显示本帮助。").doesNotContain("${");
            // An English sentence has a capitalized word before a word in lower case.
            assertThat(help.replaceAll("'.*'", ""))
                    .doesNotContainPattern("\\b[A-Z][a-z]+ [a-z]+\\b");
            assertThat(command.getCommandSpec().args())
                    .flatMap(argument -> List.of(argument.description()))
                    .allSatisfy(line -> assertThat(line.toString()).containsPattern(CHINESE));
            assertThat(help.lines())
                    .allSatisfy(line -> assertThat(TextTable.padded(line, 81)).endsWith(" "));
        }
    }

    @Test
    void helpFollowsTheLanguage() {
        assertThat(output(Language.CHINESE, 0, "--help")).contains("命令：", "读取、发布和比较配置。");
        assertThat(output(Language.CHINESE, 0, "config put --help"))
                .contains("内容的类型：properties, xml", "--encoding GBK            转换为 UTF-8");
        assertThat(output(Language.ENGLISH, 0, "config put --help")).doesNotContainPattern(CHINESE);
        assertThat(output(Language.ENGLISH, 0, "doctor --language zh --help")).startsWith("用法：");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    stauts | pharos: 未知的命令 'stauts'（是不是想输入 status？）
                    config | pharos config: 缺少子命令（参见 pharos config --help）
                    status --jsno | pharos status: 未知的选项 '--jsno'（是不是想输入 --json？）
                    status a b | pharos status: 多余的参数 'a'、'b'（
                    config put | pharos config put: 缺少必需的参数 DATA_ID（
                    config compare --from a | pharos config compare: 缺少必需的选项 --to（
                    audit --last | pharos audit: 选项 --last 缺少值 N（
                    audit --last --data x | pharos audit: 选项 --last 缺少值 N（
                    audit --last x | pharos audit: --last 的值 'x' 无效，应为整数（
                    audit --last 9999999999 | pharos audit: --last 的值 '9999999999' 无效，数值超出范围（
                    audit --last 1 --last 2 | pharos audit: --last 只能指定一次（
                    drain --undo=x | pharos drain: --undo 的值 'x' 无效，该选项不需要值（
                    audit --last x --json | pharos audit: Invalid value for option '--last'
                    """)
    void explainsAnInvalidCommandLine(String words, String message) {
        assertThat(output(Language.CHINESE, ExitCodes.FAILED, words)).startsWith(message);
    }

    private static Stream<CommandLine> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command),
                command.getSubcommands().values().stream()
                        .flatMap(HelpTranslationTest::withSubcommands));
    }

    private static String output(Language language, int exitCode, String words) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        assertThat(CliMain.run(language, out, out, words.split(" ", -1))).isEqualTo(exitCode);
        return text.toString();
    }
}
