package dev.pharos.testkit.cluster;

import dev.pharos.testkit.machine.Folders;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ahead-of-time cache (JEP 483) of the classes that nodes use, with which they need half the CPU
 * time. The first test that starts one waits until the cache is recorded.
 */
final class AotCache {
    private static final Path FOLDER = Path.of("target", "cache").toAbsolutePath();
    private static final String CLASSPATH = ServerBuild.current().classpath();
    private static final List<String> QUIET = List.of("-Xlog:aot*=off", "-Xlog:cds*=off");

    private static final List<String> FLAGS = make();

    private AotCache() {}

    /** Returns the JVM flags for the build under test, with its classpath. */
    static List<String> flags() {
        return FLAGS;
    }

    private static List<String> make() {
        try {
            return record().orElse(List.of("-cp", CLASSPATH));
        } catch (IOException | RuntimeException failure) {
            // Only slower: tests that need no database also run on a machine without one.
            System.err.println(
                    "nodes start without a class cache (see " + FOLDER + "): " + failure);
            return List.of("-cp", CLASSPATH);
        }
    }

    /** The JVM cannot record folders of classes, with which an editor runs tests. */
    private static Optional<List<String>> record() throws IOException {
        if (!Arrays.stream(CLASSPATH.split(File.pathSeparator)).allMatch(e -> e.endsWith(".jar"))) {
            return Optional.empty();
        }
        // The cache of another build cannot be read.
        Path cache = Folders.emptied(FOLDER).resolve("node.aot");
        List<String> recording = new ArrayList<>(with("-XX:AOTCacheOutput=" + cache));
        // With profiles of methods, each JVM would compile them at its start.
        recording.add("-XX:-AOTRecordTraining");
        new TypicalRun(FOLDER).run(recording);
        return Files.exists(cache) ? Optional.of(with("-XX:AOTCache=" + cache)) : Optional.empty();
    }

    private static List<String> with(String flag) {
        return Stream.concat(QUIET.stream(), Stream.of(flag, "-cp", CLASSPATH)).toList();
    }
}
