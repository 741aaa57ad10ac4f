package dev.pharos.testkit.database;

import dev.pharos.server.files.FileUtils;
import dev.pharos.testkit.machine.Tools;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds and runs the programs of PostgreSQL. {@code PHAROS_TEST_POSTGRESQL} can name their folder.
 *
 * <p>These programs refuse to run as root. For root, they run as the user {@code nobody}, who may
 * not be able to reach the folder of a test. So they work in their own temporary folders.
 */
public final class PostgreSqlPrograms {
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private PostgreSqlPrograms() {}

    /**
     * Returns the folder with the server and its tools. Debian does not put this folder on the
     * PATH.
     */
    public static Optional<Path> folder() {
        String chosen = System.getenv("PHAROS_TEST_POSTGRESQL");
        File[] debian =
                Objects.requireNonNullElse(
                        new File("/usr/lib/postgresql").listFiles(), new File[0]);
        Stream<String> usual =
                Stream.concat(
                        Stream.of(
                                System.getenv()
                                        .getOrDefault("PATH", "")
                                        .split(File.pathSeparator, -1)),
                        Stream.of(debian)
                                .sorted(Comparator.reverseOrder())
                                .map(version -> version + "/bin"));
        return (chosen == null ? usual : Stream.of(chosen))
                .map(Path::of)
                .filter(
                        one ->
                                Files.isExecutable(one.resolve("initdb"))
                                        && Files.isExecutable(one.resolve("pg_basebackup")))
                .findFirst();
    }

    /** Returns the path of a program such as {@code pg_dump}. */
    public static String path(String program) {
        return folder().orElseThrow(() -> Tools.missing("PostgreSQL is not installed"))
                .resolve(program)
                .toString();
    }

    /** Creates a temporary folder that the programs own. The caller must delete it. */
    static Path newHome() {
        try {
            return own(Files.createTempDirectory("pharos-postgresql"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Writes a file that only the programs can read. */
    static Path write(Path file, String text) {
        try {
            return own(
                    Files.setPosixFilePermissions(
                            Files.writeString(file, text),
                            PosixFilePermissions.fromString("rw-------")));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static Path own(Path path) throws IOException {
        return IS_ROOT
                ? Files.setOwner(
                        path,
                        path.getFileSystem()
                                .getUserPrincipalLookupService()
                                .lookupPrincipalByName("nobody"))
                : path;
    }

    /** Returns the words in front of a command that must not run as root. */
    static List<String> unprivileged() {
        return IS_ROOT
                ? List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups")
                : List.of();
    }

    /** Starts a program, and appends its output to the log. */
    static Process start(Path home, Path log, List<String> command) {
        List<String> words = new ArrayList<>(unprivileged());
        words.addAll(command);
        ProcessBuilder builder =
                new ProcessBuilder(words)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment()
                .putAll(
                        Map.of(
                                "HOME",
                                home.toString(),
                                "LC_ALL",
                                "C",
                                "PGHOST",
                                "127.0.0.1",
                                "PGUSER",
                                DatabaseServer.USER,
                                "PGPASSWORD",
                                DatabaseServer.PASSWORD));
        try {
            return builder.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(words.toString(), failure);
        }
    }

    static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static void delete(Path home) {
        try {
            FileUtils.delete(home);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
