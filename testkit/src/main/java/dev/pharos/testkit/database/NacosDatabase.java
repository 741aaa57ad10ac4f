package dev.pharos.testkit.database;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Database {@code nacos} of a server: its tables, an account such as operators have, and the
 * settings with which nodes use it.
 */
public final class NacosDatabase {
    /** Account with all rights in the database, but none for the server. */
    public static final String OPERATOR = "operator";

    /** Setting that makes a standalone node use a database. */
    private static final String PLATFORM = "spring.sql.init.platform=mysql";

    private NacosDatabase() {}

    /** Creates the database with the tables of the distribution, and replaces an earlier one. */
    public static void create(MariaDb server) {
        server.run("DROP DATABASE IF EXISTS nacos; CREATE DATABASE nacos CHARACTER SET utf8mb4");
        server.runFile("nacos", Path.of("..", "conf", "mysql-schema.sql"));
    }

    /** Creates {@link #OPERATOR} with the password {@link MariaDb#PASSWORD}. */
    public static void createOperator(MariaDb server) {
        server.run(
                "CREATE USER "
                        + OPERATOR
                        + " IDENTIFIED BY '"
                        + MariaDb.PASSWORD
                        + "'; GRANT ALL ON nacos.* TO "
                        + OPERATOR);
    }

    /** Returns the flags with which the node of a cluster uses the database. */
    public static String[] clusterFlags(MariaDb server) {
        return flags(settings(server.url("nacos"), MariaDb.USER).stream());
    }

    /** Returns the flags with which a standalone node uses the database. */
    public static String[] flags(MariaDb server) {
        return flags(server.url("nacos"), MariaDb.USER);
    }

    /** As {@link #flags(MariaDb)}, for another URL and account. */
    public static String[] flags(String url, String user) {
        return flags(Stream.concat(Stream.of(PLATFORM), settings(url, user).stream()));
    }

    /** Returns the settings of a standalone node as the text of its file. */
    public static String properties(MariaDb server) {
        return PLATFORM + "\n" + String.join("\n", settings(server.url("nacos"), MariaDb.USER));
    }

    private static String[] flags(Stream<String> settings) {
        return settings.map(setting -> "--set=" + setting).toArray(String[]::new);
    }

    /** Returns the settings of a cluster's node, each as {@code key=value}. */
    public static List<String> settings(String url, String user) {
        return List.of(
                "db.num=1",
                "db.url.0=" + url,
                "db.user=" + user,
                "db.password=" + MariaDb.PASSWORD);
    }
}
