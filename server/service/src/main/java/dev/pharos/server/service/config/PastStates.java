package dev.pharos.server.service.config;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.VersionKey;
import dev.pharos.core.config.VanishedGray;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.HistoryCut;
import dev.pharos.server.state.WholeHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads from the history which state the configurations of a namespace had at a former time.
 *
 * <p>The class checks no permissions. It is thread-safe, and its methods block.
 *
 * @param retention the age at which history rows are removed
 * @param versionsMax the number of rows that a data folder keeps for each configuration
 * @param began returns the time at which the store began, if that is known
 * @param joined returns the time at which this node's new data folder found a filled database
 */
public record PastStates(
        ConfigHistoryService history,
        Duration retention,
        int versionsMax,
        Supplier<Optional<Long>> began,
        Supplier<Optional<Long>> joined) {

    /**
     * One configuration at the former time.
     *
     * @param users the users who have changed the configuration since that time
     * @param owner the skill, prompt, MCP server or agent that the configuration is a part of
     * @param doubt the reason why an earlier change may belong to the rollback too
     * @param undoesEarlierTime whether a clock has dated the first undone change before that time
     * @param grayRows the changes of its gray releases since that time, oldest first
     * @param vanishedGrays the gray releases that have disappeared from old tables since that time
     */
    public record Past(
            ConfigKey key,
            PastState state,
            List<String> users,
            Optional<InternalConfig> owner,
            Optional<PastState.Unknown> doubt,
            boolean undoesEarlierTime,
            List<HistoryRow> grayRows,
            List<String> vanishedGrays) {
        public boolean hasGrayChangedBy(String user) {
            return grayRows.stream().anyMatch(row -> row.changed().author().user().equals(user))
                    || (user.equals(BuiltInUsers.DATABASE) && !vanishedGrays.isEmpty());
        }
    }

    /**
     * The configurations that exist or have a history, sorted by key.
     *
     * @param gap the reason why the history may lack whole configurations that were deleted
     */
    public record Found(List<Past> configs, Optional<PastState.Unknown> gap) {}

    /**
     * Returns the states at a cut.
     *
     * @param only the configurations to read, or an empty list for the whole namespace
     */
    public Found before(HistoryCut cut, Namespace namespace, List<ConfigKey> only) {
        ConfigStateMachine stored = history.stateMachine();
        stored.requireCaughtUp();
        // The current versions come first, so that a concurrent change is found among the rows.
        SortedMap<ConfigKey, Timeline> timelines = new TreeMap<>();
        for (Configuration config : stored.formal(namespace).byId().values()) {
            if (only.isEmpty() || only.contains(config.key())) {
                timelines.put(config.key(), new Timeline(cut, Optional.of(config)));
            }
        }
        WholeHistory whole = WholeHistory.of(stored);
        Map<ConfigKey, List<String>> vanished = vanishedGrays(whole, cut);
        Stream.concat(stored.withGrays().stream().map(ConfigView::key), vanished.keySet().stream())
                .filter(
                        key ->
                                only.isEmpty()
                                        ? key.namespace().equals(namespace)
                                        : only.contains(key))
                .forEach(key -> timelines.putIfAbsent(key, new Timeline(cut, Optional.empty())));
        Consumer<HistoryRow> add =
                row ->
                        timelines
                                .computeIfAbsent(
                                        row.key(), _ -> new Timeline(cut, Optional.empty()))
                                .add(row);
        if (only.isEmpty()) {
            whole.scan(namespace, add);
        } else {
            only.forEach(key -> whole.scan(key, add));
        }
        HistoryReach reach = HistoryReach.of(this, cut);
        List<Past> configs = new ArrayList<>();
        timelines.forEach(
                (key, one) ->
                        configs.add(
                                new Past(
                                        key,
                                        one.state(reach, stored.lateRows()::latestMillis),
                                        one.users(),
                                        one.owner(),
                                        one.doubt(stored.lateRows()::latestMillis),
                                        one.undoesEarlierTime(),
                                        one.grayRows(),
                                        vanished.getOrDefault(key, List.of()))));
        return new Found(configs, reach.gap());
    }

    private Map<ConfigKey, List<String>> vanishedGrays(WholeHistory whole, HistoryCut cut) {
        List<HistoryRow> rows = new ArrayList<>();
        whole.scan(VanishedGray.KEY, rows::add);
        return rows.stream()
                .filter(row -> !cut.isAfter(row))
                .flatMap(row -> history.stateMachine().historyRow(row.number()).stream())
                .flatMap(row -> VanishedGray.named(row).stream())
                .distinct()
                .collect(groupingBy(VersionKey::key, mapping(VersionKey::gray, toList())));
    }
}
