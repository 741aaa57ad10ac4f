package dev.pharos.server.service.account;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
     */
    @JsonTypeName("AuditEntry")
    public record Change(String number, Instant at, String user, String ip, Phrase change) {
        private Change(String number, long atMillis, Author author, Phrase change) {
            this(number, Instant.ofEpochMilli(atMillis), author.user(), author.ip(), change);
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
    public record Filter(String user, String text, String subject) {
        public static final Filter ALL = new Filter("", "", "");

        private boolean selects(Change change) {
            return contains(change.user() + " " + change.ip(), user)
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
     * Returns the latest changes, newest first. Throws a {@code Denied} fault unless the caller is
     * an administrator.
     */
    public List<Change> changes(Caller caller) {
        return changes(caller, Filter.ALL);
    }

    /**
     * Returns the latest changes that match a filter, newest first. Throws a {@code Denied} fault
     * unless the caller is an administrator.
     */
    public List<Change> changes(Caller caller, Filter filter) {
        access.requireAdmin(caller, new Phrase("the audit trail"));

        Stream<Change> ofConfigs =
                filter.subject().equals("others") ? Stream.empty() : configChanges();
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

    private Stream<Change> configChanges() {
        Map<HistoryRow, String> changed = settings.recent();
        return HistoryAction.of(configs.historyRows()).map(action -> change(action, changed));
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
                Phrase.decode(entry.stored()));
    }

    private static Change change(HistoryAction action, Map<HistoryRow, String> settings) {
        HistoryRow row = action.newest();
        return new Change(
                "history-" + row.number(),
                row.changed().atMillis(),
                row.changed().author(),
                action.describe(settings));
    }
}
