package dev.pharos.testkit.database;

import java.util.ArrayList;
import java.util.List;

/**
 * Statements that create the tables as each version of Nacos does: with its columns, lengths,
 * defaults and keys. Source: the SQL files of those versions.
 */
public enum NacosTables implements NacosSchema {
    V1_1_3,
    /** Also that of 2.0. */
    V1_4,
    V2_1,
    V2_4,
    V2_5_0,
    /** Also that of 3.0. */
    V2_5_1;

    private static final String OPTIONS = " ENGINE=InnoDB DEFAULT CHARSET=utf8 COLLATE=utf8_bin";
    private static final String ID = "id bigint NOT NULL AUTO_INCREMENT PRIMARY KEY, ";

    @Override
    public DatabaseKind kind() {
        return DatabaseKind.MYSQL;
    }

    @Override
    public boolean hasPermissions() {
        return this != V1_1_3;
    }

    /** Returns whether the column for the key of encrypted contents exists. */
    public boolean hasKeyColumn() {
        return compareTo(V2_1) >= 0;
    }

    @Override
    public boolean hasGray() {
        return compareTo(V2_5_0) >= 0;
    }

    /** Returns whether versions for addresses and tags have tables of their own. */
    boolean hasBetaAndTag() {
        return this != V2_5_1;
    }

    @Override
    public String statements() {
        List<String> all = new ArrayList<>();
        all.add(
                table(
                        "config_info",
                        ID
                                + "data_id varchar(255) NOT NULL, group_id varchar("
                                + (compareTo(V2_4) >= 0 ? 128 : 255)
                                + "), content longtext NOT NULL, md5 varchar(32), "
                                + stamps()
                                + "src_user text, "
                                + ip()
                                + "app_name varchar(128), tenant_id varchar(128) DEFAULT '', c_desc"
                                + " varchar(256), c_use varchar(64), effect varchar(64), type"
                                + " varchar(64), c_schema text, "
                                + key()
                                + "UNIQUE KEY (data_id, group_id, tenant_id)"));
        if (hasBetaAndTag()) {
            all.add(variant("config_info_beta", "beta_ips varchar(1024), " + key(), ""));
            all.add(variant("config_info_tag", "tag_id varchar(128) NOT NULL, ", ", tag_id"));
        }
        if (hasGray()) {
            all.add(
                    "CREATE TABLE config_info_gray (id bigint unsigned NOT NULL AUTO_INCREMENT"
                            + " PRIMARY KEY, data_id varchar(255) NOT NULL, group_id varchar(128)"
                            + " NOT NULL, content longtext NOT NULL, md5 varchar(32), src_user"
                            + " text, src_ip varchar(100), gmt_create datetime(3) NOT NULL DEFAULT"
                            + " CURRENT_TIMESTAMP(3), gmt_modified datetime(3) NOT NULL DEFAULT"
                            + " CURRENT_TIMESTAMP(3), app_name varchar(128), tenant_id varchar(128)"
                            + " DEFAULT '', gray_name varchar(128) NOT NULL, gray_rule text NOT"
                            + " NULL, encrypted_data_key varchar(256) NOT NULL DEFAULT '', UNIQUE"
                            + " KEY (data_id, group_id, tenant_id, gray_name)) ENGINE=InnoDB"
                            + " DEFAULT CHARSET=utf8");
        }
        all.add(
                table(
                        "his_config_info",
                        "id bigint unsigned NOT NULL, nid bigint unsigned NOT NULL AUTO_INCREMENT"
                                + " PRIMARY KEY, data_id varchar(255) NOT NULL, group_id"
                                + " varchar(128) NOT NULL, app_name varchar(128), content longtext"
                                + " NOT NULL, md5 varchar(32), "
                                + stamps()
                                + "src_user text, "
                                + ip()
                                + key()
                                + (hasGray()
                                        ? "publish_type varchar(50) DEFAULT 'formal', gray_name"
                                                + " varchar(50), ext_info longtext, "
                                        : "")
                                + "op_type char(10), tenant_id varchar(128) DEFAULT ''"));
        all.add(
                table(
                        "config_tags_relation",
                        "id bigint NOT NULL, tag_name varchar(128) NOT NULL, tag_type varchar(64),"
                                + " data_id varchar(255) NOT NULL, group_id varchar(128) NOT NULL,"
                                + " tenant_id varchar(128) DEFAULT '', nid bigint NOT NULL"
                                + " AUTO_INCREMENT PRIMARY KEY, UNIQUE KEY (id, tag_name,"
                                + " tag_type)"));
        all.add(
                table(
                        "tenant_info",
                        ID
                                + "kp varchar(128) NOT NULL, tenant_id varchar(128) DEFAULT '',"
                                + " tenant_name varchar(128) DEFAULT '', tenant_desc varchar(256),"
                                + " create_source varchar(32), gmt_create bigint NOT NULL,"
                                + " gmt_modified bigint NOT NULL, UNIQUE KEY (kp, tenant_id)"));
        all.add(capacity("group_capacity", "group_id"));
        all.add(capacity("tenant_capacity", "tenant_id"));
        all.add(
                "CREATE TABLE users (username varchar(50) NOT NULL PRIMARY KEY, password"
                        + " varchar(500) NOT NULL, enabled boolean NOT NULL)");
        all.add(
                "CREATE TABLE roles (username varchar(50) NOT NULL, role varchar(50) NOT NULL"
                        + (hasPermissions() ? ", UNIQUE INDEX (username, role))" : ")"));
        if (hasPermissions()) {
            all.add(
                    "CREATE TABLE permissions (role varchar(50) NOT NULL, resource varchar(128) NOT"
                            + " NULL, action varchar(8) NOT NULL, UNIQUE INDEX (role, resource,"
                            + " action))");
        }
        return String.join(";\n", all);
    }

    private static String table(String name, String columns) {
        return "CREATE TABLE " + name + " (" + columns + ")" + OPTIONS;
    }

    private String stamps() {
        String value = this == V1_1_3 ? "'2010-05-05 00:00:00'" : "CURRENT_TIMESTAMP";
        String type = " datetime NOT NULL DEFAULT " + value + ", ";
        return "gmt_create" + type + "gmt_modified" + type;
    }

    private String ip() {
        return "src_ip varchar(" + (this == V1_1_3 ? 20 : 50) + "), ";
    }

    /** Version 2.1 has no default, so that an insert without a value fails. */
    private String key() {
        if (!hasKeyColumn()) {
            return "";
        }
        return "encrypted_data_key "
                + (this == V2_1 ? "text NOT NULL, " : "varchar(1024) NOT NULL DEFAULT '', ");
    }

    private String variant(String name, String columns, String unique) {
        return table(
                name,
                ID
                        + "data_id varchar(255) NOT NULL, group_id varchar(128) NOT NULL, app_name"
                        + " varchar(128), content longtext NOT NULL, md5 varchar(32), "
                        + stamps()
                        + "src_user text, "
                        + ip()
                        + columns
                        + "tenant_id varchar(128) DEFAULT '', UNIQUE KEY (data_id, group_id,"
                        + " tenant_id"
                        + unique
                        + ")");
    }

    private String capacity(String table, String subject) {
        return table(
                table,
                "id bigint unsigned NOT NULL AUTO_INCREMENT PRIMARY KEY, "
                        + subject
                        + " varchar(128) NOT NULL DEFAULT '' UNIQUE, quota int unsigned NOT NULL"
                        + " DEFAULT 0, `usage` int unsigned NOT NULL DEFAULT 0, max_size int"
                        + " unsigned NOT NULL DEFAULT 0, max_aggr_count int unsigned NOT NULL"
                        + " DEFAULT 0, max_aggr_size int unsigned NOT NULL DEFAULT 0,"
                        + " max_history_count int unsigned NOT NULL DEFAULT 0, "
                        + stamps().replaceFirst(", $", ""));
    }
}
