package dev.pharos.testkit.database;

import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Tools;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Three MariaDB servers that form a Galera cluster on 127.0.0.1.
 *
 * <p>The copy of the data to a new member fails for root. So root runs the servers as the user
 * {@code nobody}, in a temporary folder that this user can reach.
 */
public final class GaleraCluster implements AutoCloseable {
    private static final int SIZE = 3;
    private static final String SCRIPT = "wsrep_sst_rsync";

    private final Path library = findLibrary();
    private final Path home;
    private final List<Ports> ports = Stream.generate(Ports::free).limit(SIZE).toList();
    private final List<MariaDb> members = new ArrayList<>();

    private record Ports(int client, int group, int changes, int copy) {
        static Ports free() {
            return new Ports(
                    FreePorts.forNode(),
                    FreePorts.forNode(),
                    FreePorts.forNode(),
                    FreePorts.forNode());
        }
    }

    private GaleraCluster() throws IOException {
        home = Files.createTempDirectory("pharos-galera");
    }

    /** Starts the members, and waits until all are in sync. They have no database yet. */
    public static GaleraCluster start() {
        try {
            GaleraCluster cluster = new GaleraCluster();
            MariaDbData.copyTo(Files.createDirectory(cluster.folder(0)).resolve("data"));
            for (int i = 1; i < SIZE; i++) {
                Folders.emptied(cluster.folder(i).resolve("data"));
            }
            cluster.openFolders();
            // The account is created before the server joins, and the others get it with the data.
            MariaDb.launch(
                            cluster.folder(0),
                            cluster.ports.getFirst().client(),
                            List.of(),
                            MariaDbData.accountOption())
                    .stop();
            cluster.openFolders();
            cluster.members.add(cluster.launch(0, "--wsrep-new-cluster"));
            for (int i = 1; i < SIZE; i++) {
                cluster.members.add(cluster.launch(i));
            }
            return cluster;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Path findLibrary() {
        Tools.require("rsync");
        Tools.require("lsof");
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .filter(folder -> Files.isExecutable(Path.of(folder, SCRIPT)))
                .map(folder -> Path.of(folder, "../lib/galera/libgalera_smm.so").normalize())
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> Tools.missing("run testkit/programs.sh galera"));
    }

    private void openFolders() throws IOException {
        try (Stream<Path> all = Files.walk(home)) {
            for (Path path : all.toList()) {
                Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
                PostgreSqlPrograms.own(path);
            }
        }
    }

    private Path folder(int member) {
        return home.resolve("member" + member);
    }

    private MariaDb launch(int member, String... further) {
        Ports own = ports.get(member);
        String all =
                IntStream.range(0, SIZE)
                        .filter(i -> i != member)
                        .mapToObj(i -> "127.0.0.1:" + ports.get(i).group())
                        .collect(Collectors.joining(","));
        List<String> options = new ArrayList<>(List.of(further));
        options.addAll(
                List.of(
                        "--binlog-format=ROW",
                        "--innodb-autoinc-lock-mode=2",
                        "--wsrep-on=ON",
                        "--wsrep-provider=" + library,
                        "--wsrep-cluster-address=gcomm://" + all,
                        "--wsrep-node-name=member" + member,
                        "--wsrep-node-address=127.0.0.1:" + own.group(),
                        "--wsrep-sst-receive-address=127.0.0.1:" + own.copy(),
                        // A high flow control limit lets a member fall behind.
                        "--wsrep-provider-options=gcache.size=16M;gcs.fc_limit=100000"
                                + (";gmcast.listen_addr=tcp://127.0.0.1:" + own.group())
                                + (";ist.recv_addr=127.0.0.1:" + own.changes())));
        MariaDb server =
                MariaDb.launch(
                        folder(member),
                        own.client(),
                        PostgreSqlPrograms.unprivileged(),
                        options.toArray(String[]::new));
        Awaitility.await("Galera member " + member)
                .atMost(Duration.ofMinutes(1))
                .until(
                        () ->
                                server.rows("", "SHOW STATUS LIKE 'wsrep_local_state_comment'")
                                        .toString(),
                        seen -> seen.contains("Synced"));
        return server;
    }

    public List<MariaDb> members() {
        return List.copyOf(members);
    }

    /** Starts a killed member again, and waits until it is in sync. */
    public void rejoin(int member) {
        members.set(member, launch(member));
    }

    @Override
    public void close() {
        members.forEach(MariaDb::close);
        PostgreSqlPrograms.delete(home);
    }
}
