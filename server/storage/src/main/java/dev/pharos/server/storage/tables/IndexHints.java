package dev.pharos.server.storage.tables;

import dev.pharos.server.storage.connection.Session;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Makes a locking query use the unique key of a configuration. MySQL would search a small table row
 * by row, and would then wait for the locked rows of other configurations.
 */
record IndexHints(Map<String, String> byTable) {
    static IndexHints read(Session session) throws SQLException {
        Map<String, String> hints = new HashMap<>();
        Optional<String> query = session.dialect().indexHints("data_id");
        if (query.isPresent()) {
            session.each(query.get(), row -> hints.put(row.text(1), row.text(2)));
        }
        return new IndexHints(hints);
    }

    /** Returns the text that follows the name of the table. It is empty if the table has no key. */
    String of(String table) {
        return byTable.getOrDefault(table, "");
    }
}
