package dev.pharos.testkit.database;

import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Three MySQL servers that form a replication group with one primary, on 127.0.0.1.
 *
 * <p>As in MySQL's manual, a server does not join the group when it starts. So a restarted member
 * accepts writes that the group never gets, until {@link #rejoin} is called.
 */
public final class MysqlGroup implements AutoCloseable {
    private static final int SIZE = 3;
    private static final String PROGRAM = "mysqld-8.4";
    private static final String GROUP_NAME = "6f0b7a1e-0000-4000-8000-000000000001";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<Integer> groupPorts =
            Stream.generate(FreePorts::forNode).limit(SIZE).toList();
    private final List<MariaDb> members = new ArrayList<>();

    private MysqlGroup() {}

    /**
     * Starts the members, and waits until all are online. They have no database yet.
     *
     * @param folder for their data; earlier content is deleted
     * @param options further options of {@code mysqld}
     */
    public static MysqlGroup start(Path folder, String... options) {
        Tools.require(PROGRAM);
        Path home = Folders.emptied(folder).toAbsolutePath();
        MysqlGroup group = new MysqlGroup();
        try {
            for (int i = 0; i < SIZE; i++) {
                group.members.add(group.launch(home.resolve("member" + i), i, options));
            }
            group.members
                    .getFirst()
                    .run(
                            "SET GLOBAL group_replication_bootstrap_group = ON;"
                                    + " START GROUP_REPLICATION;"
                                    + " SET GLOBAL group_replication_bootstrap_group = OFF");
            group.rejoin();
            return group;
        } catch (RuntimeException failure) {
            group.close();
            throw failure;
        }
    }

    private MariaDb launch(Path folder, int member, String... further) {
        List<String> program = MariaDbData.command(PROGRAM, folder.resolve("data"));
        initialize(folder, program);
        String seeds =
                groupPorts.stream()
                        .map(port -> "127.0.0.1:" + port)
                        .collect(Collectors.joining(","));
        List<String> options =
                new ArrayList<>(
                        List.of(
                                "--server-id=" + (member + 1),
                                "--report-host=127.0.0.1",
                                "--log-bin=binlog",
                                "--relay-log=relay",
                                "--log-replica-updates=ON",
                                "--sync-binlog=0",
                                "--gtid-mode=ON",
                                "--enforce-gtid-consistency=ON",
                                "--plugin-load-add=group_replication.so",
                                "--group-replication-group-name=" + GROUP_NAME,
                                "--group-replication-start-on-boot=OFF",
                                "--group-replication-recovery-get-public-key=ON",
                                "--group-replication-ip-allowlist=127.0.0.1",
                                "--group-replication-local-address=127.0.0.1:"
                                        + groupPorts.get(member),
                                "--group-replication-group-seeds=" + seeds));
        options.addAll(List.of(further));
        MariaDb server = MariaDb.launch(program, folder, FreePorts.forNode(), options);
        server.run(
                ("CHANGE REPLICATION SOURCE TO SOURCE_USER = '%s', SOURCE_PASSWORD = '%s'"
                                + " FOR CHANNEL 'group_replication_recovery'")
                        .formatted(DatabaseServer.USER, DatabaseServer.PASSWORD));
        return server;
    }

    /** Creates a data folder that has the account of the tests, but no transaction in its log. */
    private static void initialize(Path folder, List<String> program) {
        try {
            Files.createDirectories(folder.resolve("data"));
            Path account = Files.writeString(folder.resolve("account.sql"), MariaDbData.ACCOUNT);
            Path output = folder.resolve("install.log");
            List<String> command = new ArrayList<>(program);
            command.addAll(List.of("--initialize-insecure", "--init-file=" + account));
            Process install =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
            if (install.onExit().join().exitValue() != 0) {
                throw new IOException(Files.readString(output));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("data folder for MySQL", failure);
        }
    }

    public List<MariaDb> members() {
        return List.copyOf(members);
    }

    /** Returns the members without the given member. */
    public List<MariaDb> without(MariaDb member) {
        return members.stream().filter(one -> !one.equals(member)).toList();
    }

    /** Waits until one of these running members is the writable primary, and returns it. */
    public static MariaDb awaitPrimary(List<MariaDb> candidates) {
        return Awaitility.await("a primary")
                .atMost(PATIENCE)
                .until(
                        () -> candidates.stream().filter(MysqlGroup::isPrimary).findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static boolean isPrimary(MariaDb member) {
        return own(member, "CONCAT(member_state, ' ', member_role, ' ', @@super_read_only)")
                .equals("ONLINE PRIMARY 0");
    }

    private static String own(MariaDb member, String column) {
        return member
                .rows(
                        "",
                        "SELECT "
                                + column
                                + " FROM performance_schema.replication_group_members"
                                + " WHERE member_id = @@server_uuid")
                .stream()
                .map(List::getFirst)
                .findFirst()
                .orElse("OFFLINE");
    }

    /**
     * Makes each member that is outside the group join it, and waits until all see each other
     * online. Fails if a member has a transaction that the group lacks.
     */
    public void rejoin() {
        Awaitility.await("three members of the group")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> members.stream().map(MysqlGroup::join).toList(),
                        seen -> seen.stream().allMatch((SIZE + " online")::equals));
    }

    /** Lets a member join if it is outside the group, and describes what the member sees. */
    private static String join(MariaDb member) {
        try {
            if (List.of("OFFLINE", "ERROR").contains(own(member, "member_state"))) {
                member.run("STOP GROUP_REPLICATION; START GROUP_REPLICATION");
            }
        } catch (IllegalStateException refusal) {
            // The group refuses a restarted member until it has expelled its former process.
            return String.valueOf(refusal.getCause());
        }
        return member.rows(
                                "",
                                "SELECT 1 FROM performance_schema.replication_group_members"
                                        + " WHERE member_state = 'ONLINE'")
                        .size()
                + " online";
    }

    @Override
    public void close() {
        members.forEach(MariaDb::close);
    }
}
