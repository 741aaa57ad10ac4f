package dev.pharos.testkit.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the Chinese manual follows the English pages. */
final class TranslationTest {
    private static final Path ENGLISH = Repository.top().resolve("docs");
    private static final Path CHINESE = ENGLISH.resolve("zh-CN");
    private static final Set<String> ENGLISH_ONLY =
            Set.of(
                    "architecture.md",
                    "reference/endpoints.md",
                    "reference/events.md",
                    "reference/exit-codes.md",
                    "reference/files.md",
                    "reference/http.md",
                    "reference/limits.md",
                    "reference/memory.md",
                    "reference/performance.md",
                    "reference/reliability.md",
                    "reference/settings.md",
                    "reference/switches.md",
                    "reference/zip-files.md");

    /** Matches a fenced block, or one line of an indented block. */
    private static final Pattern CODE =
            Pattern.compile("^ *```(?s:.*?)^ *```|^ {4}.*", Pattern.MULTILINE);

    /** Matches a remark, which is a line or the end of a line that begins with {@code # }. */
    private static final Pattern REMARK = Pattern.compile("(?m)(^ *| {2,})# .*");

    /** FindingKindTest generates this table in both languages, so the hash leaves it out. */
    private static final Pattern FINDINGS =
            Pattern.compile("\\| code \\| cause \\| remedy \\|\n(?:\\|.*\n)*+");

    @Test
    void everyTaskPageHasATranslation() throws IOException {
        assertThat(translations())
                .as("pages in docs/zh-CN; translate a new page, or add it to ENGLISH_ONLY")
                .containsExactlyInAnyOrderElementsOf(
                        pages(ENGLISH).stream()
                                .filter(page -> !ENGLISH_ONLY.contains(page))
                                .toList());
    }

    @ParameterizedTest
    @MethodSource("translations")
    void codeBlocksAreEqual(String page) throws IOException {
        assertThat(code(read(CHINESE.resolve(page))))
                .as("commands and code of docs/zh-CN/%s; copy them from docs/%s", page, page)
                .containsExactlyElementsOf(code(read(ENGLISH.resolve(page))));
    }

    @ParameterizedTest
    @MethodSource("translations")
    void translationIsUpToDate(String page) throws Exception {
        String line =
                "<!-- translated from %s%s, hash %s -->"
                        .formatted(
                                page.contains("/") ? "../../" : "../",
                                page,
                                hash(ENGLISH.resolve(page)));
        assertThat(read(CHINESE.resolve(page)))
                .withFailMessage(
                        "docs/%s has changed. Make the same change in docs/zh-CN/%s, and then"
                                + " replace the first line of that file with:%n%s",
                        page, page, line)
                .startsWith(line);
    }

    @Test
    void hashIgnoresLineEndingsAndGeneratedFindings(@TempDir Path folder) throws Exception {
        Path page = folder.resolve("page.md");
        String original = hash(Files.writeString(page, "text\n"));
        String withFindings = "text\n| code | cause | remedy |\n| a | b | c |\n";

        assertThat(hash(Files.writeString(page, "text\r\n"))).isEqualTo(original);
        assertThat(hash(Files.writeString(page, withFindings))).isEqualTo(original);
        assertThat(hash(Files.writeString(page, withFindings + "more\n"))).isNotEqualTo(original);
    }

    @Test
    void findsFencedAndIndentedCode() {
        assertThat(code("```sh\na\n```\ntext\n\n    b\n\n1. step\n   ```\n   c\n   ```\n"))
                .containsExactly("```sh\na\n```", "    b", "   ```\n   c\n   ```");
    }

    @Test
    void comparesCommandsButNotTheirOutputOrRemarks() {
        assertThat(code("```console\n$ a \\\n  b  # remark\noutput\n> c '# d'\n```\n"))
                .containsExactly("$ a \\\n  b#\n> c '# d'");
    }

    static List<String> translations() throws IOException {
        return pages(CHINESE);
    }

    private static List<String> pages(Path folder) throws IOException {
        try (Stream<Path> files =
                Stream.concat(Files.list(folder), Files.list(folder.resolve("reference")))) {
            return files.map(file -> folder.relativize(file).toString())
                    .filter(name -> name.endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    private static List<String> code(String text) {
        return CODE.matcher(text)
                .results()
                .map(MatchResult::group)
                .map(TranslationTest::withoutOutput)
                .map(block -> REMARK.matcher(block).replaceAll("#"))
                .toList();
    }

    /** Removes the expected output from a {@code console} block, because it is translated. */
    private static String withoutOutput(String block) {
        if (!block.stripLeading().startsWith("```console")) {
            return block;
        }
        List<String> commands = new ArrayList<>();
        boolean isContinued = false;
        for (String line : block.lines().toList()) {
            boolean isCommand = isContinued || line.matches(" *[$>] .*");
            if (isCommand) {
                commands.add(line);
            }
            isContinued = isCommand && line.endsWith("\\");
        }
        return commands.isEmpty() ? block : String.join("\n", commands);
    }

    private static String hash(Path page) throws IOException, NoSuchAlgorithmException {
        byte[] text = FINDINGS.matcher(read(page)).replaceAll("").getBytes(UTF_8);
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text), 0, 6);
    }

    private static String read(Path page) throws IOException {
        return Files.readString(page).replace("\r\n", "\n");
    }
}
