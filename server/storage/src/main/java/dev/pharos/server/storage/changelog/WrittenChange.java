package dev.pharos.server.storage.changelog;

import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.server.storage.connection.RowId;

/**
 * The result of a command whose SQL statements have been added to a batch.
 *
 * @param id the id of the configuration or gray release
 * @param row the id of the history row
 */
public record WrittenChange(
        ConfigOutcome outcome, long revision, RowId id, RowId row, long atMillis) {
    public static WrittenChange refused(ConfigOutcome outcome) {
        return new WrittenChange(outcome, 0, RowId.of(0), RowId.of(0), 0);
    }

    public boolean isRefused() {
        return outcome instanceof ConfigOutcome.Refused;
    }

    /**
     * Returns the revision, row ids and time of the change. Call this after the commit, because the
     * ids of new rows are unknown until then.
     */
    public CommitStamp stamp() {
        return new CommitStamp(revision, id.value(), row.value(), atMillis);
    }
}
