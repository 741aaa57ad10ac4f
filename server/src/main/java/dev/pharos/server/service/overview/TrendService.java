package dev.pharos.server.service.overview;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.cluster.ClusterView;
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
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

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
    /**
     * One minute of the cluster.
     *
     * @param samples the samples of the nodes that still remember this minute
     * @param publications the number of changes of configurations
     */
    public record Minute(long number, List<TrendSample> samples, long publications) {
        public long max(ToLongFunction<TrendSample> value) {
            return samples.stream().mapToLong(value).max().orElse(0);
        }

        public long connections() {
            return samples.stream().mapToLong(TrendSample::connections).sum();
        }

        /** Adds up the rates of all nodes. A sample counts as at least one second long. */
        public double perSecond(ToLongFunction<TrendSample.Activity> count) {
            return samples.stream()
                    .map(TrendSample::activity)
                    .mapToDouble(one -> count.applyAsLong(one) / Math.max(one.millis() / 1000.0, 1))
                    .sum();
        }
    }

    /** The minutes, oldest first, and the addresses of the nodes whose samples are missing. */
    public record Trends(List<Minute> minutes, List<String> silentNodes) {}

    public Trends trends(Caller caller, long firstMinute) {
        ClusterView.Cluster cluster = view.now();
        Map<NodeId, CompletionStage<List<TrendSample>>> answers = new HashMap<>();
        cluster.otherIds().forEach(id -> answers.put(id, peers.since(id, firstMinute)));
        answers.put(cluster.self(), CompletableFuture.completedStage(here.since(firstMinute)));

        Map<Long, List<TrendSample>> samples = new TreeMap<>();
        List<String> silent = new ArrayList<>();
        for (ClusterView.Node node : cluster.nodes()) {
            Optional<List<TrendSample>> answer =
                    node.id().map(answers::get).flatMap(TrendService::await);
            if (answer.isEmpty()) {
                silent.add(node.address().toString());
            }
            for (TrendSample sample : answer.orElse(List.of())) {
                samples.computeIfAbsent(sample.minute(), _ -> new ArrayList<>()).add(sample);
            }
        }
        Map<Long, Long> publications =
                configs.historyRows()
                        .filter(row -> minuteOf(row) >= firstMinute && mayRead(caller, row))
                        .collect(
                                Collectors.groupingBy(
                                        TrendService::minuteOf, Collectors.counting()));
        List<Minute> minutes = new ArrayList<>();
        samples.forEach(
                (minute, all) ->
                        minutes.add(
                                new Minute(minute, all, publications.getOrDefault(minute, 0L))));
        return new Trends(minutes, silent);
    }

    /** Returns the latest changes of configurations, newest first. */
    public List<HistoryRow> latestChanges(Caller caller, int limit) {
        TreeMap<Long, HistoryRow> latest = new TreeMap<>();
        configs.historyRows()
                .forEach(
                        row -> {
                            boolean isNewer =
                                    latest.size() < limit || row.number() > latest.firstKey();
                            if (isNewer && mayRead(caller, row)) {
                                latest.put(row.number(), row);
                                if (latest.size() > limit) {
                                    latest.pollFirstEntry();
                                }
                            }
                        });
        return List.copyOf(latest.descendingMap().values());
    }

    /** Counts the instances now, and returns the services that have lost instances. */
    public List<InstanceLosses.Loss> currentLosses(Caller caller) {
        here.record();
        return losses.all().stream()
                .filter(loss -> access.mayRead(caller).test(Resource.of(loss.service())))
                .toList();
    }

    private boolean mayRead(Caller caller, HistoryRow row) {
        return access.mayRead(caller).test(Resource.of(row.key()));
    }

    private static long minuteOf(HistoryRow row) {
        return TrendSample.minuteOf(row.changed().atMillis());
    }

    private static <T> Optional<T> await(CompletionStage<T> answer) {
        return answer.handle((value, _) -> Optional.ofNullable(value)).toCompletableFuture().join();
    }
}
