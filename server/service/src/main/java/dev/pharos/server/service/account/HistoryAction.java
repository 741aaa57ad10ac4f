package dev.pharos.server.service.account;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.service.layout.Layouts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The history rows that one action has written. An action on a skill, a prompt, an MCP server or an
 * agent writes several rows. Every other row is an action by itself.
 *
 * @param rows the rows, newest first
 */
record HistoryAction(List<HistoryRow> rows) {
    /** The largest gap between the timestamps of one action. A database stores whole seconds. */
    private static final long GAP_MAX_MILLIS = 1_000;

    private record Subject(Namespace namespace, InternalConfig owner) {}

    /** Groups rows into actions. The rows and the actions have no particular order. */
    static Stream<HistoryAction> of(Stream<HistoryRow> all) {
        List<HistoryRow> ordinary = new ArrayList<>();
        Map<Subject, List<HistoryRow>> internal = new HashMap<>();
        all.forEach(
                row ->
                        owner(row)
                                .map(owner -> new Subject(row.key().namespace(), owner))
                                .map(
                                        subject ->
                                                internal.computeIfAbsent(
                                                        subject, _ -> new ArrayList<>()))
                                .orElse(ordinary)
                                .add(row));
        return Stream.concat(
                        ordinary.stream().map(List::of),
                        internal.values().stream().flatMap(rows -> split(rows).stream()))
                .map(HistoryAction::new);
    }

    /**
     * Splits the rows of one owner. Nacos' tables do not record the action of a row. But an action
     * has one author and one time, and it changes each configuration only once.
     */
    private static List<List<HistoryRow>> split(List<HistoryRow> rows) {
        rows.sort(Comparator.comparingLong(HistoryRow::number).reversed());
        List<List<HistoryRow>> actions = new ArrayList<>();
        Set<ConfigKey> changed = new HashSet<>();
        for (HistoryRow row : rows) {
            if (actions.isEmpty()
                    || changed.contains(row.key())
                    || endsAnEarlierAction(row, actions.getLast().getLast())
                    || !areClose(row, actions.getLast().getLast())) {
                actions.add(new ArrayList<>());
                changed.clear();
            }
            actions.getLast().add(row);
            changed.add(row.key());
        }
        return actions;
    }

    private static boolean areClose(HistoryRow one, HistoryRow other) {
        return one.changed().author().equals(other.changed().author())
                && Math.abs(one.changed().atMillis() - other.changed().atMillis())
                        <= GAP_MAX_MILLIS;
    }

    /**
     * An action removes files last. So another kind of row after a removed file begins a new
     * action.
     */
    private static boolean endsAnEarlierAction(HistoryRow row, HistoryRow next) {
        return isRemovedFile(row) && !isRemovedFile(next);
    }

    private static boolean isRemovedFile(HistoryRow row) {
        return row.operation() == HistoryRow.Operation.DELETE && Layouts.isFile(row.key());
    }

    private static Optional<InternalConfig> owner(HistoryRow row) {
        return InternalConfig.of(row.key(), row.metadata());
    }

    HistoryRow newest() {
        return rows.getFirst();
    }

    /** Describes the action. {@code settings} has the settings that each row has changed. */
    Phrase describe(Map<HistoryRow, String> settings) {
        String changed =
                owner(newest()).isEmpty()
                        ? ""
                        : rows.stream()
                                .map(row -> settings.getOrDefault(row, ""))
                                .collect(Collectors.joining());
        return changed.isEmpty() ? describe() : describe().plus(changed);
    }

    private Phrase describe() {
        HistoryRow row = newest();
        if (rows.size() == 1 && !Layouts.isHead(row.key())) {
            return describe(row);
        }
        Phrase action =
                (isAll(HistoryRow.Operation.INSERT)
                                ? new Phrase("{owner}: create namespace={id}")
                                : isAll(HistoryRow.Operation.DELETE)
                                        ? new Phrase("{owner}: remove namespace={id}")
                                        : new Phrase("{owner}: change namespace={id}"))
                        .with("owner", owner(row).orElseThrow().phrase())
                        .with("id", row.key().namespace());
        List<String> written = versions(one -> one.operation() != HistoryRow.Operation.DELETE);
        List<String> removed =
                versions(_ -> true).stream().filter(number -> !written.contains(number)).toList();
        return action.plus(
                        written.isEmpty()
                                ? ""
                                : new Phrase(" written={versions}")
                                        .with("versions", String.join(",", written)))
                .plus(
                        removed.isEmpty()
                                ? ""
                                : new Phrase(" removed={versions}")
                                        .with("versions", String.join(",", removed)));
    }

    private static Phrase describe(HistoryRow row) {
        boolean isGray = row.gray().isPresent();
        Phrase template =
                switch (row.operation()) {
                    case INSERT ->
                            isGray
                                    ? new Phrase("create config={key} gray={gray}")
                                    : new Phrase("create config={key}");
                    case UPDATE ->
                            isGray
                                    ? new Phrase("change config={key} gray={gray}")
                                    : new Phrase("change config={key}");
                    case DELETE ->
                            isGray
                                    ? new Phrase("remove config={key} gray={gray}")
                                    : new Phrase("remove config={key}");
                };
        Phrase change =
                template.with("key", row.key())
                        .with("gray", row.gray().map(GrayRelease.Rule::name).orElse(""));
        return owner(row)
                .map(
                        owner ->
                                new Phrase("{owner}: {change}")
                                        .with("owner", owner.phrase())
                                        .with("change", change))
                .orElse(change);
    }

    private boolean isAll(HistoryRow.Operation operation) {
        return rows.stream().allMatch(row -> row.operation() == operation);
    }

    private List<String> versions(Predicate<HistoryRow> selected) {
        return rows.stream()
                .filter(selected)
                .flatMap(row -> Layouts.versionOfFile(row.key()).stream())
                .distinct()
                .sorted()
                .toList();
    }
}
