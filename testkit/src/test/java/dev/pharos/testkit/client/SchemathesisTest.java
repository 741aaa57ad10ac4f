package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.pharos.testkit.cluster.IsolatedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends a node the requests that Schemathesis derives from its OpenAPI document: none may get a
 * 500, end the node or leave an error in its log. {@code -Dseed=} and {@code -Dcases=} (for each
 * operation) change the search, and {@code -Doperation=} selects by a part of the path.
 */
@Tag("all")
final class SchemathesisTest {
    /** A line with the level ERROR, or of a stack trace. */
    private static final Pattern UNEXPECTED = Pattern.compile("^\\S+ \\S+ ERROR |^\\s+at \\S+\\(");

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void answersNoRequestWith500() throws Exception {
        assumeThat(IsolatedNode.possible()).as("a network namespace can be created").isTrue();
        assumeThat(SdkBuild.schemathesis().missing()).as("Schemathesis is installed").isEmpty();
        Path folder = Path.of("target", "schemathesis").toAbsolutePath();
        try (IsolatedNode node =
                IsolatedNode.start(
                        folder,
                        "--set=nacos.core.auth.enabled=true",
                        "--set=pharos.auth.first-admin=false",
                        "--set=nacos.prometheus.metrics.enabled=true")) {
            Path report = folder.resolve("schemathesis.log");
            int status = run(node, report);
            SoftAssertions all = new SoftAssertions();
            all.assertThat(node.process().isRunning()).as("the node still runs").isTrue();
            node.process().stop(); // writes the queued lines
            all.assertThat(status).as("%s:%n%s", report, Files.readString(report)).isZero();
            all.assertThat(unexpectedLines(folder)).as("errors in %s", folder).isEmpty();
            all.assertAll();
        }
    }

    private static int run(IsolatedNode node, Path report)
            throws IOException, InterruptedException {
        SdkBuild python = SdkBuild.schemathesis();
        List<String> command = new ArrayList<>(node.inside());
        command.addAll(
                List.of(
                        python.file("target/schemathesis-4/bin/python"),
                        "-B",
                        "-m",
                        "pytest",
                        "--quiet",
                        "--tb=short",
                        "-p",
                        "no:cacheprovider",
                        "-k",
                        System.getProperty("operation", ""),
                        python.file("no_server_error.py")));
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(node.process().folder().toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(report.toFile());
        builder.environment().put("NODE", node.process().address());
        builder.environment().put("SEED", System.getProperty("seed", "1"));
        builder.environment().put("CASES", System.getProperty("cases", "20"));
        builder.environment().put("PYTHONHASHSEED", "0");
        Process pytest = builder.start();
        try {
            return pytest.waitFor();
        } finally {
            pytest.destroyForcibly();
        }
    }

    private static List<String> unexpectedLines(Path folder) throws IOException {
        List<Path> logs = new ArrayList<>(List.of(folder.resolve("node.log")));
        try (Stream<Path> files = Files.list(folder.resolve("data/logs"))) {
            files.filter(Files::isRegularFile).forEach(logs::add);
        }
        assertThat(logs).as("log files").hasSizeGreaterThan(1);
        List<String> lines = new ArrayList<>();
        for (Path log : logs) {
            try (Stream<String> all = Files.lines(log, StandardCharsets.ISO_8859_1)) {
                all.filter(UNEXPECTED.asPredicate())
                        .limit(20)
                        .forEach(line -> lines.add(log.getFileName() + ": " + line));
            }
        }
        return lines;
    }
}
