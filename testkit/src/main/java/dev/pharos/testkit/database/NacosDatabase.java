package dev.pharos.testkit.database;

import java.nio.file.Path;
import java.util.ArrayList;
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
    private static final String PLATFORM = "spring.sql.init.platform=";

    private NacosDatabase() {}

    /** Creates the database with the tables of the distribution, and replaces an earlier one. */
    public static void create(DatabaseServer server) {
        server.recreate("nacos");
        server.runFile("nacos", Path.of("..", "conf", server.kind().platform() + "-schema.sql"));
    }

    /** Creates {@link #OPERATOR} with the password {@link DatabaseServer#PASSWORD}. */
    public static void createOperator(DatabaseServer server) {
        String statements =
                switch (server.kind()) {
                    case MYSQL ->
                            // MariaDB counts the connections of an account only if it has a limit.
                            "CREATE USER %1$s IDENTIFIED BY '%2$s' WITH MAX_USER_CONNECTIONS 1000;"
                                    + " GRANT ALL ON nacos.* TO %1$s";
                    case POSTGRESQL ->
                            "CREATE USER %1$s PASSWORD '%2$s' IN ROLE " + DatabaseServer.USER;
                };
        server.run(statements.formatted(OPERATOR, DatabaseServer.PASSWORD));
    }

    /** Returns the flags with which the node of a cluster uses the database. */
    public static String[] clusterFlags(DatabaseServer server) {
        return flags(settings(server.url("nacos"), DatabaseServer.USER).stream());
    }

    /** Returns the flags with which a standalone node uses the database. */
    public static String[] flags(DatabaseServer server) {
        return flags(server.url("nacos"), DatabaseServer.USER);
    }

    /** As {@link #flags(DatabaseServer)}, for another URL and account. */
    public static String[] flags(String url, String user) {
        return flags(
                Stream.concat(
                        Stream.of(PLATFORM + DatabaseKind.ofUrl(url).platform()),
                        settings(url, user).stream()));
    }

    /** Returns the settings of a standalone node as the text of its file. */
    public static String properties(DatabaseServer server) {
        return PLATFORM
                + server.kind().platform()
                + "\n"
                + String.join("\n", settings(server.url("nacos"), DatabaseServer.USER));
    }

    private static String[] flags(Stream<String> settings) {
        return settings.map(setting -> "--set=" + setting).toArray(String[]::new);
    }

    /** Returns the settings of a cluster's node, each as {@code key=value}. */
    public static List<String> settings(String url, String user) {
        return settings(List.of(url), user);
    }

    /** As {@link #settings(String, String)}, for several servers. */
    public static List<String> settings(List<String> urls, String user) {
        List<String> settings = new ArrayList<>(List.of("db.num=" + urls.size()));
        for (int i = 0; i < urls.size(); i++) {
            settings.add("db.url." + i + "=" + urls.get(i));
        }
        settings.addAll(List.of("db.user=" + user, "db.password=" + DatabaseServer.PASSWORD));
        return List.copyOf(settings);
    }
}
