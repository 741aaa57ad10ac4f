package dev.pharos.testkit.database;

import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Data folder of a new database server. Creating one takes seconds, so the first test that needs
 * one creates it, and the others copy it.
 */
final class MariaDbData {
    /** Command of a MySQL server that replaces MariaDB; blanks separate its words. */
    private static final String MYSQLD = System.getenv().getOrDefault("PHAROS_TEST_MYSQLD", "");

    private static final Path HOME =
            Path.of(
                            "target",
                            MYSQLD.isBlank()
                                    ? "mariadb"
                                    : "mysql-" + Integer.toHexString(MYSQLD.hashCode()))
                    .toAbsolutePath();
    private static final Path MADE = HOME.resolve("made");

    /** The statements that create the account of the tests. */
    static final String ACCOUNT =
            """
                CREATE USER IF NOT EXISTS '%1$s'@'%%' IDENTIFIED BY '%2$s';
                GRANT ALL ON *.* TO '%1$s'@'%%' WITH GRANT OPTION;
                """
                    .formatted(MariaDb.USER, MariaDb.PASSWORD);

    private MariaDbData() {}

    /** Returns the command of the server, without options for its network. */
    static List<String> server(Path data) {
        return command(MYSQLD.isBlank() ? "mariadbd" : MYSQLD, data);
    }

    static List<String> command(String program, Path data) {
        List<String> words = new ArrayList<>(List.of(program.strip().split(" +")));
        words.add(1, "--no-defaults");
        words.add("--user=" + System.getProperty("user.name"));
        words.add("--datadir=" + data);
        words.add("--tmpdir=" + data); // in a shared one, a server that starts deletes others'
        words.add("--loose-innodb-log-file-size=16M"); // loose: not all servers know it
        return words;
    }

    /** Returns the option with which a server creates the account of the tests. */
    static String accountOption() {
        return "--init-file=" + HOME.resolve("account.sql");
    }

    /** Copies a new data folder; creates the original if there is none yet. */
    static synchronized void copyTo(Path target) {
        if (MYSQLD.isBlank()) {
            Tools.require("mariadbd");
        }
        try {
            Files.createDirectories(HOME);
            try (FileChannel lock =
                            FileChannel.open(
                                    HOME.resolve("lock"),
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE);
                    var _ = lock.lock()) { // other test processes share the folder
                if (!Files.exists(MADE)) {
                    make();
                    Files.createFile(MADE);
                }
            }
            copy(HOME.resolve("data"), target);
        } catch (IOException failure) {
            throw new UncheckedIOException("data folder for MariaDB", failure);
        }
    }

    private static void make() throws IOException {
        Path data = Folders.emptied(HOME.resolve("data"));
        Files.writeString(HOME.resolve("account.sql"), ACCOUNT);
        // mariadb-install-db fails in a folder whose path has a blank.
        Path temporary = Files.createTempDirectory("pharos-database");
        Path home = Files.createSymbolicLink(temporary.resolve("home"), HOME);
        try {
            install(home.resolve("data"));
        } finally {
            Files.delete(home);
            Files.delete(temporary);
        }
        Files.deleteIfExists(
                data.resolve("auto.cnf")); // id of the server, which copies must not share
    }

    private static void install(Path data) throws IOException {
        List<String> command;
        if (MYSQLD.isBlank()) {
            command = command("mariadb-install-db", data);
            command.add("--auth-root-authentication-method=normal");
            command.add("--skip-test-db");
        } else {
            command = server(data);
            command.add("--initialize-insecure");
        }
        Path output = HOME.resolve("install.log");
        Process install =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        if (install.onExit().join().exitValue() != 0) {
            throw new IOException(Files.readString(output));
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path path : all.toList()) {
                Files.copy(path, to.resolve(from.relativize(path).toString()));
            }
        }
    }
}
