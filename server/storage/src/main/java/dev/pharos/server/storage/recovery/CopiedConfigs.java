package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.tables.PublicTenant;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Corrects the side effects of importing a data folder into the database. The import publishes each
 * configuration, which overwrites its timestamps and adds a history row.
 *
 * @param former the configurations in the data folder
 * @param commands the commands that have imported these configurations
 */
record CopiedConfigs(ConfigState.Snapshot former, List<ConfigCommand> commands) {

    private static final String WHERE =
            " WHERE data_id = ? AND group_id = ? AND tenant_id = ? AND md5 = ?";

    /**
     * Restores the original times of the configurations, and removes the extra history rows that
     * the import has added. Then makes all nodes reload the tables.
     */
    void restoreTimes(Session session) throws SQLException {
        Map<ConfigKey, Configuration> originals = new HashMap<>();
        for (ConfigView view : former.views()) {
            view.formal().ifPresent(formal -> originals.put(view.key(), formal));
        }
        long copiedHistory = ChangeLog.copiedHistory(session);
        session.rollback(); // The lock below must begin its transaction.

        for (List<ConfigCommand> part : WriteBatch.parts(commands)) {
            WriteBatch batch = new WriteBatch(session.dialect());
            for (ConfigCommand command : part) {
                if (command instanceof ConfigCommand.Publish publish) {
                    restore(batch, publish, originals, copiedHistory);
                }
            }
            // Locks the change log for only one batch at a time, so that other nodes can publish
            // between the batches.
            ChangeLog.lock(session);
            batch.commit(session);
        }
        ChangeLog.skip(session);
    }

    private static void restore(
            WriteBatch batch,
            ConfigCommand.Publish publish,
            Map<ConfigKey, Configuration> originals,
            long copiedHistory) {
        ConfigKey key = publish.key();
        // Assumes that the public namespace has an empty tenant_id, as in Nacos 2. Only Nacos 3
        // writes "public" there, and the import normally goes into a database that no Nacos has
        // used.
        String tenant = new PublicTenant(false).written(key.namespace()).getFirst();
        String md5 = publish.content().md5();
        Configuration original = originals.get(key);
        if (original != null && publish.gray().isEmpty()) {
            String time = batch.dialect().timeOfSeconds();
            batch.add(
                    "UPDATE config_info SET gmt_create = "
                            + time
                            + ", gmt_modified = "
                            + time
                            + WHERE,
                    original.created().atMillis() / 1000,
                    original.modified().atMillis() / 1000,
                    key.dataId(),
                    key.group(),
                    tenant,
                    md5);
        }
        if (copiedHistory > 0) {
            batch.add(
                    "DELETE FROM his_config_info" + WHERE + " AND op_type = 'I' AND nid > ?",
                    key.dataId(),
                    key.group(),
                    tenant,
                    md5,
                    copiedHistory);
        }
    }
}
