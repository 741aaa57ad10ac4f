package dev.pharos.server.service.account;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.hold.HoldView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.Page;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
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
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shows who changed what, and when. Changes of configurations come from the configuration history,
 * and all other changes come from the audit trail. Both sources are the same on all nodes.
 *
 * <p>A listing says which changes it may lack. The class is thread-safe. Each call scans both
 * sources, so it can be slow.
 *
 * @param retention the age at which history rows are removed
 */
public record AuditService(
        Duration retention,
        AccountLog accounts,
        ConfigStateMachine configs,
        AccessControl access,
        SettingChanges settings,
        Supplier<HoldView> holds) {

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
     * @param entry the number of the history entry of the first write
     */
    public record ChangedConfig(@JsonUnwrapped ConfigKey key, Instant began, long entry) {}

    /**
     * One page of the changes, newest first.
     *
     * @param missing the reasons why changes may be missing. It is empty if the list is complete.
     */
    @JsonTypeName("AuditPage")
    public record Listing(
            long totalCount,
            long pageNumber,
            long pagesAvailable,
            List<Change> pageItems,
            List<Missing> missing) {}

    /** A reason why changes may be missing from a list. */
    @JsonTypeName("AuditGap")
    public record Missing(Phrase reason) {}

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
            return contains(change.user() + " " + change.ip() + " " + change.connectionIp(), user)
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
     * Returns a page of the changes that match a filter. Throws a {@code Denied} fault unless the
     * caller is an administrator.
     */
    public Listing changes(Caller caller, Filter filter, Page.Request request) {
        access.requireAdmin(caller, new Phrase("the audit trail"));
        Period period = filter.period();
        boolean hasConfigs = !filter.subject().equals("others");
        boolean hasOthers = !filter.subject().equals("configs");
        var history = new AuditedHistory(this, period);
        Stream<Change> ofConfigs = hasConfigs ? configChanges(history) : Stream.empty();
        Stream<Change> others = hasOthers ? trailChanges(period) : Stream.empty();
        List<Change> all = mergeByTime(newest(ofConfigs, filter), newest(others, filter));
        Page<Change> page = Page.of(all, request);

        // Without a first time, the list promises the changes back to its oldest change.
        Optional<Instant> since =
                period.since()
                        .or(
                                () ->
                                        all.stream()
                                                .limit(request.end())
                                                .map(Change::at)
                                                .min(Comparator.naturalOrder()));
        List<Phrase> missing = new ArrayList<>();
        if (hasConfigs) {
            missing.addAll(history.missing(since, all.size() < request.end()));
        }
        if (hasOthers) {
            missingInTrail(
                            period.since().isEmpty() && all.size() < request.end()
                                    ? Optional.empty()
                                    : since)
                    .ifPresent(missing::add);
        }
        return new Listing(
                page.total(),
                page.number(),
                page.pages(),
                page.items(),
                missing.stream().map(Missing::new).toList());
    }

    private Optional<Phrase> missingInTrail(Optional<Instant> since) {
        return accounts.view().audit().values().stream()
                .findFirst()
                .filter(oldest -> oldest.number() > 1)
                .map(oldest -> Instant.ofEpochMilli(oldest.atMillis()))
                .filter(oldest -> since.filter(oldest::isBefore).isEmpty())
                .map(
                        oldest ->
                                new Phrase(
                                                "the audit trail has dropped its entries before"
                                                        + " {time}. That does not affect"
                                                        + " the changes of configurations")
                                        .with("time", oldest.truncatedTo(ChronoUnit.SECONDS)));
    }

    private Stream<Change> trailChanges(Period period) {
        return entries().map(AuditService::change).filter(change -> period.contains(change.at()));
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

    private Stream<Change> configChanges(AuditedHistory history) {
        Map<HistoryRow, String> changed = settings.recent();
        return history.actions().map(action -> change(action, changed));
    }

    /** Returns the changes of one source that match the filter, newest first. */
    private static Deque<Change> newest(Stream<Change> source, Filter filter) {
        return source.filter(filter::selects)
                .sorted(BY_NUMBER.reversed())
                .collect(Collectors.toCollection(ArrayDeque::new));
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
        return merged;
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
                                                action.rows().getLast().changed().atMillis()),
                                        action.rows().getLast().number()))
                        .filter(_ -> row.gray().isEmpty()));
    }
}
