package dev.pharos.server.storage.tables;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads and replaces the contents of {@code cipher-} configurations in any Nacos table that has a
 * {@code content} column.
 */
public record ContentTable(String name, String dataKey) {
    private static final List<String> OF_CURRENT =
            List.of(FormalTable.NAME, "config_info_beta", "config_info_tag", GrayTables.GRAY);

    /** Receives one row. */
    public interface ContentConsumer {
        void accept(long id, ConfigKey key, ConfigContent content);
    }

    /**
     * Returns the tables that hold the current contents of configurations and gray releases. Tables
     * that this database does not have are left out.
     */
    public static List<ContentTable> ofCurrent(TableColumns columns) {
        return OF_CURRENT.stream().filter(columns::has).map(name -> of(columns, name)).toList();
    }

    public static ContentTable ofHistory(TableColumns columns) {
        return of(columns, "his_config_info");
    }

    private static ContentTable of(TableColumns columns, String name) {
        return new ContentTable(name, columns.dataKey(name));
    }

    public void forEach(Session session, ContentConsumer consumer) throws SQLException {
        String condition =
                "data_id LIKE ?" + " OR group_id LIKE ?".repeat(ConfigKey.CIPHER_GROUPS.size());
        Stream<String> prefixes =
                Stream.concat(Stream.of(ConfigKey.CIPHER), ConfigKey.CIPHER_GROUPS.stream());
        select(session, condition, consumer, prefixes.map(prefix -> prefix + "%").toArray());
    }

    /**
     * Locks the rows of some configurations, and adds the statements that replace their contents.
     */
    public void replace(Session session, WriteBatch batch, Replacements replacements)
            throws SQLException {
        List<String> dataIds =
                replacements.keys().stream().map(ConfigKey::dataId).distinct().toList();
        String update =
                "UPDATE %s SET content = ?, md5 = ?, gmt_modified = gmt_modified WHERE %s = ?"
                        .formatted(name, TableColumns.idColumn(name));
        String marks = String.join(", ", Collections.nCopies(dataIds.size(), "?"));
        select(
                session,
                "data_id IN (" + marks + ")" + session.forUpdate(),
                (row, key, content) ->
                        replacements
                                .find(key, content.md5())
                                .map(content::withText)
                                .ifPresent(now -> batch.add(update, now.text(), now.md5(), row)),
                dataIds.toArray());
    }

    private void select(
            Session session, String condition, ContentConsumer consumer, Object... values)
            throws SQLException {
        String id = TableColumns.idColumn(name);
        String columns = id + ", data_id, group_id, tenant_id, content, " + dataKey;
        session.each(
                "SELECT " + columns + " FROM " + name + " WHERE " + condition,
                row -> {
                    ConfigKey key = row.key();
                    // Checks the prefix "cipher-" again, because the SQL comparison may ignore
                    // case.
                    if (key.isCipher()) {
                        ConfigContent content = ConfigContent.of(row.text(5), "", row.text(6));
                        consumer.accept(row.number(1), key, content);
                    }
                },
                values);
    }
}
