package dev.pharos.testkit.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.testkit.machine.JvmFlags;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** An unpacked distribution, and calls of its scripts. */
record UnpackedDistribution(Path folder) {
    static final int TIMEOUT_SECONDS = 600;

    /** Exit status of a script, and its output on both streams. */
    record ProcessResult(int status, String text) {
        /** Returns the last line of the output. */
        String line() {
            return text.lines().reduce((_, last) -> last).orElse("");
        }
    }

    /**
     * Unpacks the distribution that the build has made into a folder, and deletes its earlier
     * content. Adds the class caches, as {@code ./pharos package} does.
     */
    static UnpackedDistribution into(Path folder) throws IOException, InterruptedException {
        UnpackedDistribution home = withoutCache(folder);
        for (Path cache : DistributionCaches.files()) {
            Files.createLink(home.folder.resolve("lib").resolve(cache.getFileName()), cache);
        }
        return home;
    }

    /** Like {@link #into}, without the class caches. */
    static UnpackedDistribution withoutCache(Path folder) throws IOException, InterruptedException {
        delete(folder);
        Files.createDirectories(folder);
        ProcessResult result = run(folder, Map.of(), "tar", "-xzf", packed().toString());
        if (result.status() != 0) {
            throw new IOException(result.text());
        }
        try (Stream<Path> inside = Files.list(folder)) {
            return new UnpackedDistribution(inside.findFirst().orElseThrow());
        }
    }

    /** Returns the process id of the node that runs in this home folder. */
    static long pid(Path home) throws IOException {
        String text = Files.readString(home.resolve("data/pharos.lock"));
        return Long.parseLong(text.substring("pid ".length(), text.indexOf(',')));
    }

    /** Deletes the data and the logs. */
    void deleteData() throws IOException {
        delete(folder.resolve("data"));
        delete(folder.resolve("logs"));
    }

    /** Runs {@code sh SCRIPT WORD...} in the bin folder. */
    ProcessResult script(Map<String, String> variables, String... words)
            throws IOException, InterruptedException {
        String[] command = Stream.concat(Stream.of("sh"), Stream.of(words)).toArray(String[]::new);
        return run(folder.resolve("bin"), variables, command);
    }

    static ProcessResult run(Path folder, Map<String, String> variables, String... words)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(words).directory(folder.toFile());
        builder.environment().keySet().retainAll(List.of("PATH", "HOME"));
        builder.environment().put("PHAROS_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("PHAROS_JAVA_OPTS", JvmFlags.shortLived());
        builder.environment().put("PHAROS_REGISTRY_ALLOWED_NETWORKS", AllowedNetworks.LOOPBACK);
        builder.environment().put("PHAROS_WEBHOOKS_ALLOWED_NETWORKS", AllowedNetworks.LOOPBACK);
        builder.environment().putAll(variables);
        Path output = Files.createTempFile("output", ".txt");
        Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
        if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
        ProcessResult result =
                new ProcessResult(process.waitFor(), Files.readString(output, UTF_8).strip());
        Files.delete(output);
        return result;
    }

    /** Returns the archive that the build has made. */
    static Path packed() throws IOException {
        Path made = Repository.top().resolve("distribution/target");
        try (Stream<Path> files = Files.list(Files.createDirectories(made))) {
            return files.filter(file -> file.toString().endsWith(".tar.gz"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow(
                            () ->
                                    new IOException(
                                            "no distribution in "
                                                    + made
                                                    + "; run ./mvnw package -DskipTests"));
        }
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> inside = Files.walk(folder)) {
                for (Path path : inside.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(path);
                }
            }
        }
    }
}
