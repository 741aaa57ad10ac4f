package dev.pharos.testkit.model;

import dev.pharos.testkit.database.NacosSchema;
import dev.pharos.testkit.database.NacosTables;
import dev.pharos.testkit.database.PostgresqlTables;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Place where a node keeps its configurations. */
enum Store {
    DATA_FOLDER,
    NACOS_1_1,
    NACOS_2_2,
    NACOS_2_5,

    NACOS_3_0,
    POSTGRESQL_OFFICIAL,
    POSTGRESQL_PLUGIN_2023,
    POSTGRESQL_PLUGIN_3_1,
    POSTGRESQL_PIG_MESH;

    /** PostgreSQL has its own range of seeds, so that lower seeds keep their stores and steps. */
    static final long FIRST_POSTGRESQL_SEED = 1_200_000;

    static Store ofSeed(long seed) {
        List<Store> stores = candidates(seed);
        return stores.get(Math.floorMod(seed, stores.size()));
    }

    /** Returns a number that grows by one from each seed of a store to its next seed. */
    static long roundOf(long seed) {
        return seed / candidates(seed).size();
    }

    private static List<Store> candidates(long seed) {
        boolean wantsPostgresql = seed >= FIRST_POSTGRESQL_SEED;
        return Stream.of(values())
                .filter(store -> store.isPostgresql() == wantsPostgresql)
                .toList();
    }

    boolean isPostgresql() {
        return compareTo(POSTGRESQL_OFFICIAL) >= 0;
    }

    /** Returns whether the tables have each row of the public namespace twice, as with Nacos 3. */
    boolean hasMirrorRows() {
        return this == NACOS_3_0 || this == POSTGRESQL_OFFICIAL || this == POSTGRESQL_PLUGIN_3_1;
    }

    Optional<NacosSchema> tables() {
        return switch (this) {
            case DATA_FOLDER -> Optional.empty();
            case NACOS_1_1 -> Optional.of(NacosTables.V1_1_3);
            case NACOS_2_2 -> Optional.of(NacosTables.V2_1);
            case NACOS_2_5 -> Optional.of(NacosTables.V2_5_0);
            case NACOS_3_0 -> Optional.of(NacosTables.V2_5_1);
            case POSTGRESQL_OFFICIAL -> Optional.of(PostgresqlTables.OFFICIAL);
            case POSTGRESQL_PLUGIN_2023 -> Optional.of(PostgresqlTables.PLUGIN_2023);
            case POSTGRESQL_PLUGIN_3_1 -> Optional.of(PostgresqlTables.PLUGIN_3_1);
            case POSTGRESQL_PIG_MESH -> Optional.of(PostgresqlTables.PIG_MESH);
        };
    }

    /**
     * Returns whether the history has gray releases, and the type, description and tags of each
     * version. Tables before Nacos 2.5 have no columns for them.
     */
    boolean hasWholeHistory() {
        return tables().map(NacosSchema::hasGray).orElse(true);
    }

    /** Returns the expression for the time that the Nacos of these tables gives a configuration. */
    String now() {
        return compareTo(NACOS_2_5) < 0 ? Database.NOW_OF_URL : "NOW()";
    }

    /** Returns the expression for the time that Nacos gives a history entry. */
    String historyNow() {
        return isPostgresql() ? "NOW()" : Database.NOW_OF_URL;
    }
}
