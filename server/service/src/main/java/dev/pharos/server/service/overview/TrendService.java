package dev.pharos.server.service.overview;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.NodeAnswer;
import dev.pharos.server.spi.cluster.TrendSample;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Tells what has changed in the whole cluster recently. The results name only what the caller may
 * read. The methods block.
 */
public record TrendService(
        AccessControl access,
        ClusterView view,
        ConfigStateMachine configs,
        TrendRecorder here,
        TrendSample.Peers peers,
        InstanceLosses losses) {
    private static final int LISTED_MAX = 6;

    /**
     * One minute of the cluster. The requests and the pushes are rates per second.
     *
     * @param at the start of the minute, in milliseconds since 1970
     * @param nodes the number of nodes that remember this minute
     * @param term the Raft term, or 0 without a leader
     * @param publications the number of changes of configurations
     * @param instances only administrators get this number, because it covers all namespaces
     */
    public record TrendMinute(
            long at,
            int nodes,
            long term,
            long publications,
            long connections,
            double requests,
            double pushes,
            double missedPushes,
            Optional<Long> instances) {}

    /** The minutes, oldest first, and the addresses of the nodes whose samples are missing. */
    public record Trends(List<TrendMinute> minutes, List<String> silentNodes) {}

    /**
     * A change of a configuration.
     *
     * @param id the number of the history row
     * @param stores the MCP server, agent, skill or prompt that the configuration stores
     */
    public record RecentChange(
            String id,
            @JsonUnwrapped ConfigKey key,
            HistoryRow.Operation operation,
            boolean isGray,
            String user,
            long at,
            Optional<InternalConfig> stores) {
        static RecentChange of(HistoryRow row) {
            return new RecentChange(
                    String.valueOf(row.number()),
                    row.key(),
                    row.operation(),
                    row.gray().isPresent(),
                    row.changed().author().user(),
                    row.changed().atMillis(),
                    InternalConfig.of(row.key(), row.metadata()));
        }

        /** Returns whether both changes concern the same MCP server, agent, skill or prompt. */
        boolean hasOwnerOf(RecentChange other) {
            return stores.isPresent()
                    && stores.equals(other.stores)
                    && key.namespace().equals(other.key.namespace());
        }
    }

    /**
     * The latest changes of configurations, newest first, and the services that have lost
     * instances.
     *
     * @param lossCount the number of services that have lost instances
     * @param losses the first of these services
     */
    public record RecentChanges(
            List<RecentChange> configs, int lossCount, List<InstanceLosses.Loss> losses) {}

    public Trends trends(Caller caller, long firstMinute) {
        ClusterView.Cluster cluster = view.now();
        var own = CompletableFuture.completedStage(here.since(firstMinute));
        Function<NodeId, CompletionStage<List<TrendSample>>> ask =
                id -> id.equals(cluster.self()) ? own : peers.since(id, firstMinute);
        var answers = StageFailures.await(NodeAnswer.askAll(cluster, ask));
        Map<Long, List<TrendSample>> samples = new TreeMap<>();
        for (var answer : answers) {
            for (TrendSample sample : answer.value().orElse(List.of())) {
                samples.computeIfAbsent(sample.minute(), _ -> new ArrayList<>()).add(sample);
            }
        }

        Map<Long, Long> publications = new HashMap<>();
        configs.historyRows()
                .filter(HistoryGap::isChange)
                .filter(row -> minuteOf(row) >= firstMinute && mayRead(caller, row))
                .forEach(row -> publications.merge(minuteOf(row), 1L, Long::sum));
        boolean isAdmin = access.isAdmin(caller);
        return new Trends(
                samples.values().stream().map(all -> sum(all, publications, isAdmin)).toList(),
                NodeAnswer.silent(answers));
    }

    private static TrendMinute sum(
            List<TrendSample> all, Map<Long, Long> publications, boolean isAdmin) {
        long minute = all.getFirst().minute();
        return new TrendMinute(
                TimeUnit.MINUTES.toMillis(minute),
                all.size(),
                all.stream().mapToLong(TrendSample::term).max().orElse(0),
                publications.getOrDefault(minute, 0L),
                all.stream().mapToLong(TrendSample::connections).sum(),
                perSecond(all, TrendSample.Activity::requests),
                perSecond(all, TrendSample.Activity::pushes),
                perSecond(all, TrendSample.Activity::missedPushes),
                all.stream().map(TrendSample::instances).max(Long::compare).filter(_ -> isAdmin));
    }

    /** Adds up the rates of all nodes. A sample counts as at least one second long. */
    static double perSecond(List<TrendSample> all, ToLongFunction<TrendSample.Activity> count) {
        return all.stream()
                .map(TrendSample::activity)
                .mapToDouble(one -> count.applyAsLong(one) / Math.max(one.millis() / 1000.0, 1))
                .sum();
    }

    public RecentChanges changes(Caller caller) {
        TreeMap<Long, RecentChange> latest = new TreeMap<>();
        configs.historyRows()
                .filter(HistoryGap::isChange)
                .forEach(row -> keepIfRecent(latest, caller, row));

        here.record(); // counts the instances now
        List<InstanceLosses.Loss> lost =
                losses.all().stream()
                        .filter(loss -> access.mayRead(caller).test(Resource.of(loss.service())))
                        .toList();
        return new RecentChanges(
                List.copyOf(latest.descendingMap().values()),
                lost.size(),
                lost.stream().limit(LISTED_MAX).toList());
    }

    /** Keeps only the newest row of an owner, because one upload writes many configurations. */
    private void keepIfRecent(TreeMap<Long, RecentChange> latest, Caller caller, HistoryRow row) {
        boolean isNewer = latest.size() < LISTED_MAX || row.number() > latest.firstKey();
        if (isNewer && mayRead(caller, row)) {
            RecentChange change = RecentChange.of(row);
            latest.headMap(row.number()).values().removeIf(change::hasOwnerOf);
            if (latest.values().stream().noneMatch(change::hasOwnerOf)) {
                latest.put(row.number(), change);
            }
            if (latest.size() > LISTED_MAX) {
                latest.pollFirstEntry();
            }
        }
    }

    private boolean mayRead(Caller caller, HistoryRow row) {
        return access.mayRead(caller).test(Resource.of(row.key()));
    }

    private static long minuteOf(HistoryRow row) {
        return TrendSample.minuteOf(row.changed().atMillis());
    }
}
