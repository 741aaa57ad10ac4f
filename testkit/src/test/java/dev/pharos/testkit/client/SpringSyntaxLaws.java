package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.server.text.SyntaxCheck;
import dev.pharos.testkit.cluster.Repetitions;
import dev.pharos.testkit.machine.JvmFlags;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/**
 * The syntax check accepts a text exactly if Spring Boot and Spring Cloud Alibaba load it. {@code
 * -Dseed=} repeats a failure, and {@code -Dcases=} searches longer.
 */
final class SpringSyntaxLaws {
    private static final Path SPRING = ClientWorkspace.clients().resolve("spring/target");
    private static final long FIRST_SEED = Long.getLong("seed", 1);
    private static final int CASES =
            Integer.getInteger(
                    "cases", Long.getLong("seed") == null ? Repetitions.of(1_000, 3_000) : 1);
    private static final String LOADED = "ok";

    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"yaml", "json", "xml", "properties"})
    void acceptsWhatSpringLoads(String type) throws Exception {
        List<String> texts =
                LongStream.range(FIRST_SEED, FIRST_SEED + CASES)
                        // The first values of Random hardly differ between neighbouring seeds.
                        .mapToObj(seed -> new Random(new SplittableRandom(seed).nextLong()))
                        .map(random -> new GeneratedTexts(random).next(type))
                        .toList();

        List<String> results = loadWithSpring(type, texts);

        List<String> differences = new ArrayList<>();
        for (int i = 0; i < CASES; i++) {
            Optional<SyntaxProblem> problem = SyntaxCheck.check(type, texts.get(i));
            if (problem.isEmpty() != results.get(i).equals(LOADED)
                    && problem.filter(SpringSyntaxLaws::isDroppedBySpring).isEmpty()) {
                differences.add(
                        "-Dseed=%d%n%s%nSpring: %s%nPharos: %s%n"
                                .formatted(FIRST_SEED + i, texts.get(i), results.get(i), problem));
            }
        }
        assertThat(differences.stream().limit(5)).as("of %d", differences.size()).isEmpty();
        assertThat(results.stream().filter(LOADED::equals).count())
                .as("texts that load; both results must be common")
                .isBetween(CASES / 10L, CASES - CASES / 10L);
    }

    /** The manual states this difference: Spring loads only the first value of a JSON text. */
    private static boolean isDroppedBySpring(SyntaxProblem problem) {
        return problem.reason().equals("unexpected text after the end of the JSON value");
    }

    @Test
    void usesTheSnakeYamlOfSpringBoot() throws Exception {
        Path own = Path.of(Yaml.class.getProtectionDomain().getCodeSource().getLocation().toURI());

        assertThat(SPRING.resolve("lib").resolve(own.getFileName())).exists();
    }

    private List<String> loadWithSpring(String type, List<String> texts) throws Exception {
        Path input = folder.resolve("texts");
        Path output = folder.resolve("results");
        Path log = folder.resolve("log");
        Files.write(input, texts.stream().map(text -> URLEncoder.encode(text, UTF_8)).toList());
        List<String> command = new ArrayList<>(JvmFlags.java("256m"));
        command.addAll(List.of("-cp", SPRING.resolve("classes") + ":" + SPRING + "/lib/*"));
        command.add("dev.pharos.client.driver.Driver");
        command.addAll(List.of(type, input.toString(), output.toString()));
        int status =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start()
                        .waitFor();
        assertThat(status).as(Files.readString(log)).isZero();
        return Files.readAllLines(output);
    }
}
