package dev.pharos.testkit.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** The remedy that {@code pharos doctor} prints for a finding, with the commands in it. */
public final class PrintedRemedy {
    private static final Pattern COMMAND = Pattern.compile("`([^`]+)`");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    private final FindingKind kind;
    private final String node;
    private final JsonObject finding;

    private PrintedRemedy(FindingKind kind, String node, JsonObject finding) {
        this.kind = kind;
        this.node = node;
        this.finding = finding;
    }

    /** Waits until {@code doctor} prints the finding for the node of a data folder. */
    public static PrintedRemedy await(FindingKind kind, Path data) {
        return await(kind, "--data=" + data);
    }

    /** Like {@link #await(FindingKind, Path)}, for a node that is a process. */
    public static PrintedRemedy await(FindingKind kind, NodeProcess node) {
        return await(kind, node.folder().resolve("data"));
    }

    /**
     * Waits until {@code doctor} prints the finding.
     *
     * @param node the option that selects the node, such as {@code --server=HOST:PORT}
     */
    public static PrintedRemedy await(FindingKind kind, String node) {
        String printed = poll(kind, node, true);
        return new PrintedRemedy(kind, node, find(kind, printed).orElseThrow());
    }

    /** Waits until {@code doctor} no longer prints the finding. */
    public void awaitEnd() {
        poll(kind, node, false);
    }

    private static String poll(FindingKind kind, String node, boolean isExpected) {
        return Awaitility.await((isExpected ? "" : "the end of ") + kind)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .atMost(Duration.ofMinutes(2)) // The slowest checks run once a minute.
                .until(
                        () -> Cli.run("doctor", "--json", node).text(),
                        printed -> find(kind, printed).isPresent() == isExpected);
    }

    private static Optional<JsonObject> find(FindingKind kind, String printed) {
        return Json.parse(printed).objects("findings").stream()
                .filter(one -> is(kind, one))
                .findFirst();
    }

    /** Several kinds can share a name, so this also compares the words of the texts. */
    private static boolean is(FindingKind kind, JsonObject finding) {
        return finding.text("name", "").equals(kind.code())
                && fits(finding.text("remedy", ""), template(kind))
                && fits(finding.text("cause", ""), kind.cause().headline().english());
    }

    private static boolean fits(String text, String template) {
        return Stream.of(template.split("\\{[^}]*}|[.:\\n]", -1)).allMatch(text::contains);
    }

    /** Returns the remedy of a kind with its placeholders. */
    static String template(FindingKind kind) {
        return kind.remedy().whole().english();
    }

    public String text() {
        return finding.text("remedy", "");
    }

    public String place() {
        return finding.text("place", "");
    }

    /** Returns the first printed command that contains these words. */
    public String command(String words) {
        return COMMAND.matcher(text())
                .results()
                .map(found -> found.group(1))
                .filter(command -> command.contains(words))
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError("no command with " + words + " in " + text()));
    }

    /**
     * Runs the printed command that contains these words, requires success, and returns the output.
     *
     * @param values what the operator must fill in. They replace the words in capitals, such as
     *     {@code FILE}, from left to right. The remaining values are appended.
     */
    public String run(String words, String... values) {
        Cli.Result result = attempt(words, values);
        assertThat(result.status()).as("%s: %s", command(words), result.text()).isZero();
        return result.text();
    }

    /** Like {@link #run}, for a command whose exit code says whether it has found a problem. */
    public Cli.Result attempt(String words, String... values) {
        return type(node, words, values);
    }

    /** Like {@link #attempt}, for the data folder of another node that the remedy names. */
    public Cli.Result attemptAt(Path data, String words, String... values) {
        return type("--data=" + data, words, values);
    }

    private Cli.Result type(String option, String words, String... values) {
        String command = command(words);
        assertThat(command).matches("(bin/)?pharos .*");
        Iterator<String> unused = List.of(values).iterator();
        List<String> typed = new ArrayList<>();
        for (MatchResult found : WORD.matcher(command).results().skip(1).toList()) {
            String word = found.group(found.group(1) == null ? 2 : 1);
            typed.add(word.matches("[A-Z:]+") && unused.hasNext() ? unused.next() : word);
        }
        unused.forEachRemaining(typed::add);
        if (!typed.contains("--data") && !typed.contains("--version")) {
            typed.add(option);
        }
        return Cli.run(typed.toArray(String[]::new));
    }
}
