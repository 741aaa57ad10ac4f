package dev.pharos.bench.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * MariaDB server on 127.0.0.1 with the tables of Nacos in the database {@code nacos}. Apart from
 * the number of connections its settings are the defaults, so each commit is flushed to the disk.
 */
public record MariaDbServer(BenchmarkServers.Launch launch, int port) implements AutoCloseable {
    static final String USER = "bench";
    static final String PASSWORD = "bench-password";

    private static final int CONNECTIONS_MAX = 600;

    /**
     * Creates a server in a new folder and starts it.
     *
     * @param schema script that creates the tables
     */
    public static MariaDbServer start(Path folder, Path schema) throws Exception {
        Files.createDirectories(folder);
        String data = "--datadir=" + folder.resolve("data");
        String user = "--user=" + System.getProperty("user.name");
        // In a shared folder, other servers delete these files when they start.
        String temporary = "--tmpdir=" + Files.createDirectories(folder.resolve("tmp"));
        Path account = folder.resolve("account.sql");
        Files.writeString(
                account,
                """
                FLUSH PRIVILEGES;
                CREATE DATABASE nacos CHARACTER SET utf8mb4;
                CREATE USER '%1$s'@'%%' IDENTIFIED BY '%2$s';
                GRANT ALL ON *.* TO '%1$s'@'%%';
                """
                        .formatted(USER, PASSWORD));
        Path installed = folder.resolve("install.log");
        BenchmarkServers.Launch install =
                BenchmarkServers.Launch.of(
                        new ProcessBuilder(
                                "mariadb-install-db",
                                "--no-defaults",
                                user,
                                data,
                                temporary,
                                "--auth-root-authentication-method=normal",
                                "--skip-test-db",
                                "--extra-file=" + account),
                        installed);
        if (install.process().waitFor() != 0) {
            throw new IOException(Files.readString(installed));
        }
        int port = BenchmarkServers.freePort();
        BenchmarkServers.Launch launch =
                BenchmarkServers.Launch.of(
                        new ProcessBuilder(
                                "mariadbd",
                                "--no-defaults",
                                user,
                                data,
                                temporary,
                                "--bind-address=127.0.0.1",
                                "--skip-name-resolve",
                                "--max-connections=" + CONNECTIONS_MAX,
                                "--port=" + port,
                                "--socket=" + folder.resolve("socket"),
                                "--pid-file=" + folder.resolve("pid")),
                        folder.resolve("mariadb.log"));
        MariaDbServer server = new MariaDbServer(launch, port);
        Runtime.getRuntime().addShutdownHook(new Thread(launch::end));
        launch.millisUntil(server::answers);
        server.run(Files.readString(schema));
        return server;
    }

    private boolean answers() {
        try (Connection connection = connect()) {
            return connection.isValid(1);
        } catch (SQLException _) { // not yet
            return false;
        }
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:mariadb://127.0.0.1:" + port + "/nacos?allowMultiQueries=true",
                USER,
                PASSWORD);
    }

    /** Runs statements, separated by semicolons. */
    public void run(String sql) throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the settings of a node that stores its configurations here. */
    public List<String> nodeSettings() {
        return List.of(
                "--set",
                "spring.sql.init.platform=mysql",
                "--set",
                "db.num=1",
                "--set",
                "db.url.0=jdbc:mysql://127.0.0.1:" + port + "/nacos?characterEncoding=utf8",
                "--set",
                "db.user=" + USER,
                "--set",
                "db.password=" + PASSWORD);
    }

    /** Returns the number of statements that clients have sent since the start. */
    public long statements() throws SQLException {
        try (Connection connection = connect();
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Questions'")) {
            found.next();
            return found.getLong(2);
        }
    }

    @Override
    public void close() {
        launch.end();
    }
}
