package dev.pharos.testkit.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Installs what a client in another language needs, in the {@code target} folder of its module:
 * once, until a source or a lock file changes. Concurrent test processes take turns.
 */
final class Installation {
    private final Path folder;
    private final Path sources;
    private final String name;

    /**
     * Describes an installation.
     *
     * @param module folder below {@code testkit/clients}
     * @param sources the files that it depends on, below that folder
     */
    Installation(String module, String sources) {
        this(module, sources, Path.of(module, sources).normalize().getFileName().toString());
    }

    /** Describes one of several installations that have the same sources. */
    Installation(String module, String sources, String name) {
        this.folder = ClientWorkspace.clients().resolve(module);
        this.sources = folder.resolve(sources).normalize();
        this.name = name;
    }

    /** Installs; returns one line with the reason if that is not possible here. */
    @FunctionalInterface
    interface Work {
        Optional<String> run() throws IOException;
    }

    Path folder() {
        return folder;
    }

    /**
     * Runs the installation, unless it was done with the same sources. Thread: blocks meanwhile;
     * one at a time for each installation, as a file lock only excludes other processes.
     */
    Optional<String> once(Work work) throws IOException {
        Path target = Files.createDirectories(folder.resolve("target"));
        Path lock = target.resolve("." + name + ".lock");
        try (FileChannel channel =
                        FileChannel.open(
                                lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            Path stamp = target.resolve(name + ".installed");
            String content = content();
            if (Files.exists(stamp) && Files.readString(stamp).equals(content)) {
                return Optional.empty();
            }
            Files.deleteIfExists(stamp);
            Optional<String> failure = work.run();
            if (failure.isEmpty()) {
                Files.writeString(stamp, content);
            }
            return failure;
        }
    }

    /**
     * Runs a command in the module's folder. On failure, returns the command and its last line of
     * output.
     */
    Optional<String> run(List<String> command) throws IOException {
        Path log = folder.resolve("target").resolve(name + ".log");
        ProcessBuilder builder =
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().remove("PYTHONDONTWRITEBYTECODE"); // see SdkBuild.python
        if (exitCode(builder.start()) == 0) {
            return Optional.empty();
        }
        String last =
                Files.readString(log).lines().filter(line -> !line.isBlank()).toList().getLast();
        return Optional.of(String.join(" ", command) + ": " + last.strip());
    }

    /** Returns the output of a command; empty when it fails or is not installed. */
    static Optional<String> answer(List<String> command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            return exitCode(process) == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private String content() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(sources)) {
            for (Path file : files.filter(this::isSource).sorted().toList()) {
                all.append(folder.relativize(file)).append('\n').append(Files.readString(file));
            }
        }
        return all.toString();
    }

    private boolean isSource(Path file) {
        return !file.startsWith(folder.resolve("target")) && Files.isRegularFile(file);
    }

    private static int exitCode(Process process) {
        try {
            return process.waitFor();
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a process ran", interrupted);
        }
    }
}
