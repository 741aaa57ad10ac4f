package dev.pharos.testkit.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ahead-of-time cache (JEP 483) of the classes of a Java program that tests start many times, with
 * which it needs half the CPU time. It only fits the classpath that it was recorded with.
 *
 * <p>Thread: any; the first call blocks while the cache is recorded.
 */
public final class AotCache {
    private static final String QUIET = "-Xlog:aot*=off,cds*=off";

    private final Path folder;
    private final Supplier<List<Path>> inputs;
    private final Recording recording;
    private @Nullable List<String> flags;

    /** A typical run of the program. */
    @FunctionalInterface
    public interface Recording {
        /** Runs the program with these JVM flags until it has ended; the folder is empty. */
        void run(Path folder, List<String> flags) throws Exception;
    }

    /**
     * Describes a cache.
     *
     * @param inputs the jars of the program. Later test runs use the cache until a jar changes.
     */
    public AotCache(String name, Supplier<List<Path>> inputs, Recording recording) {
        this.folder = Path.of("target", "class-caches", name).toAbsolutePath();
        this.inputs = inputs;
        this.recording = recording;
    }

    /** Returns the JVM flags that use the cache; none if it could not be recorded. */
    public synchronized List<String> flags() {
        if (flags == null) {
            try {
                flags = List.of(QUIET, "-XX:AOTCache=" + cache());
            } catch (Exception | AssertionError failure) {
                // Only slower: tests that need no database also run on a machine without one.
                System.err.println("no class cache in " + folder + ": " + failure);
                flags = List.of();
            }
        }
        return flags;
    }

    private Path cache() throws Exception {
        Path cache = folder.resolve("classes.aot");
        // The JVM accepts a cache only for jars with the recorded sizes and times.
        var key = new StringBuilder(JvmFlags.shortLived());
        for (Path jar : inputs.get()) {
            key.append(
                    "%n%s %d %d"
                            .formatted(jar, jar.toFile().length(), jar.toFile().lastModified()));
        }
        CacheFolder.update(folder, key.toString(), () -> record(cache));
        return cache;
    }

    private void record(Path cache) throws Exception {
        // With profiles of methods, each JVM would compile them at its start.
        recording.run(
                folder, List.of(QUIET, "-XX:AOTCacheOutput=" + cache, "-XX:-AOTRecordTraining"));
        if (!Files.exists(cache)) {
            throw new IOException("the JVM has written none");
        }
    }
}
