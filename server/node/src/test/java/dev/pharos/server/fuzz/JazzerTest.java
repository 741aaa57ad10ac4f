package dev.pharos.server.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.fixtures.Parser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Checks the law of {@link Parser} with Jazzer, which keeps the inputs that reach new code. Each
 * parser gets a process, and a new folder in {@code target/jazzer} with the log and a failing
 * input. {@code -Dparser=} selects by name, {@code -Dseed=} and {@code -Dcases=} change the search.
 *
 * <p>One process runs on each core.
 */
@Tag("all")
@Execution(ExecutionMode.CONCURRENT)
final class JazzerTest {
    private static final long SEED = Long.getLong("seed", 1);
    private static final int CASES = Integer.getInteger("cases", 30_000);

    /**
     * Bounds the search together with the count. A limit of wall time would end it before its first
     * case on a busy machine.
     */
    private static final int HANG_SECONDS = 120;

    private final Semaphore cores = new Semaphore(Runtime.getRuntime().availableProcessors());

    @TestFactory
    Stream<DynamicTest> findsNoInputThatBreaksTheLaw(@TempDir Path folder) throws IOException {
        return DynamicTest.stream(
                Parsers.selected(folder), Parsers.Entry::name, this::fuzzOnAFreeCore);
    }

    private void fuzzOnAFreeCore(Parsers.Entry entry) throws IOException, InterruptedException {
        cores.acquire();
        try {
            fuzz(entry);
        } finally {
            cores.release();
        }
    }

    private static void fuzz(Parsers.Entry entry) throws IOException, InterruptedException {
        Parser parser = entry.parser();
        Path all = Files.createDirectories(Path.of("target", "jazzer").toAbsolutePath());
        Path folder = Files.createTempDirectory(all, parser + "-");
        Path corpus = Files.createDirectory(folder.resolve("corpus"));
        for (int i = 0; i < parser.samples().size(); i++) {
            Files.write(corpus.resolve("sample-" + i), parser.samples().get(i));
        }
        Path log = folder.resolve("jazzer.log");
        Process jazzer =
                new ProcessBuilder(command(entry, corpus))
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            int status = jazzer.waitFor();
            String output = Files.readString(log, ISO_8859_1);
            String finding = output.substring(Math.max(0, output.indexOf("== Java Exception")));
            assertThat(status).as("%s:%n%s", log, finding).isZero();
            assertThat(output)
                    .as("all cases have run, guided by coverage")
                    .containsPattern("#" + CASES + "\\s+DONE +cov: [1-9]");
        } finally {
            jazzer.destroyForcibly();
        }
    }

    private static List<String> command(Parsers.Entry entry, Path corpus) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx768m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+EnableDynamicAgentLoading",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-Dgroup=" + entry.group(),
                "-Dparser=" + entry.name(),
                "-cp",
                System.getProperty("java.class.path"),
                "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + JazzerTarget.class.getName(),
                "--instrumentation_includes=dev.pharos.**",
                "--custom_hook_includes=dev.pharos.**",
                // A search for names takes a regular expression on purpose.
                "--disabled_hooks=com.code_intelligence.jazzer.sanitizers.RegexInjection",
                "-seed=" + SEED,
                "-runs=" + CASES,
                "-timeout=" + HANG_SECONDS,
                corpus.toString());
    }
}
