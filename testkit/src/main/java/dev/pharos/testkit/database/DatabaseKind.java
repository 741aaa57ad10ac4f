package dev.pharos.testkit.database;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The databases that Pharos supports. */
public enum DatabaseKind {
    MYSQL,
    POSTGRESQL;

    /** Names {@link #ofThisRun} for a {@code MethodSource}. */
    public static final String OF_THIS_RUN = "dev.pharos.testkit.database.DatabaseKind#ofThisRun";

    /**
     * Returns the databases for tests that work with each database. To keep CI fast, only the long
     * runs repeat these tests with PostgreSQL. {@code -Ddatabase=postgresql} selects one database.
     */
    public static List<DatabaseKind> ofThisRun() {
        return selected()
                .map(List::of)
                .orElseGet(
                        () ->
                                Boolean.getBoolean("tests.long")
                                        ? List.of(values())
                                        : List.of(MYSQL));
    }

    /** Returns the database that {@code -Ddatabase=} selects. */
    public static Optional<DatabaseKind> selected() {
        return Optional.ofNullable(System.getProperty("database"))
                .map(name -> valueOf(name.toUpperCase(Locale.ROOT)));
    }

    /** Returns the SQL or the message that applies to this database. */
    public String choose(String mysql, String postgresql) {
        return this == MYSQL ? mysql : postgresql;
    }

    /** Returns a query for the names of all tables, in alphabetical order. */
    public String tablesQuery() {
        return choose(
                "SHOW TABLES",
                "SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1");
    }

    /** Starts a server with one empty database {@code nacos}. */
    public DatabaseServer start(Path folder) {
        return this == MYSQL ? MariaDb.start(folder) : PostgreSql.start(folder);
    }

    /** Returns the value for {@code spring.sql.init.platform}. */
    public String platform() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static DatabaseKind ofUrl(String url) {
        return url.startsWith("jdbc:postgresql:") ? POSTGRESQL : MYSQL;
    }
}
