package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.ConfigState.Snapshot;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Identifies a history row, even if a dump has made the database use its number again. */
public record RowIdentity(long number, ConfigKey key, HistoryRow.Operation operation) {
    static RowIdentity of(HistoryRow row) {
        return new RowIdentity(row.number(), row.key(), row.operation());
    }

    /** Returns the history rows of the tables that the node knows too. */
    static List<HistoryRow> common(Snapshot tables, Snapshot served) {
        Set<RowIdentity> known =
                served.history().stream().map(RowIdentity::of).collect(Collectors.toSet());
        return tables.history().stream().filter(row -> known.contains(of(row))).toList();
    }

    /** Returns whether these rows include the node's newest history row. */
    static boolean hasNewest(List<HistoryRow> common, Snapshot served) {
        long newest = served.history().stream().mapToLong(HistoryRow::number).max().orElse(0);
        return common.stream().anyMatch(row -> row.number() == newest);
    }

    /**
     * Returns whether the tables have some of the node's history rows, but not its newest row. That
     * proves a loss, because rows expire oldest first.
     *
     * @param permanent the numbers of the rows that never expire, and therefore prove nothing
     */
    public static boolean hasOnlyOlderRows(Snapshot tables, Snapshot served, Set<Long> permanent) {
        List<HistoryRow> common = common(tables, served);
        return !hasNewest(common, served)
                && common.stream().anyMatch(row -> !permanent.contains(row.number()));
    }
}
