package dev.pharos.testkit.model;

import dev.pharos.testkit.cluster.FreePorts;
import dev.pharos.testkit.mysql.MariaDb;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The data folder and the tables of each Nacos behave like one plain model. The seed chooses the
 * store and the steps; {@code -Dseed=} repeats a failure, and with {@code -Dseeds=} goes on from
 * there.
 */
@Order(1)
final class StoreLaws {
    private static final List<Store> STORES = List.of(Store.values());
    private static final int SEEDS = 10;
    private static final int MANY = 2_000;

    @TempDir private Path folder;

    @Test
    void readsEqualTheModel() throws Exception {
        each(0, SEEDS);
    }

    @Test
    @Tag("all")
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void readsEqualTheModelWithManySeeds() throws Exception {
        each(SEEDS, MANY);
    }

    private void each(long from, int count) throws Exception {
        long first = Long.getLong("seed", from);
        long end = first + Long.getLong("seeds", Long.getLong("seed") == null ? count : 1);
        int port = FreePorts.forNode();
        Map<Store, Database> databases = new EnumMap<>(Store.class);
        try (MariaDb server = MariaDb.start(folder.resolve("database"), Database.ZONE_OPTION)) {
            for (Store store : STORES) {
                if (store.tables().isPresent()) {
                    databases.put(store, new Database(server, store));
                }
            }
            for (long seed = first; seed < end; seed++) {
                Store store = STORES.get(Math.floorMod(seed, STORES.size()));
                ModelRun run =
                        new ModelRun(
                                folder.resolve("node"),
                                port,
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
                                    + String.join("\n", run.done()),
                            broken);
                }
            }
            for (Database database : databases.values()) {
                database.close();
            }
        }
    }
}
