package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;

/** Identifies a history row, even if a dump has made the database use its number again. */
record RowIdentity(long number, ConfigKey key, HistoryRow.Operation operation) {
    static RowIdentity of(HistoryRow row) {
        return new RowIdentity(row.number(), row.key(), row.operation());
    }
}
