package dev.pharos.testkit.database;

import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A MariaDB server as a process of its own, on 127.0.0.1, with a port, a folder and a socket that
 * no other test uses. It can be killed, frozen, made read-only and started again with its data.
 *
 * <p>Its output goes to {@code mariadb.log} in its folder. If the environment variable {@code
 * PHAROS_TEST_MYSQLD} has the path of a {@code mysqld}, that MySQL server is started instead.
 */
public final class MariaDb implements DatabaseServer {
    private static final Duration READY = Duration.ofMinutes(1);
    private static final List<String> OPTIONS =
            List.of(
                    "--bind-address=127.0.0.1",
                    "--skip-name-resolve",
                    "--innodb-buffer-pool-size=64M",
                    // A commit survives the end of the process, but not that of the machine.
                    "--innodb-flush-log-at-trx-commit=2",
                    // Options that not all servers have.
                    "--loose-log-warnings=2",
                    "--loose-debug-no-sync",
                    "--loose-innodb-flush-method=nosync",
                    "--loose-mysqlx=OFF",
                    "--loose-skip-log-bin");

    private final Path folder;
    private final int port;
    private final List<String> program;
    private final List<String> options;
    private Process process;

    private MariaDb(List<String> program, Path folder, int port, List<String> options) {
        this.program = program;
        this.folder = folder;
        this.port = port;
        this.options = options;
        this.process = launch();
        Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
    }

    /**
     * Starts a server with one empty database {@code nacos}, and waits until it answers.
     *
     * @param folder for its data; earlier content is deleted
     * @param options further options of {@code mariadbd}
     */
    public static MariaDb start(Path folder, String... options) {
        Path home = Folders.emptied(folder).toAbsolutePath();
        MariaDbData.copyTo(home.resolve("data"));
        MariaDb server =
                launch(
                        home,
                        FreePorts.forNode(),
                        List.of(),
                        Stream.concat(Stream.of(MariaDbData.accountOption()), Stream.of(options))
                                .toArray(String[]::new));
        server.run("CREATE DATABASE nacos CHARACTER SET utf8mb4 COLLATE utf8mb4_bin");
        return server;
    }

    /** Starts a server on existing data. {@code prefix} has the words in front of its command. */
    static MariaDb launch(Path folder, int port, List<String> prefix, String... options) {
        List<String> program = new ArrayList<>(prefix);
        program.addAll(MariaDbData.server(folder.resolve("data")));
        return launch(program, folder, port, List.of(options));
    }

    /** Starts a server on existing data, with a command that names its data folder. */
    static MariaDb launch(List<String> program, Path folder, int port, List<String> options) {
        MariaDb server = new MariaDb(program, folder, port, options);
        server.awaitReady();
        return server;
    }

    /** Returns the file and the offset of the end of the binary log. */
    public List<String> logPosition() {
        return rows("", inOwnWords("SHOW MASTER STATUS")).getFirst();
    }

    /** Makes this server a replica, from a {@link #logPosition} of the source on. */
    public void replicateFrom(MariaDb source, List<String> position) {
        String change =
"""
CHANGE MASTER TO master_host = '127.0.0.1', master_port = %d,
  master_user = '%s', master_password = '%s', master_connect_retry = 1,
  master_log_file = '%s', master_log_pos = %s;
START SLAVE
"""
                        .formatted(source.port, USER, PASSWORD, position.get(0), position.get(1));
        run(inOwnWords(change));
    }

    /** Returns the privilege with which an account sees whether the server replicates. */
    public String replicationPrivilege() {
        return rows("", "SELECT VERSION()").getFirst().getFirst().contains("MariaDB")
                ? "SLAVE MONITOR"
                : "REPLICATION CLIENT";
    }

    public void stopReplication() {
        run(inOwnWords("STOP SLAVE"));
    }

    @Override
    public void promote() {
        run(inOwnWords("STOP SLAVE; RESET SLAVE ALL; SET GLOBAL read_only = 0"));
    }

    /** Returns a statement in the words of the server: MySQL 8.4 has renamed masters and slaves. */
    private String inOwnWords(String statement) {
        String version = rows("", "SELECT VERSION()").getFirst().getFirst();
        return version.contains("MariaDB") || version.startsWith("5.") || version.startsWith("8.0")
                ? statement
                : statement
                        .replace("SHOW MASTER STATUS", "SHOW BINARY LOG STATUS")
                        .replace("CHANGE MASTER TO", "CHANGE REPLICATION SOURCE TO")
                        .replace("master_host", "get_source_public_key = 1, source_host")
                        .replace("master_", "source_")
                        .replace("SLAVE", "REPLICA");
    }

    /** Shuts the server down. */
    void stop() {
        process.destroy();
        process.onExit().join();
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public String url(String database) {
        return "jdbc:mysql://127.0.0.1:"
                + port
                + "/"
                + database
                + "?characterEncoding=utf8&connectTimeout=1000&socketTimeout=3000"
                + "&autoReconnect=true";
    }

    @Override
    public Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:"
                        + port
                        + "/"
                        + database
                        + "?allowMultiQueries=true&allowPublicKeyRetrieval=true",
                USER,
                PASSWORD);
    }

    @Override
    public void readOnly(boolean wanted) {
        run("SET GLOBAL read_only = " + (wanted ? 1 : 0));
    }

    @Override
    public void kill() {
        process.destroyForcibly();
        try {
            process.waitFor();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void freeze() {
        Signals.freeze(process.pid());
    }

    @Override
    public void thaw() {
        Signals.send("-CONT", process.pid());
    }

    @Override
    public Path dataFolder() {
        return folder.resolve("data");
    }

    @Override
    public void restart() {
        process = launch();
        awaitReady();
    }

    @Override
    public void close() {
        kill();
    }

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.MYSQL;
    }

    @Override
    public void recreate(String database) {
        run(
                "DROP DATABASE IF EXISTS %1$s; CREATE DATABASE %1$s CHARACTER SET utf8mb4"
                        .formatted(database));
    }

    private Process launch() {
        List<String> command = new ArrayList<>(program);
        command.addAll(OPTIONS);
        command.add("--port=" + port);
        command.add("--socket=" + folder.resolve("socket"));
        command.add("--pid-file=" + folder.resolve("pid"));
        command.addAll(options);
        try {
            return new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(
                                    folder.resolve("mariadb.log").toFile()))
                    .start();
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "cannot start mariadbd (package mariadb-server-core)", failure);
        }
    }

    private void awaitReady() {
        Awaitility.await("MariaDB")
                .pollInterval(Duration.ofMillis(50))
                .atMost(READY)
                .until(this::answers);
    }

    private boolean answers() throws IOException {
        if (!process.isAlive()) {
            throw new IllegalStateException(Files.readString(folder.resolve("mariadb.log")));
        }
        try (Connection connection = connect("")) {
            return connection.isValid(1);
        } catch (SQLException _) { // not yet
            return false;
        }
    }
}
