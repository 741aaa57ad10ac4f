package dev.pharos.server.service.account;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.WholeHistory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Shows who changed what, and when. Changes of configurations come from the configuration history,
 * and all other changes come from the audit trail. Both sources are the same on all nodes.
 *
 * <p>At most the last {@value #SHOWN_MAX} changes are shown. The class is thread-safe. Each call
 * scans both sources, so it can be slow.
 */
public record AuditService(
        AccountLog accounts,
        ConfigStateMachine configs,
        AccessControl access,
        SettingChanges settings) {
    private static final int SHOWN_MAX = 5_000;

    /** The number of rows that a search by time takes from the archive. */
    private static final int ARCHIVED_MAX = 50_000;

    /** The archive is read this far beyond the times of a filter, so that no action is cut. */
    private static final long MARGIN_MILLIS = 10_000;

    /**
     * Orders the changes of one source by the number in their id. Their times cannot give the
     * order: Pharos writes whole seconds to a database, and a Nacos may write fractions of a
     * second.
     */
    private static final Comparator<Change> BY_NUMBER =
            Comparator.comparingInt((Change one) -> one.number().length())
                    .thenComparing(Change::number);

    /**
     * A change and its author.
     *
     * @param number the id of the entry, which holds the number of the audit entry or of the row in
     *     the configuration history
     * @param user the user, or empty if the caller has not logged in
     * @param ip the address that the caller or its proxy has named
     * @param connectionIp the address that the connection came from
     * @param config present for a change that a rollback can undo
     */
    @JsonTypeName("AuditEntry")
    public record Change(
            String number,
            Instant at,
            String user,
            String ip,
            String connectionIp,
            Phrase change,
            Optional<ChangedConfig> config) {

        private Change(
                String number,
                long atMillis,
                Author author,
                Phrase change,
                Optional<ChangedConfig> config) {
            this(
                    number,
                    Instant.ofEpochMilli(atMillis),
                    author.user(),
                    author.ip(),
                    author.connectionIp(),
                    change,
                    config);
        }
    }

    /**
     * The configuration whose main version has changed.
     *
     * @param began the time of the first write. A change of a skill can take several writes.
     */
    public record ChangedConfig(@JsonUnwrapped ConfigKey key, Instant began) {}

    /**
     * Selects changes by their time.
     *
     * @param until the last second that is selected
     */
    public record Period(Optional<Instant> since, Optional<Instant> until) {

        public static final Period ALWAYS = new Period(Optional.empty(), Optional.empty());

        public boolean contains(Instant time) {
            return since.filter(time::isBefore).isEmpty()
                    && until.filter(time.truncatedTo(ChronoUnit.SECONDS)::isAfter).isEmpty();
        }
    }

    /**
     * Selects changes, ignoring case. An empty field matches all changes.
     *
     * @param user a part of the author's name or address
     * @param text a part of the description of the change
     * @param subject {@code configs} for changes of configurations, or {@code others} for all other
     *     changes
     */
    public record Filter(String user, String text, String subject, Period period) {

        private boolean selects(Change change) {
            return period.contains(change.at())
                    && contains(
                            change.user() + " " + change.ip() + " " + change.connectionIp(), user)
                    && contains(change.change(), text);
        }

        private static boolean contains(Object whole, String part) {
            return part.isEmpty()
                    || whole.toString()
                            .toLowerCase(Locale.ROOT)
                            .contains(part.toLowerCase(Locale.ROOT));
        }
    }

    /**
     * Returns the latest changes that match a filter, newest first. Throws a {@code Denied} fault
     * unless the caller is an administrator.
     */
    public List<Change> changes(Caller caller, Filter filter) {
        access.requireAdmin(caller, new Phrase("the audit trail"));

        Stream<Change> ofConfigs =
                filter.subject().equals("others") ? Stream.empty() : configChanges(filter.period());
        Stream<Change> others =
                filter.subject().equals("configs")
                        ? Stream.empty()
                        : entries().map(AuditService::change);
        return mergeByTime(newest(ofConfigs, filter), newest(others, filter));
    }

    /** Returns the entries of the trail, without the repetitions of {@link AuditRecorder}. */
    private Stream<AuditEntry> entries() {
        Set<AuditEntry> seen = new HashSet<>();
        return accounts.view().audit().values().stream()
                .filter(
                        one ->
                                seen.add(
                                        new AuditEntry(
                                                0, one.atMillis(), one.author(), one.change())));
    }

    private Stream<Change> configChanges(Period period) {
        Map<HistoryRow, String> changed = settings.recent();
        return HistoryAction.of(rows(period)).map(action -> change(action, changed));
    }

    /** Returns the rows in memory. A search by time also gets the older rows of a database. */
    private Stream<HistoryRow> rows(Period period) {
        if (configs.historyArchive().isEmpty() || period.equals(Period.ALWAYS)) {
            return configs.historyRows();
        }
        Deque<HistoryRow> rows = new ArrayDeque<>();
        WholeHistory.of(configs)
                .scan(
                        period.since().map(time -> time.toEpochMilli() - MARGIN_MILLIS).orElse(0L),
                        period.until()
                                .map(time -> time.toEpochMilli() + MARGIN_MILLIS)
                                .orElse(Long.MAX_VALUE),
                        row -> {
                            rows.add(row);
                            if (rows.size() > ARCHIVED_MAX) {
                                rows.removeFirst();
                            }
                        });
        return rows.stream();
    }

    /** Returns the latest changes of one source that match the filter, newest first. */
    private static Deque<Change> newest(Stream<Change> source, Filter filter) {
        PriorityQueue<Change> newest = new PriorityQueue<>(BY_NUMBER);
        source.filter(filter::selects)
                .forEach(
                        change -> {
                            newest.add(change);
                            if (newest.size() > SHOWN_MAX) {
                                newest.remove();
                            }
                        });
        return new ArrayDeque<>(newest.stream().sorted(BY_NUMBER.reversed()).toList());
    }

    /** Merges two sources, newest first. The order within each source is kept. */
    private static List<Change> mergeByTime(Deque<Change> first, Deque<Change> second) {
        List<Change> merged = new ArrayList<>();
        while (!first.isEmpty() && !second.isEmpty()) {
            boolean isFirstNewer = !first.element().at().isBefore(second.element().at());
            merged.add((isFirstNewer ? first : second).remove());
        }
        merged.addAll(first);
        merged.addAll(second);
        return merged.stream().limit(SHOWN_MAX).toList();
    }

    private static Change change(AuditEntry entry) {
        return new Change(
                Long.toString(entry.number()),
                entry.atMillis(),
                entry.author(),
                Phrase.decode(entry.stored()),
                Optional.empty());
    }

    private static Change change(HistoryAction action, Map<HistoryRow, String> settings) {
        HistoryRow row = action.newest();
        return new Change(
                "history-" + row.number(),
                row.changed().atMillis(),
                row.changed().author(),
                action.describe(settings),
                Optional.of(
                                new ChangedConfig(
                                        row.key(),
                                        Instant.ofEpochMilli(
                                                action.rows().getLast().changed().atMillis())))
                        .filter(_ -> row.gray().isEmpty()));
    }
}
