package dev.pharos.testkit.database;

/** The tables that a version of Nacos, or a plugin for Nacos, creates in a database. */
public sealed interface NacosSchema permits NacosTables, PostgresqlTables {

    DatabaseKind kind();

    boolean hasPermissions();

    /** Returns whether {@code config_info_gray} and the matching history columns exist. */
    boolean hasGray();

    /** Returns the statements that create the tables, separated by semicolons. */
    String statements();
}
