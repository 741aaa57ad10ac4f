package dev.pharos.testkit.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Catalogue;
import dev.pharos.core.model.Language;
import dev.pharos.server.cli.CliMain;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.cluster.ServerBuild;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.JvmFlags;
import dev.pharos.testkit.repository.PhraseRules.Rule;
import dev.pharos.testkit.repository.PhraseRules.Violation;
import java.io.File;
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
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the messages of all modules, and their catalogues. {@code -Dupdate=true} adds new texts to
 * the catalogues, and removes the unused texts.
 */
final class MessagesTest {
    private static final String CLI = "dev.pharos.server.cli.config";

    private static final Path TRANSLATIONS =
            Repository.top().resolve("server/core/src/main/resources/translations");

    /** The names that Chinese texts use unchanged. */
    private static final Set<String> NAMES =
            Set.of("Agent", "Agent Card", "Candidate", "Data ID", "Follower", "Leader", "Webhook");

    /** The texts of the command line that stay English, as the file name and the text's start. */
    private static final List<String> ENGLISH =
            List.of(
                    // The default notes of changes are stored, and all users see the same note.
                    "ConfigImportCli.java Import ",
                    "ConfigPromoteCli.java Promote from ",
                    "ConfigPromoteCli.java  to ",
                    "ConfigRemoveCli.java Remove ",
                    "ConfigRollbackCli.java Roll back to ",
                    "ConfigSyncCli.java Sync ",
                    // These texts are contents of files, of HTTP headers or of the JSON output.

                    "FolderIndex.java # Written by",
                    "NodeClient.java Bearer ",
                    "SettingsCli.java command line",

                    // The command line looks for these texts in a node's answer.
                    "OpsClient.java or force)",

                    // This text names the product.
                    "VersionCli.java Pharos ");

    private static PhraseRules.Result found;

    @BeforeAll
    static void readSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (Path module : Repository.productSources()) {
            try (Stream<Path> files = Files.walk(module)) {
                files.filter(file -> file.toString().endsWith(".java"))
                        .sorted()
                        .forEach(sources::add);
            }
        }
        found = PhraseRules.check(sources);
    }

    @Test
    void everyMessageCanBeTranslated() {
        // Annotations share some help texts through constants.
        Set<Catalogue.Key> help = Language.CHINESE.catalogue("help").translations().keySet();
        assertThat(found.violations().stream().filter(one -> !isAllowed(one, help)))
                .as("messages that break a rule of PhraseRules")
                .isEmpty();
    }

    private static boolean isAllowed(Violation violation, Set<Catalogue.Key> help) {
        String place = violation.file() + " " + violation.text();
        return switch (violation.rule()) {
            case NO_PROSE_IN_CLI ->
                    help.contains(new Catalogue.Key("", violation.text()))
                            || ENGLISH.stream().anyMatch(place::startsWith);

            case LITERAL_ENGLISH ->
                    violation.file().equals("Phrase.java")
                            || place.matches("FindingKind.java new Phrase\\((cause|remedy)\\)");
            default -> false;
        };
    }

    static Stream<Path> catalogues() throws IOException {
        try (Stream<Path> languages = Files.list(TRANSLATIONS)) {
            return languages
                    .filter(Files::isDirectory)
                    .map(one -> one.resolve("messages.po"))
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("catalogues")
    void aCatalogueTranslatesExactlyTheTextsOfTheCode(Path file) throws IOException {
        Map<Catalogue.Key, String> translations =
                Catalogue.parse(Files.readString(file)).translations();
        if (Boolean.getBoolean("update")) {
            String language = file.getParent().getFileName().toString();
            Files.writeString(
                    file,
                    PoFile.of(language, found.texts(), key -> translations.getOrDefault(key, "")));
        }
        assertThat(found.texts().keySet().stream().filter(key -> !translations.containsKey(key)))
                .as("texts to translate in %s; -Dupdate=true adds them", file)
                .isEmpty();
        assertThat(
                        translations.keySet().stream()
                                .filter(key -> !found.texts().containsKey(key))
                                .filter(_ -> !Boolean.getBoolean("update")))
                .as("unused texts in %s; -Dupdate=true removes them", file)
                .isEmpty();
        translations.forEach(
                (key, text) ->
                        assertThat(facts(text)).as(key.english()).isEqualTo(facts(key.english())));
    }

    /** The place of a finding is shown beside it anyway, so a translation may leave it out. */
    private static Set<String> facts(String text) {
        return PhraseRules.placeholders(text.replace("{place}", ""));
    }

    @Test
    void chineseTextsAreChinese() {
        Language.CHINESE.catalogue("messages").translations().values().stream()
                .filter(text -> !NAMES.contains(text))
                .map(text -> text.replaceAll("\\{\\w+}", ""))
                .forEach(words -> assertThat(words).matches("(?s).*\\p{IsHan}.*|[^A-Za-z]*"));
    }

    /** Chinese readers misread these words, or know the thing by another name. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "server/core/src/main/resources/translations/zh/messages.po",
                "server/cli/src/main/resources/translations/zh/help.po",
                "bin/translations/zh.po",
                "console/src/translations/zh.po"
            })
    void chineseTextsAvoidMisleadingWords(String catalogue) throws IOException {
        Pattern misleading =
                Pattern.compile("领导者|跟随者|候选者|从节点 \\{|应得|无人监听|在此终止|申请|撤销令牌|(?<!符号)链接 \\{");
        assertThat(Files.readAllLines(Repository.top().resolve(catalogue)))
                .noneMatch(misleading.asPredicate());
    }

    /**
     * Writes the catalogues of the pseudo-language {@code qps}, which puts each English text in
     * guillemets.
     */
    private static void writePseudoLanguage(Path folder) throws IOException {
        Path language = Files.createDirectories(folder.resolve("translations/qps"));
        Files.writeString(language.resolveSibling("LINGUAS"), "qps\n");
        for (String name : List.of("messages", "help")) {
            Map<Catalogue.Key, Set<String>> texts = new HashMap<>();
            Language.CHINESE
                    .catalogue(name)
                    .translations()
                    .keySet()
                    .forEach(key -> texts.put(key, Set.of()));
            Files.writeString(
                    language.resolve(name + ".po"),
                    PoFile.of("qps", texts, key -> "«" + key.english() + "»"));
        }
    }

    @Test
    void aFurtherLanguageNeedsOnlyItsCatalogues(@TempDir Path folder) throws Exception {
        writePseudoLanguage(folder);

        assertThat(pharos(folder, "link", "--help")).contains("«Usage:»", "«Show what a new link");
        assertThat(pharos(folder, "stauts")).contains("«unknown command 'stauts'»");
        assertThat(pharos(folder, "link", "status", "--server", "127.0.0.1:" + FreePorts.forNode()))
                .contains("«no node answers at http://127.0.0.1:", "«original message: ");
    }

    /** Asks a follower, which gets the findings and the status of the link from the leader. */
    @Test
    @Tag("all")
    void nodesSendTheirTextsInAFurtherLanguage(@TempDir Path folder) throws Exception {
        writePseudoLanguage(folder);
        ServerBuild current = ServerBuild.current();
        ServerBuild build =
                new ServerBuild(current.classpath() + File.pathSeparator + folder, current.main());
        try (NodeCluster cluster = NodeCluster.startFrom(build, folder.resolve("nodes"), 2)) {
            String data = "--data=" + cluster.follower().folder().resolve("data");
            try (NodeProcess other = NodeProcess.start(folder.resolve("other"))) {
                List<String> words =
                        new ArrayList<>(
                                List.of(
                                        "link",
                                        "add",
                                        "old",
                                        "--to",
                                        other.address(),
                                        "--apply",
                                        data));
                words.addAll(OperatorLogin.optionsFor(other.address()));
                assertThat(Cli.run(words.toArray(String[]::new)).status()).isZero();
            }
            assertThat(Cli.run("user", "add", "ann", data).status()).isZero();

            assertThat(pharos(folder, "audit", data))
                    .contains("«create user ann»", "«add-link «name=old");
            assertThat(pharos(folder, "link", "status", "new", data))
                    .contains("««link» new not found»");
            Awaitility.await("the link fails")
                    .untilAsserted(
                            () ->
                                    assertThat(pharos(folder, "link", "status", data))
                                            .contains("«the connection was refused»"));
            Awaitility.await("a finding")
                    .untilAsserted(
                            () ->
                                    assertThat(pharos(folder, "doctor", data))
                                            .containsPattern("link-\\S+ \\(.*\\): «"));
        }
    }

    private static String pharos(Path translations, String... words) throws IOException {
        List<String> command = new ArrayList<>(JvmFlags.java("64m"));
        command.addAll(
                List.of(
                        "-cp",
                        ServerBuild.current().classpath() + File.pathSeparator + translations,
                        CliMain.class.getName()));
        command.addAll(List.of(words));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("PHAROS_LANGUAGE", "qps");
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    LITERAL_ENGLISH; new Phrase("no " + name)
                    LITERAL_ENGLISH; new Phrase("no file", "kein File")
                    NO_CHINESE; format.line("没有文件")
                    ONE_VALUE_EACH; new Phrase("{a} or {b}").with("a", 1)
                    ONE_VALUE_EACH; new Phrase("{n} {n:file|files}").with("count", 1)
                    ONE_VALUE_EACH; FindingKind.CONSOLE_PORT.at(port)
                    NO_PROSE_IN_OF; Phrase.of("no such file")
                    NO_PROSE_IN_OF; Phrase.of("removed " + name)
                    NO_PROSE_IN_CLI; format.line("no such file")
                    NO_PROSE_IN_CLI; format.line("request failed")
                    NO_PROSE_IN_CLI; format.line(count + " files")
                    NO_PROSE_IN_CLI; new IOException("cannot read " + file)
                    NO_PROSE_IN_CLI; new Phrase("failed: {why}").with("why", "no answer")
                    """)
    void eachRuleCanFail(Rule rule, String expression, @TempDir Path folder) throws IOException {
        assertThat(brokenRules(folder, CLI, expression)).containsExactly(rule);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new Phrase(\"{n} {n:file|files} in {dir}\").with(\"n\", 1).with(\"dir\", dir)",
                "new Phrase(\"{a}: {b}\")",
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
        return PhraseRules.check(List.of(file)).violations().stream().map(Violation::rule).toList();
    }
}
