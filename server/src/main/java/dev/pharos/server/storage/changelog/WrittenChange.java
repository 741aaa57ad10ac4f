package dev.pharos.server.storage.changelog;

import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.server.storage.connection.RowId;

/**
 * Result of a command, whose statements are in a batch.
 *
 * @param id id of the configuration or gray release
 * @param row id of the history row
 */
public record WrittenChange(
        ConfigOutcome outcome, long revision, RowId id, RowId row, long atMillis) {
    public static WrittenChange refused(ConfigOutcome outcome) {
        return new WrittenChange(outcome, 0, RowId.of(0), RowId.of(0), 0);
    }

    public boolean isRefused() {
        return outcome instanceof ConfigOutcome.Refused;
    }

    /** Returns the numbers of the change. Order: after the commit. */
    public CommitStamp stamp() {
        return new CommitStamp(revision, id.value(), row.value(), atMillis);
    }
}
