package dev.pharos.testkit.model;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.database.DatabaseKind;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.database.PostgreSql;
import dev.pharos.testkit.machine.FreePorts;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The data folder and the tables of each Nacos behave like one plain model, also when features and
 * faults meet. The seed chooses the store and the steps; {@code -Dseed=} repeats a failure, and
 * with {@code -Dseeds=} goes on from there.
 */
final class StoreLaws {

    /**
     * Seed 10 mixes all features and faults in the data folder, and seed 13 in the tables of Nacos
     * 2.5.
     */
    private static final List<Long> SEEDS = List.of(10L, 13L);

    private static final int BLOCK = 105;
    private static final int MANY_POSTGRESQL = 120;

    /** Seeds that once found a defect. */
    private static final List<Long> ONCE_BROKEN = List.of(755L);

    @TempDir private Path folder;

    @Test
    void readsEqualTheModel() throws Exception {
        each(SEEDS.stream());
    }

    @Test
    @Tag("all")
    void readsEqualTheModelWithSeedsThatOnceFailed() throws Exception {
        each(ONCE_BROKEN.stream());
    }

    /** Runs blocks of seeds side by side, because a seed mostly waits for its node. */
    @ParameterizedTest
    @ValueSource(longs = {0, BLOCK, 2 * BLOCK})
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("all")
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void readsEqualTheModelWithManySeeds(long first) throws Exception {
        each(LongStream.range(first, first + BLOCK).boxed());
    }

    /** Mixes all features and faults in the official schema. */
    @Test
    @Tag("all")
    void readsEqualTheModelWithPostgresql() throws Exception {
        eachOfPostgresql(LongStream.of(8));
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    @Tag("all")
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void readsEqualTheModelWithPostgresqlAndManySeeds() throws Exception {
        eachOfPostgresql(LongStream.range(0, MANY_POSTGRESQL));
    }

    @Test
    void auditTrailIsCompleteAcrossAnElection() throws Exception {
        new ElectionRun().run(folder);
    }

    @ParameterizedTest
    @EnumSource(DatabaseKind.class)
    @Tag("all")
    void auditTrailIsCompleteAcrossAnElectionWithADatabase(DatabaseKind kind) throws Exception {
        try (DatabaseServer server = startServer(kind)) {
            NacosDatabase.create(server);
            new ElectionRun().run(folder, NacosDatabase.clusterFlags(server));
        }
    }

    private void eachOfPostgresql(LongStream offsets) throws Exception {
        assumeTrue(Long.getLong("seed") == null, "readsEqualTheModel runs the selected seeds");
        each(offsets.mapToObj(offset -> Store.FIRST_POSTGRESQL_SEED + offset));
    }

    private DatabaseServer startServer(DatabaseKind kind) {
        return startServer(folder, kind);
    }

    static DatabaseServer startServer(Path folder, DatabaseKind kind) {
        Path home = folder.resolve(kind.platform());
        return kind == DatabaseKind.MYSQL
                ? MariaDb.start(home, Database.ZONE_OPTION)
                : PostgreSql.startWithoutPasswords(home);
    }

    private void each(Stream<Long> standard) throws Exception {
        Long first = Long.getLong("seed");
        Stream<Long> seeds =
                first == null
                        ? standard
                        : LongStream.range(first, first + Long.getLong("seeds", 1)).boxed();
        int port = FreePorts.forNode();
        int otherPort = FreePorts.forNode();
        Map<Store, Database> databases = new EnumMap<>(Store.class);
        Map<DatabaseKind, DatabaseServer> servers = new EnumMap<>(DatabaseKind.class);
        try (HurriedNode other = new HurriedNode(folder.resolve("other"), otherPort, Map.of())) {
            other.start();
            for (long seed : seeds.toList()) {
                Store store = Store.ofSeed(seed);
                if (store.tables().isPresent() && !databases.containsKey(store)) {
                    DatabaseServer server =
                            servers.computeIfAbsent(
                                    store.tables().orElseThrow().kind(), this::startServer);
                    databases.put(store, new Database(server, store));
                }
                ModelRun run =
                        new ModelRun(
                                folder.resolve("node"),
                                port,
                                new Api(otherPort),
                                store,
                                Optional.ofNullable(databases.get(store)),
                                seed);
                try {
                    run.run();
                } catch (AssertionError | Exception broken) {
                    throw new AssertionError(
                            "repeat with -Dseed="
                                    + seed
                                    + " ("
                                    + store
                                    + ")\n"
                                    + String.join("\n", run.done())
                                    + "\nfailed with "
                                    + broken,
                            broken);
                }
            }
            for (Database database : databases.values()) {
                database.close();
            }
        } finally {
            servers.values().forEach(DatabaseServer::close);
        }
    }
}
