package dev.pharos.testkit.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Catalogue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the messages of the shell scripts, and their catalogues. */
final class ScriptMessagesTest {
    private static final Path TOP = Repository.top();
    private static final List<String> SCRIPTS =
            List.of(
                    "pharos",
                    "bin/common.sh",
                    "bin/demo.sh",
                    "bin/home.sh",
                    "bin/shutdown.sh",
                    "bin/startup.sh",
                    "testkit/programs.sh",
                    "testkit/run.sh");

    /** Matches a call with literal parts. The second group is the rest of the line. */
    private static final Pattern LINE =
            Pattern.compile("\\b(?:phrase|die|wrong)((?: +\"[^\"$]*\")+)(?=(.*))");

    private static final Pattern PARAGRAPHS =
            Pattern.compile("(?s)paragraphs( --[^\\n]*)<<'TEXT'\\n(.*?)\\nTEXT");

    /** Returns each English text, with the rest of the call that gives its values. */
    private static List<Map.Entry<String, String>> calls() throws IOException {
        List<Map.Entry<String, String>> calls = new ArrayList<>();
        for (String name : SCRIPTS) {
            String script = Files.readString(TOP.resolve(name)).replaceAll("\\\\\\n *", "");
            assertThat(script).as(name).doesNotContainPattern("\\p{IsHan}");
            LINE.matcher(script)
                    .results()
                    .forEach(
                            one ->
                                    calls.add(
                                            Map.entry(
                                                    one.group(1)
                                                            .strip()
                                                            .replace("\" \"", " ")
                                                            .replace("\"", ""),
                                                    one.group(2))));
            PARAGRAPHS
                    .matcher(script)
                    .results()
                    .forEach(one -> calls.add(Map.entry(one.group(2), one.group(1))));
        }
        return calls;
    }

    @Test
    void eachPlaceholderHasAValue() throws IOException {
        for (var call : calls()) {
            PhraseRules.placeholders(call.getKey())
                    .forEach(
                            name ->
                                    assertThat(call.getValue())
                                            .as(call.getKey())
                                            .startsWith(" --")
                                            .contains(" " + name + " "));
        }
    }

    @Test
    void readsACatalogueAsGettextDoes(@TempDir Path folder) throws IOException {
        String catalogue =
                "\ufeffmsgid 'a'\nmsgstr 'A' \n#, fuzzy\nmsgid 'b'\nmsgstr"
                        + " 'B'\n\nmsgid 'c'\nmsgstr 'C'\n";
        Files.writeString(
                Files.createDirectory(folder.resolve("translations")).resolve("de.po"),
                catalogue.replace('\'', '"').replace("\n", "\r\n"));
        ProcessBuilder shell =
                new ProcessBuilder(
                        "sh",
                        "-c",
                        ". \"$0\"; translate a; translate b; translate c",
                        TOP.resolve("bin/common.sh").toString());
        shell.environment().putAll(Map.of("BIN", folder.toString(), "PHAROS_LANGUAGE", "de"));

        assertThat(shell.start().inputReader().lines()).containsExactly("A", "b", "C");
    }

    @Test
    void eachCatalogueTranslatesExactlyTheTextsOfTheScripts() throws IOException {
        List<String> texts = calls().stream().map(Map.Entry::getKey).distinct().toList();
        try (Stream<Path> files = Files.list(TOP.resolve("bin/translations"))) {
            for (Path file : files.toList()) {
                Map<Catalogue.Key, String> translations =
                        Catalogue.parse(Files.readString(file)).translations();
                assertThat(translations.keySet())
                        .as(file.toString())
                        .map(Catalogue.Key::english)
                        .containsExactlyInAnyOrderElementsOf(texts);
                translations.forEach(
                        (key, text) ->
                                assertThat(PhraseRules.placeholders(text))
                                        .as(text)
                                        .isEqualTo(PhraseRules.placeholders(key.english())));
            }
        }
    }

    @Test
    void aFurtherLanguageNeedsOnlyItsCatalogueAndValuesStayText(@TempDir Path folder)
            throws IOException {
        Map<Catalogue.Key, Set<String>> texts = new HashMap<>();
        calls().forEach(call -> texts.put(new Catalogue.Key("", call.getKey()), Set.of()));
        Files.writeString(
                Files.createDirectory(folder.resolve("translations")).resolve("qps.po"),
                PoFile.of("qps", texts, key -> "«" + key.english() + "»"));
        ProcessBuilder shell =
                new ProcessBuilder(
                        "sh",
                        "-c",
                        ". \"$0\"; no_folder '{flag} $HOME' --data",
                        TOP.resolve("bin/common.sh").toString());
        shell.environment()
                .putAll(Map.of("BIN", folder.toString(), "PHAROS_LANGUAGE", "qps_XX.UTF-8"));

        assertThat(
                        new String(
                                shell.start().getErrorStream().readAllBytes(),
                                StandardCharsets.UTF_8))
                .startsWith("pharos: «the folder {flag} $HOME cannot be written")
                .endsWith("with --data)»\n");
    }
}
