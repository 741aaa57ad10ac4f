package dev.pharos.testkit.database;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * All tables of the database at one moment, which can be loaded again in the steps of {@code
 * mysqldump}: for each table in the order of the names, drop, create and fill.
 */
public record TableDump(DatabaseServer server, List<String> steps) {
    /** Copies the tables into the database {@code name}. */
    public static TableDump take(DatabaseServer server, String name) {
        server.run("DROP DATABASE IF EXISTS " + name + "; CREATE DATABASE " + name);
        List<String> steps = new ArrayList<>();
        for (List<String> row : server.rows("nacos", "SHOW TABLES")) {
            String table = row.getFirst();
            String copy = name + "." + table;
            server.run(
                    "nacos",
                    "CREATE TABLE %s LIKE %s; INSERT INTO %s SELECT * FROM %s"
                            .formatted(copy, table, copy, table));
            steps.add("DROP TABLE IF EXISTS " + table);
            steps.add("CREATE TABLE " + table + " LIKE " + copy);
            steps.add("INSERT INTO " + table + " SELECT * FROM " + copy);
        }
        return new TableDump(server, steps);
    }

    /**
     * Loads the tables, and calls {@code after} with each statement. Fails: as the statement does.
     */
    public void load(Consumer<String> after) {
        for (String step : steps) {
            server.run("nacos", step);
            after.accept(step);
        }
    }
}
