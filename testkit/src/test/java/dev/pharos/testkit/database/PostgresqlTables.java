package dev.pharos.testkit.database;

import dev.pharos.server.auth.PasswordHasher;

/**
 * Generates the four PostgreSQL schemas that users of Nacos have. The schemas differ in their
 * types, lengths, defaults and keys. The table {@code tenant_info} may lack a primary key in each
 * schema, so it never gets a primary key here.
 */
public enum PostgresqlTables implements NacosSchema {
    /** The schema of Nacos 3.2, before version 3.2.2 made {@code tenant_id} required. */
    OFFICIAL,
    /** The schema that the project nacos-plugin had in 2023. */
    PLUGIN_2023,
    /** The schema that the project nacos-plugin has for Nacos 3.1.1. */
    PLUGIN_3_1,
    /** The schema that the plugin of pig-mesh had in 2025. */
    PIG_MESH;

    private static final String NAME =
            "data_id varchar(255) NOT NULL, group_id varchar(128) NOT NULL";
    private static final String DEFAULT_HASH = new PasswordHasher().hash("nacos");

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.POSTGRESQL;
    }

    @Override
    public boolean hasPermissions() {
        return true;
    }

    @Override
    public boolean hasGray() {
        return this != PLUGIN_2023;
    }

    /** Returns whether the schema creates the administrator nacos with the password nacos. */
    private boolean hasDefaultUser() {
        return this == PLUGIN_2023 || this == PLUGIN_3_1;
    }

    /**
     * Returns whether the schema has the columns of 2023. Then {@code src_ip} has 20 characters,
     * several defaults are missing, and {@code users} has no key.
     */
    boolean hasOldColumns() {
        return this == OFFICIAL || this == PLUGIN_2023;
    }

    @Override
    public String statements() {
        return configs()
                + grays()
                + history()
                + namespaces()
                + capacity("group")
                + capacity("tenant")
                + accounts();
    }

    private String configs() {
        return table(
                        "config_info",
                        id("id"),
                        "data_id varchar(255) NOT NULL, group_id varchar(255)",
                        version(),
                        dataKey(),
                        "type varchar(64), c_desc varchar(256), c_use varchar(64)",
                        "effect varchar(64), c_schema text",
                        "UNIQUE (data_id, group_id, tenant_id)")
                + table(
                        "config_tags_relation",
                        id("nid"),
                        "id " + serial(),
                        NAME,
                        tenant(),
                        "tag_name varchar(128) NOT NULL, tag_type varchar(64)",
                        "UNIQUE (id, tag_name, tag_type)");
    }

    private String grays() {
        String current =
                gray(
                        "gray",
                        "gray_name varchar(128) NOT NULL, gray_rule text NOT NULL, " + dataKey(),
                        ", gray_name");
        String former =
                gray("beta", "beta_ips varchar(1024), " + dataKey(), "")
                        + gray("tag", "tag_id varchar(128) NOT NULL", ", tag_id");
        return (hasGray() ? current : "") + (this == OFFICIAL ? "" : former);
    }

    private String gray(String suffix, String columns, String unique) {
        return table(
                "config_info_" + suffix,
                id("id"),
                NAME,
                version(),
                columns,
                "UNIQUE (data_id, group_id, tenant_id" + unique + ")");
    }

    private String history() {
        String change =
                hasGray()
                        ? "ADD publish_type varchar(50) DEFAULT 'formal', ADD gray_name"
                                + " varchar(50), ADD ext_info text"
                        : "ALTER gmt_create SET DEFAULT '2010-05-05'";
        return table(
                        "his_config_info",
                        id("nid"),
                        this == PIG_MESH ? "id int NOT NULL" : "id bigint NOT NULL",
                        NAME,
                        version(),
                        dataKey(),
                        "op_type char(10)")
                + "ALTER TABLE his_config_info %s;\n".formatted(change);
    }

    private String namespaces() {
        return table(
                "tenant_info",
                "id " + serial(),
                "kp varchar(128) NOT NULL",
                tenant(),
                "tenant_name varchar(128), tenant_desc varchar(256), create_source varchar(32)",
                times(this == OFFICIAL ? "timestamp" : "bigint"),
                "UNIQUE (kp, tenant_id)");
    }

    private String capacity(String scope) {
        String number = "int NOT NULL" + (hasOldColumns() ? "" : " DEFAULT 0");
        return table(
                scope + "_capacity",
                id("id"),
                scope + "_id varchar(128) NOT NULL UNIQUE",
                "quota " + number,
                "usage " + number,
                "max_size " + number,
                "max_aggr_count " + number,
                "max_aggr_size " + number,
                "max_history_count " + number + (this == OFFICIAL ? " DEFAULT 0" : ""),
                timestamps());
    }

    private String accounts() {
        String user = "username varchar(50) NOT NULL";
        String role = "role varchar(50) NOT NULL";
        String administrator =
                """
                INSERT INTO users VALUES ('nacos', '%s', TRUE);
                INSERT INTO roles VALUES ('nacos', 'ROLE_ADMIN');
                """
                        .formatted(DEFAULT_HASH);
        return table(
                        "users",
                        user + (hasOldColumns() ? "" : " PRIMARY KEY"),
                        "password varchar(500) NOT NULL, enabled boolean NOT NULL")
                + table("roles", user, role, "UNIQUE (username, role)")
                + table(
                        "permissions",
                        role,
                        "resource varchar(" + (this == PIG_MESH ? 128 : 512) + ") NOT NULL",
                        "action varchar(8) NOT NULL, UNIQUE (role, resource, action)")
                + (hasDefaultUser() ? administrator : "");
    }

    /** Returns the columns that all tables with a content share. */
    private String version() {
        return String.join(
                ", ",
                tenant(),
                "content text NOT NULL, md5 varchar(32), app_name varchar(128), src_user text",
                "src_ip varchar(" + (hasOldColumns() ? 20 : 50) + ")",
                timestamps());
    }

    private String dataKey() {
        return switch (this) {
            case OFFICIAL, PLUGIN_2023 -> "encrypted_data_key text NOT NULL";
            case PLUGIN_3_1 -> "encrypted_data_key text NOT NULL DEFAULT ''";
            case PIG_MESH -> "encrypted_data_key varchar(1024)";
        };
    }

    private String tenant() {
        return "tenant_id varchar(128)" + (hasOldColumns() ? "" : " DEFAULT ''");
    }

    private String id(String column) {
        return column + " " + serial() + " PRIMARY KEY";
    }

    private String serial() {
        return this == PIG_MESH ? "serial" : "bigserial";
    }

    private String timestamps() {
        return times(this == PLUGIN_2023 ? "timestamp" : "timestamp DEFAULT CURRENT_TIMESTAMP");
    }

    private static String times(String type) {
        return "gmt_create %1$s NOT NULL, gmt_modified %1$s NOT NULL".formatted(type);
    }

    private static String table(String name, String... columns) {
        return "CREATE TABLE " + name + " (" + String.join(", ", columns) + ");\n";
    }
}
