package dev.pharos.testkit.database;

import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Signals;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A PostgreSQL server with its own port and data. Its output goes to {@code postgresql.log} in the
 * folder of the test.
 */
public final class PostgreSql implements DatabaseServer {
    private static final Duration READY = Duration.ofMinutes(1);
    private static final List<String> OPTIONS =
            List.of(
                    "--listen_addresses=127.0.0.1",
                    "--unix_socket_directories=",
                    "--shared_buffers=32MB",
                    "--dynamic_shared_memory_type=mmap",
                    // A commit survives the end of the process, but not a crash of the machine.
                    "--fsync=off");

    private final Path home = PostgreSqlPrograms.newHome();
    private final int port = FreePorts.forNode();
    private final Path log;
    private final List<String> options;
    private Optional<Process> process = Optional.empty();

    private PostgreSql(Path folder, List<String> options) {
        this.log = Folders.emptied(folder).toAbsolutePath().resolve("postgresql.log");
        this.options = options;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /**
     * Starts a server with one empty database {@code nacos}, and with further options of {@code
     * postgres}.
     */
    public static PostgreSql start(Path folder, String... options) {
        PostgreSql server = new PostgreSql(folder, List.of(options));
        server.runProgram(
                "initdb",
                "--no-sync",
                "--encoding=UTF8",
                "--auth=scram-sha-256",
                "--username=" + USER,
                "--pwfile=" + server.addFile("password", PASSWORD),
                "--pgdata=" + server.dataFolder());
        server.restart();
        server.recreate("nacos");
        return server;
    }

    /**
     * Starts a server that also accepts clients from a test network, in which it has this address.
     */
    public static PostgreSql startInNetwork(Path folder, String address) {
        PostgreSql server = start(folder, "--listen_addresses=127.0.0.1," + address);
        server.acceptClients("samenet scram-sha-256");
        return server;
    }

    /**
     * Starts a server that asks for no password. This saves CPU time if a test opens thousands of
     * connections.
     */
    public static PostgreSql startWithoutPasswords(Path folder) {
        PostgreSql server = start(folder);
        server.acceptClients("127.0.0.1/32 trust");
        return server;
    }

    private void acceptClients(String addressAndMethod) {
        addFile("data/pg_hba.conf", "host all all " + addressAndMethod + "\n");
        run("SELECT pg_reload_conf()");
    }

    /** Starts a streaming replica of this server. */
    public PostgreSql startReplica(Path folder) {
        PostgreSql replica = new PostgreSql(folder, options);
        replica.runProgram(
                "pg_basebackup",
                "--no-sync",
                "--checkpoint=fast",
                "--write-recovery-conf",
                "--port=" + port,
                "--pgdata=" + replica.dataFolder());
        replica.restart();
        return replica;
    }

    /** Writes a file that the server and its programs can use, and returns its path. */
    public Path addFile(String name, String text) {
        return PostgreSqlPrograms.write(home.resolve(name), text);
    }

    /** Runs a program of PostgreSQL with the account {@link #USER}, and requires success. */
    public void runProgram(String program, String... arguments) {
        if (launch(program, List.of(arguments)).onExit().join().exitValue() != 0) {
            throw new IllegalStateException(PostgreSqlPrograms.read(log));
        }
    }

    private Process launch(String program, List<String> arguments) {
        return PostgreSqlPrograms.start(
                home,
                log,
                Stream.concat(Stream.of(PostgreSqlPrograms.path(program)), arguments.stream())
                        .toList());
    }

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.POSTGRESQL;
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public String url(String database) {
        return "jdbc:postgresql://127.0.0.1:"
                + port
                + "/"
                + database
                + "?tcpKeepAlive=true&reWriteBatchedInserts=true&ApplicationName=nacos_java";
    }

    @Override
    public Connection connect(String database) throws SQLException {
        // The test itself may write to a read-only server, as an administrator of MySQL may.
        return DriverManager.getConnection(
                url(database.isEmpty() ? "postgres" : database)
                        + "&ApplicationName=test&options=--default_transaction_read_only=off",
                USER,
                PASSWORD);
    }

    @Override
    public void recreate(String database) {
        run("DROP DATABASE IF EXISTS " + database + " WITH (FORCE)");
        run("CREATE DATABASE " + database);
    }

    /** Changes a setting of the running server, and waits until new sessions have it. */
    public void set(String name, String value) {
        String query = "SELECT pg_conf_load_time()";
        List<List<String>> before = rows("", query);
        run("ALTER SYSTEM SET " + name + " = '" + value + "'");
        run("SELECT pg_reload_conf()");
        Awaitility.await(name)
                .atMost(READY)
                .until(() -> rows("", query), seen -> !seen.equals(before));
    }

    @Override
    public void readOnly(boolean wanted) {
        set("default_transaction_read_only", String.valueOf(wanted));
    }

    @Override
    public void promote() {
        run("SELECT pg_promote()");
    }

    @Override
    public void kill() {
        freeze();
        Signals.trySend("-KILL", pids());
        process.ifPresent(one -> one.onExit().join());
    }

    @Override
    public void freeze() {
        Signals.freeze(pids());
        Signals.freeze(pids()); // The first signal may have missed a session that had just started.
    }

    @Override
    public void thaw() {
        Signals.trySend("-CONT", pids());
    }

    /** Returns all processes of the server. The process of a session can end at any time. */
    private long[] pids() {
        return process.filter(Process::isAlive).stream()
                .flatMap(one -> Stream.concat(one.children(), Stream.of(one.toHandle())))
                .mapToLong(ProcessHandle::pid)
                .toArray();
    }

    @Override
    public Path dataFolder() {
        return home.resolve("data");
    }

    @Override
    public void restart() {
        launchServer();
        Awaitility.await("PostgreSQL")
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(50))
                .atMost(READY)
                .until(this::answers);
    }

    private void launchServer() {
        List<String> arguments =
                new ArrayList<>(List.of("-D", dataFolder().toString(), "--port=" + port));
        arguments.addAll(OPTIONS);
        arguments.addAll(options);
        process = Optional.of(launch("postgres", arguments));
    }

    private boolean answers() {
        if (!process.orElseThrow().isAlive()) {
            String output = PostgreSqlPrograms.read(log);
            // A killed session can still hold the shared memory for a moment.
            if (!output.contains("is still in use")) {
                throw new IllegalStateException(output);
            }
            launchServer();
        }
        try (Connection connection = connect("")) {
            return connection.isValid(1);
        } catch (SQLException _) {
            return false;
        }
    }

    /**
     * Stops the server and deletes its data. Unlike SIGKILL, SIGQUIT lets it free its shared
     * memory.
     */
    @Override
    public synchronized void close() {
        thaw();
        Signals.trySend("-QUIT", pids());
        process.ifPresent(one -> one.onExit().join());
        PostgreSqlPrograms.delete(home);
    }
}
