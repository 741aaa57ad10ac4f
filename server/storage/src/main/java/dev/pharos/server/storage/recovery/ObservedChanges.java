package dev.pharos.server.storage.recovery;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigState.Snapshot;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.Operation;
import dev.pharos.core.config.HistoryRow.RowWithBody;
import dev.pharos.core.config.HistoryRow.VersionKey;
import dev.pharos.core.config.VanishedGray;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.store.Decryption;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.tables.TableComparison;
import dev.pharos.server.storage.tables.Tables;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes that a reload has found in the tables, and that have no history rows. They come from
 * SQL, from a dump, or from a failover to a server that lacks changes. The node still has the
 * replaced versions, and writes them into the history, so that a rollback can restore them.
 *
 * @param gap present if the history itself has lost rows. It gets its end when it is written.
 * @param lastRow the number of the newest history row at the time of the reload
 */
public record ObservedChanges(List<Change> changes, Optional<HistoryGap> gap, long lastRow) {
    private static final Author AUTHOR = new Author(BuiltInUsers.DATABASE, "");

    /** A history row that gets its author and its time when it is written. */
    public interface Change {
        RowWithBody row(AuditStamp by);
    }

    /**
     * Compares the served configurations with the tables. Returns empty if there is nothing to
     * record.
     *
     * @param hasLostCommands whether the change log lacks commands that this node has applied
     */
    public static Optional<ObservedChanges> between(
            Snapshot served, Snapshot tables, Decryption decryption, boolean hasLostCommands) {
        Set<RowIdentity> known =
                served.history().stream().map(RowIdentity::of).collect(Collectors.toSet());
        Map<Boolean, List<HistoryRow>> rows =
                tables.history().stream()
                        .collect(
                                Collectors.partitioningBy(
                                        row -> known.contains(RowIdentity.of(row))));
        List<HistoryRow> common = rows.getOrDefault(true, List.of());
        List<HistoryRow> unknown = rows.getOrDefault(false, List.of());
        long knownMillis = HistoryGap.after(served.history().stream(), 0).knownMillis();
        if (unknown.stream()
                .flatMap(row -> HistoryGap.of(row).stream())
                .anyMatch(recorded -> recorded.endMillis() >= knownMillis)) {
            return Optional.empty(); // Another node, or a restore, has recorded the loss.
        }
        Optional<HistoryGap> gap =
                hasLostCommands || hasLostRows(served, tables, common)
                        ? Optional.of(HistoryGap.after(common.stream(), 0))
                        : Optional.empty();
        List<Change> changes = changes(served, tables, decryption, unknown);
        return changes.isEmpty() && gap.isEmpty()
                ? Optional.empty()
                : Optional.of(new ObservedChanges(changes, gap, tables.counters().row()));
    }

    /** A reload reads only the newest rows, so an older row may still exist. */
    private static boolean hasLostRows(Snapshot served, Snapshot tables, List<HistoryRow> common) {
        long newest = served.history().stream().mapToLong(HistoryRow::number).max().orElse(0);
        long oldestLoaded = tables.history().stream().mapToLong(HistoryRow::number).min().orElse(1);
        return newest >= oldestLoaded && common.stream().noneMatch(row -> row.number() == newest);
    }

    private static List<Change> changes(
            Snapshot served, Snapshot tables, Decryption decryption, List<HistoryRow> unknown) {
        List<ConfigView> replaced = ReplacedVersions.between(served, tables, decryption).views();
        // An unknown row may also be an old row that the limits of the memory have dropped.
        Map<ConfigKey, Long> newestKnown = new HashMap<>();
        served.history().forEach(row -> newestKnown.merge(row.key(), row.number(), Math::max));
        long oldestKnown = served.history().stream().mapToLong(HistoryRow::number).min().orElse(0);
        Set<VersionKey> withNewRows =
                unknown.stream()
                        .filter(
                                row ->
                                        row.number()
                                                >= newestKnown.getOrDefault(row.key(), oldestKnown))
                        .map(HistoryRow::versionKey)
                        .collect(Collectors.toSet());
        Set<VersionKey> lost = versions(replaced).keySet();
        Map<VersionKey, Version> left = versions(tables.views());
        List<Change> changes = new ArrayList<>();
        versions(served.views())
                .forEach(
                        (key, before) -> {
                            Version now = left.remove(key);
                            if (lost.contains(key)
                                    || (!withNewRows.contains(key)
                                            && (now == null || !before.hasSameFields(now)))) {
                                changes.add(
                                        before.change(
                                                now == null ? Operation.DELETE : Operation.UPDATE));
                            }
                        });
        left.keySet().removeAll(withNewRows);
        left.values().forEach(now -> changes.add(now.change(Operation.INSERT)));
        return changes;
    }

    private static Map<VersionKey, Version> versions(List<ConfigView> views) {
        Map<VersionKey, Version> all = new LinkedHashMap<>();
        for (ConfigView view : views) {
            view.formal().ifPresent(one -> all.put(new VersionKey(view.key(), ""), new Main(one)));
            for (GrayRelease gray : view.grays()) {
                all.put(new VersionKey(view.key(), gray.rule().name()), new Gray(view.key(), gray));
            }
        }
        return all;
    }

    private sealed interface Version {
        Change change(Operation operation);

        /** Compares everything except the content. */
        boolean hasSameFields(Version other);
    }

    private record Main(Configuration config) implements Version {
        @Override
        public Change change(Operation operation) {
            return by -> RowWithBody.unnumbered(operation, config, by);
        }

        @Override
        public boolean hasSameFields(Version other) {
            return other instanceof Main(var now) && TableComparison.hasSameFields(config, now);
        }
    }

    private record Gray(ConfigKey key, GrayRelease release) implements Version {
        @Override
        public Change change(Operation operation) {
            return by -> RowWithBody.unnumbered(operation, key, release, by);
        }

        @Override
        public boolean hasSameFields(Version other) {
            return other instanceof Gray(_, var now) && release.rule().equals(now.rule());
        }
    }

    /**
     * Writes the rows, commits, and makes all nodes reload the tables. Every node has found the
     * same changes, so a version that has got a row since the reload is left out.
     *
     * @param clock returns the time for the rows, given the time of the database
     */
    public void write(Session session, Tables tables, LongUnaryOperator clock) throws SQLException {
        // The queries below must see everything that was committed before the lock.
        session.rollback();
        ChangeLog.Head head = ChangeLog.lock(session);
        Set<VersionKey> recorded = tables.changedAfter(session, lastRow);
        var stamp = new AuditStamp(AUTHOR, clock.applyAsLong(head.nowMillis()));
        List<RowWithBody> rows =
                Stream.concat(
                                gap.stream()
                                        .map(
                                                one ->
                                                        new HistoryGap(
                                                                        one.knownMillis(),
                                                                        stamp.atMillis())
                                                                .row()),
                                changes.stream().map(one -> one.row(stamp)))
                        .filter(one -> !recorded.contains(one.row().versionKey()))
                        .flatMap(one -> storable(one, tables).stream())
                        .toList();
        if (rows.isEmpty()) {
            session.rollback();
            return;
        }
        tables.record(session, rows);
        WriteBatch end = new WriteBatch(session.dialect());
        ChangeLog.advance(end, head.revision() + 1);
        end.commit(session);
    }

    /**
     * In old tables, only the removal of a gray release needs a row, because a rollback reports
     * every running gray release. Each node may write that row.
     */
    private static Optional<RowWithBody> storable(RowWithBody change, Tables tables) {
        if (change.row().gray().isEmpty() || tables.recordsGrays()) {
            return Optional.of(change);
        }
        return Optional.of(change.row())
                .filter(row -> row.operation() == Operation.DELETE)
                .map(VanishedGray::row);
    }
}
