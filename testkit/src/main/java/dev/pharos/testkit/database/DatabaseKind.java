package dev.pharos.testkit.database;

import java.nio.file.Path;
import java.util.Locale;

/** The databases that Pharos supports. */
public enum DatabaseKind {
    MYSQL,
    POSTGRESQL;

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
