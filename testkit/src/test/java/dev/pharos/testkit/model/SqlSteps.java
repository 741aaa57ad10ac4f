package dev.pharos.testkit.model;

import dev.pharos.testkit.model.Model.ConfigName;
import dev.pharos.testkit.model.Model.HistoryEntry;
import dev.pharos.testkit.model.Model.Space;
import dev.pharos.testkit.model.Model.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Random changes in the tables, each made in the model too: as an operator makes them, or as a
 * Nacos, which also writes the history. A step returns what it has done.
 */
record SqlSteps(Database database, Store store, Model model, Choices choose) {
    private static final String PASSWORD = "by-sql";

    /** Hash of {@link #PASSWORD}, with the lowest cost. */
    static final String HASH = "$2a$04$abcdefghijklmnopqrstuuDt5Cr7d0/CvXOFakMNqhg4m1rLy.YBq";

    private static final String MIRROR_USER = "nacos_namespace_migrate";
    private static final String OF_KEY = " WHERE data_id = ? AND tenant_id = ?";

    /** Fills the tables with what a Nacos has left in them. */
    void prepare() {
        addUser(Model.ADMIN.user());
        database.run(
                "INSERT INTO roles (username, role) VALUES (?, ?)",
                Model.ADMIN.user(),
                Model.ADMIN.role());
        model.roles.add(Model.ADMIN);
        publishAsNacos(new ConfigName(Model.PUBLIC, "old"), choose.version());
    }

    /**
     * Returns the values of {@code tenant_id} for the rows of a configuration, the main one first.
     */
    static List<String> tenants(Store store, ConfigName key) {
        if (!key.namespace().equals(Model.PUBLIC)) {
            return List.of(key.namespace());
        }
        return store.hasMirrorRows() ? List.of(Model.PUBLIC, "") : List.of("");
    }

    String publish() {
        ConfigName key = choose.plainKey();
        Version version = choose.version();
        boolean isNacos = choose.oneIn(2);
        if (version.isSameAs(model.formal.get(key))) {
            return "nothing";
        }
        if (isNacos) {
            publishAsNacos(key, version);
        } else {
            database.together(() -> write(key, version));
            model.observe(key, Optional.of(version));
        }
        return (isNacos ? "Nacos publishes " : "SQL writes ") + key + " " + version;
    }

    private void publishAsNacos(ConfigName key, Version version) {
        model.replace(key, version);
        database.together(
                () -> {
                    write(key, version);
                    writeHistory(model.history.getLast());
                });
    }

    private void write(ConfigName key, Version version) {
        String user = version.user();
        for (String tenant : tenants(store, key)) {
            insertIfAbsent(
                    "config_info",
                    "data_id, group_id, tenant_id, content, gmt_create, gmt_modified",
                    "?, 'G', ?, '', " + store.now() + ", " + store.now(),
                    key.dataId(),
                    tenant);
            database.run(
                    "UPDATE config_info SET content = ?, md5 = ?, type = ?, app_name = ?, c_desc ="
                            + " ?, src_user = ?, gmt_modified = "
                            + store.now()
                            + OF_KEY,
                    version.content(),
                    Model.md5(version.content()),
                    version.type(),
                    version.app(),
                    version.desc(),
                    user,
                    key.dataId(),
                    tenant);
            database.run("DELETE FROM config_tags_relation" + OF_KEY, key.dataId(), tenant);
            for (String tag :
                    version.tags().isEmpty() ? new String[0] : version.tags().split(",")) {
                database.run(
                        "INSERT INTO config_tags_relation (id, tag_name, tag_type, data_id,"
                                + " group_id, tenant_id) SELECT id, ?, '', data_id, group_id,"
                                + " tenant_id FROM config_info"
                                + OF_KEY,
                        tag,
                        key.dataId(),
                        tenant);
            }
            user = MIRROR_USER;
        }
    }

    /** Inserts a row with an empty data key. Some schemas have no default for that column. */
    private void insertIfAbsent(String table, String columns, String places, String... values) {
        String template =
                database.kind()
                        .choose(
                                "INSERT IGNORE INTO %s (%s) VALUES (%s)",
                                "INSERT INTO %s (%s, encrypted_data_key) VALUES (%s, '') ON"
                                        + " CONFLICT DO NOTHING");
        database.run(template.formatted(table, columns, places), values);
    }

    private void writeHistory(HistoryEntry entry) {
        Version version = entry.version();
        insertIfAbsent(
                "his_config_info",
                "id, data_id, group_id, tenant_id, app_name, content, md5, op_type, src_user,"
                        + " gmt_modified",
                "0, ?, 'G', ?, ?, ?, ?, ?, ?, " + store.historyNow(),
                entry.key().dataId(),
                tenants(store, entry.key()).getFirst(),
                version.app(),
                version.content(),
                Model.md5(version.content()),
                entry.operation(),
                entry.user());
        if (store.hasWholeHistory()) {
            database.run(
                    "UPDATE his_config_info SET ext_info = "
                            + database.kind().choose("JSON_OBJECT", "json_build_object")
                            + "('type', ?, 'config_tags', ?, 'c_desc', ?, 'src_user', ?)"
                            + " WHERE nid = "
                            + database.kind().choose("LAST_INSERT_ID()", "lastval()"),
                    version.type(),
                    version.tags(),
                    version.desc(),
                    version.user());
        }
    }

    String remove() {
        ConfigName key = choose.plainKey();
        boolean isNacos = choose.oneIn(2) && model.formal(key).isPresent();
        database.together(
                () -> {
                    for (String tenant : tenants(store, key)) {
                        database.run("DELETE FROM config_info" + OF_KEY, key.dataId(), tenant);
                        database.run(
                                "DELETE FROM config_tags_relation" + OF_KEY, key.dataId(), tenant);
                    }
                    if (isNacos) {
                        model.remove(key, "ann");
                        writeHistory(model.history.getLast());
                    }
                });
        model.observe(key, Optional.empty());
        return (isNacos ? "Nacos removes " : "SQL deletes ") + key;
    }

    String removeGrays() {
        ConfigName key = choose.plainKey();
        List<String> tables =
                database.tables().stream()
                        .filter(table -> table.startsWith("config_info_"))
                        .toList();
        database.together(
                () -> {
                    for (String tenant : tenants(store, key)) {
                        tables.forEach(
                                table ->
                                        database.run(
                                                "DELETE FROM " + table + OF_KEY,
                                                key.dataId(),
                                                tenant));
                    }
                });
        model.observeGrays(key, Map.of());
        return "SQL deletes the gray releases of " + key;
    }

    String changeNamespace() {
        Space space = new Space(choose.of("By SQL", "By hand"), "", false);
        if (model.namespaces.remove("dev") != null) {
            database.run("DELETE FROM tenant_info WHERE tenant_id = 'dev'");
            return "SQL deletes the namespace";
        }
        String time = store == Store.POSTGRESQL_OFFICIAL ? "NOW()" : "1";
        database.run(
                "INSERT INTO tenant_info (kp, tenant_id, tenant_name, gmt_create, gmt_modified)"
                        + " VALUES ('1', 'dev', ?, %1$s, %1$s)".formatted(time),
                space.name());
        model.namespaces.put("dev", space);
        return "SQL adds namespace " + space;
    }

    String changeAccounts() {
        String user = choose.user();
        if (!model.users.containsKey(user)) {
            addUser(user);
            return "SQL adds user " + user;
        }
        if (choose.oneIn(2)) {
            database.run("UPDATE users SET password = ? WHERE username = ?", HASH, user);
            model.users.put(user, PASSWORD);
            return "SQL sets password of " + user;
        }
        database.together(
                () -> {
                    database.run("DELETE FROM users WHERE username = ?", user);
                    database.run("DELETE FROM roles WHERE username = ?", user);
                });
        model.removeUser(user);
        return "SQL removes user " + user;
    }

    private void addUser(String user) {
        database.run(
                "INSERT INTO users (username, password, enabled) VALUES (?, ?, TRUE)", user, HASH);
        model.users.put(user, PASSWORD);
    }
}
